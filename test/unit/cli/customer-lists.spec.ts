import { describe, expect, it } from 'vitest';
import { read } from './sheets.ts';

describe('a list of customers without addresses', () => {
  it.each([
    'Customer\nBakery\nDental\n',
    'Kunde;Telefon;E-Mail\r\nBakery;030 1234;info@bakery.example\r\nDental;;\r\n',
    'Customers,\n,\nCustomer,Web site\nBakery,www.bakery.example\nDental,\nTotal,2\n',
    '# Our customers\nCustomer\nBakery\n# Closed\nDental\n',
  ])('is read from %j', async (file) => {
    expect(await read(file)).toEqual(['Bakery', 'Dental']);
  });

  it('keeps a comma in a name, if that is the only column', async () => {
    await expect(read('Customer\nMiller, Inc.\n')).rejects.toThrow(/needs quotes|No row has a heading/);
    expect(await read('Customer\n"Miller, Inc."\n')).toEqual(['Miller, Inc.']);
  });

  it.each(['192.168.1.11', 'pve1.bakery.example', 'root@pve', 'pve1'])(
    'is not assumed if "%s" may be an address under another heading',
    async (cell) => {
      const file = `Customer,Box\nBakery,${cell}\n`;
      await expect(read(file)).rejects.toThrow(/--column address=HEADING.*--invite/);
      expect(await read(file, { invite: true })).toEqual(['Bakery']);
    },
  );

  it('takes no row of data for its headings, which are printed', async () => {
    const file = 'Client,alpha,root,hunter2\nDental,beta,root,hunter3\n';
    await expect(read(file, { invite: true })).rejects.toThrow(/^No row has a heading(?!.*hunter)/);
  });

  it('says what to add if --invite is not enough', async () => {
    await expect(read('Name,ID\nBakery,1\n', { invite: true })).rejects.toThrow(/--column customer=HEADING/);
    await expect(read('Customer,Address\nBakery,12 Main Street\n', { invite: true })).rejects.toThrow(
      /--column ignore="Address"/,
    );
  });

  it('takes a note in place of an address for none', async () => {
    const file = 'Customer,Address\nBakery,NAT\nDental,behind router\n';
    expect(await read(file, { invite: true })).toEqual(['Bakery', 'Dental']);
  });

  it('is not assumed for a row whose address may have been forgotten', async () => {
    const file = 'Customer,Address\nBakery,192.0.2.11\nDental,\n';
    await expect(read(file)).rejects.toThrow(/line 3: It has no address of a node.*--invite/);
    expect(await read(file, { invite: true })).toEqual(['Bakery | @192.0.2.11:22', 'Dental']);
  });
});
