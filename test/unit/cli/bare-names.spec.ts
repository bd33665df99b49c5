import { describe, expect, it } from 'vitest';
import type { Field } from '../../../src/cli/spreadsheet/headings.ts';
import { read } from './sheets.ts';

const choosing = (key: string, field: Field | null) => ({ column: new Map([[key, field]]) });

describe('a name without a domain', () => {
  const EXPORT = 'organization,hostname,primary_ip,default_gateway\nBakery,pve1,198.51.100.11,198.51.100.1';

  it('is not taken for the address while an ignored column has one', () =>
    expect(read(EXPORT)).rejects.toThrow(
      /--column address="primary_ip" or --column address="default_gateway", or use the names with --column address="hostname"/,
    ));

  it('gives way to the column that the user chooses, or counts if the user says so', async () => {
    expect(await read(EXPORT, choosing('primaryip', 'address'))).toEqual(['Bakery | @198.51.100.11:22']);
    expect(await read(EXPORT, choosing('hostname', 'address'))).toEqual(['Bakery | @pve1:22']);
    expect(await read('Customer,Host,Uplink\nA,pve1,10.0.0.1', choosing('uplink', null))).toEqual(['A | @pve1:22']);
  });

  it.each([
    ['pve1', '10.0.0.1/24'],
    ['pve1', 'reached at 10.0.0.1'],
    ['pve1', '2001:db8::1'],
    ['pve1', 'PVE1.a.example'],
    ['root@pve1', '10.0.0.1'],
    ['pve1:2222', '10.0.0.1'],
    ['https://pve1:8006', '10.0.0.1'],
    ['pve1 pve2', '10.0.0.1'],
  ])('is asked about under any heading: %s beside %s', (host, other) =>
    expect(read(`Customer;Host;Whatever\nA;${host};${other}`)).rejects.toThrow('--column address="Whatever"'),
  );

  it.each([
    ['pve1;Proxmox VE 9.1', '@pve1:22'],
    ['pve1, pve2;', '@pve1:22 | @pve2:22'],
    ['pve1.a.example;10.0.0.1', '@pve1.a.example:22'],
  ])('needs no question in %s', async (cells, nodes) =>
    expect(await read(`Customer;Host;Whatever\nA;${cells}`)).toEqual([`A | ${nodes}`]),
  );

  it.each(['not known yet', 'pending, later', 'ask Bob', 'pve1 (cellar)', 'pve1 and pve2', 'planned / Q3'])(
    'is refused among other words: %s',
    (cell) => expect(read(`Customer;Address\nA;192.0.2.11\nB;${cell}`)).rejects.toThrow(/line 3.* has several words/),
  );
});
