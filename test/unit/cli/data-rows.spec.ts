import { describe, expect, it } from 'vitest';
import { readSheet } from '../../../src/cli/spreadsheet/read-sheet.ts';
import { read } from './sheets.ts';

const PASSWORD = 'not-a-secret';
const TERMIUS = [
  'Groups,Label,Tags,Hostname/IP,Protocol,Port,Username,Password',
  `Customers/Bakery,pve1,"pve,prod",192.0.2.11,ssh,22,root,${PASSWORD}`,
  `Customers/Dental,pve1,pve,dental.example,ssh,2201,root,${PASSWORD}`,
].join('\n');

/** The headings that the command would print, or its refusal. */
const shown = (text: string): Promise<string> =>
  readSheet(Buffer.from(text)).then(
    ({ columns }) => columns.map(({ heading }) => heading).join(', '),
    (thrown: Error) => thrown.message,
  );

describe('a row of data', () => {
  it('is read below the headings of an SSH client', async () => {
    expect(await read(TERMIUS, { column: new Map([['groups', 'customer']]) })).toEqual([
      'Customers/Bakery | root@192.0.2.11:22',
      'Customers/Dental | root@dental.example:2201',
    ]);
  });

  it.each(['Hostname/IP', 'IP or hostname', 'Hostname oder IP-Adresse', 'FQDN / IP'])(
    'has its address below "%s"',
    async (heading) => expect(await read(`Customer,${heading}\nA,192.0.2.11`)).toEqual(['A | @192.0.2.11:22']),
  );

  const ROWS = [
    'Bakery,pve1,192.0.2.11,root',
    'Bakery,pve1,2001:db8::11,admin',
    'Bakery,pve1,bakery.example,admin',
    'Bakery,server,bakery.example,user',
    'Client,Node 1,192.0.2.11,user',
    'Bakery,SSH,Server,root',
    'Bakery,PVE-01,alpha,root',
  ];

  it.each([...ROWS, 'Bakery,pve1,alpha,admin', ',server,alpha,user'])('is never shown as headings: %s', async (row) => {
    for (const headings of ['Who,What,Where,As,With', 'Customer,Host,Where,As,Password', 'Title\n\nA,B,C,D,E'])
      for (const separator of [',', ';'])
        expect(await shown(`${headings}\n${row},${PASSWORD}`.replaceAll(',', separator))).not.toContain(PASSWORD);
  });

  it.each(ROWS)('is not shown in a list without headings: %s', async (row) => {
    expect(await shown(`${row},${PASSWORD}\n${ROWS[0]},${PASSWORD}`)).toMatch(
      /^No row has a heading.*=HEADING\. For customers whose nodes are to connect through a tunnel, add --invite\.$/,
    );
  });

  it('has its headings listed if none of them is the address', async () => {
    expect(await shown(TERMIUS.replace('Hostname/IP', 'Target'))).toMatch(
      /add --invite\. The headings are: Groups, Label, Tags, Target, Protocol, Port, Username, Password$/,
    );
  });

  it('may be below headings that are named like hosts', async () => {
    expect(await read('Customer;pve1;pve2\nA;192.0.2.11;192.0.2.12')).toEqual(['A | @192.0.2.11:22 | @192.0.2.12:22']);
  });
});
