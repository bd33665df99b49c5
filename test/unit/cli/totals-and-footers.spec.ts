import { describe, expect, it } from 'vitest';
import { read, understood } from './sheets.ts';

const NUMBERED = 'Customer,Customer ID\nBakery,4711\nDental,4712\n';
const NAMES = 'Customer\nBakery\nDental\n';
const ADDRESSES = 'Customer,Address\nBakery,10.0.0.1\nDental,10.0.0.2\n';

describe('a row that may be about the list itself', () => {
  it('is a customer if it has a number of its own', async () => {
    const more = ['Soma Yoga,4713', 'Stand Up Paddling GmbH,4714', 'Total Fitness Ltd,4715', 'Soma,K-9', 'Total,4717'];
    expect((await read(NUMBERED + more.join('\n'))).slice(2)).toEqual(more.map((row) => row.replace(',', ' | ')));
  });

  it.each(['Total Fitness Ltd', '2 Brothers Pizza', 'Page & Sons'])('is a customer as "%s" amid names', async (name) =>
    expect(await read(`${NAMES}${name}\nZoo`)).toEqual(['Bakery', 'Dental', name, 'Zoo']),
  );

  it.each([
    [NUMBERED, 'Customer,Customer ID', 'the headings again'],
    [NAMES, 'CUSTOMER', 'the headings again'],
    [NUMBERED, 'Page 1 of 1', 'a footer'],
    [NAMES, '2 records found', 'a footer'],
    [ADDRESSES, 'Seite 1 von 2,', 'a footer'],
    [NUMBERED, 'Total,2', 'a total'],
    [NAMES, 'Total: 2 customers', 'a total'],
    [ADDRESSES, 'Total,', 'a total'],
  ])('is left out if that is certain: %j %s', async (list, row, reason) => {
    const { wanted, remarks } = await understood(list + row);
    expect(wanted.map(({ customer }) => customer)).toEqual(['Bakery', 'Dental']);
    expect(remarks).toEqual([`line 4: left out (${reason}).`]);
  });

  it.each([
    [NAMES, 'Total Fitness Ltd'],
    [NAMES, 'Soma'],
    [NAMES, 'Subtotal\nZoo'],
    [NAMES, 'Printed on 4 January 2027'],
    [NAMES, '04.01.2027'],
    [NAMES, 'Showing 1-2 of 2 results'],
    [NAMES, 'Former customers:\nZoo'],
    [NUMBERED, 'Printed on,05/01/2027'],
    [NUMBERED, 'Total,9423'],
    [NUMBERED, 'For internal use only'],
    [ADDRESSES, 'Total Fitness Ltd,'],
  ])('is refused by name otherwise: %j %j', async (list, row) => {
    for (const invite of [false, true])
      await expect(read(list + row, { invite })).rejects.toThrow(`line 4: "${row.split(/[,\n]/)[0]}" may be a total`);
  });

  it('is refused if it has other headings', () =>
    expect(read(`${NUMBERED}Kunde,Kundennr.\nGarage,4713`)).rejects.toThrow('line 4: It has the headings of another'));
});

describe('the recipients of the summary', () => {
  const recipientsIn = async (heading: string, cell: string) =>
    (await understood(`Customer;${heading}\nBakery;"${cell}"`)).wanted[0]?.summaryTo;

  it.each(['Summary to', 'Monthly summary', 'Report e-mail', 'Bericht an', 'Destinataire du rapport'])(
    'are under "%s"',
    async (heading) => expect(await recipientsIn(heading, 'a@bakery.example')).toEqual(['a@bakery.example']),
  );

  it.each([
    'a@bakery.example; b@bakery.example',
    'mailto:a@bakery.example\nb@bakery.example',
    'Office, North <a@bakery.example>, Owner <b@bakery.example>',
  ])('can be written as %j', async (cell) =>
    expect(await recipientsIn('Summary to', cell)).toEqual(['a@bakery.example', 'b@bakery.example']),
  );

  it('are not guessed from another column, or from what is no address', async () => {
    expect(await recipientsIn('E-mail', 'a@bakery.example')).toEqual([]);
    await expect(recipientsIn('Monthly summary', 'yes')).rejects.toThrow('"yes" is not an e-mail address');
  });
});
