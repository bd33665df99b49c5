import { describe, expect, it } from 'vitest';
import type { Field } from '../../../src/cli/spreadsheet/headings.ts';
import { read } from './sheets.ts';

const choosing = (key: string, field: Field | null) => ({ column: new Map([[key, field]]) });

describe('a name without a domain', () => {
  const EXPORT = 'organization,hostname,primary_ip,default_gateway\nBakery,pve1,198.51.100.11,198.51.100.1';

  it('is not taken for the address while an ignored column has one', () =>
    expect(read(EXPORT)).rejects.toThrow(
      /--column address="primary_ip", or use the names with --column address="hostname"/,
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
    ['pve1.local', '10.0.0.1'],
    ['pve1.home.arpa', '10.0.0.1'],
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

describe('a doubtful address', () => {
  it.each([
    ['Hostname;Domain', 'pve1;stone.example', 'Write "pve1.stone.example"'],
    ['Host;iLO IP;Web UI', 'pve1;10.0.0.9;https://10.0.0.1:8006', 'with --column address="Web UI", or use'],
    ['Address', '198.51.100.0/24', 'is a network'],
    ['Address', '198.51.100.16/28', 'is a network'],
    ['Address', '2001:db8::/64', 'is a network'],
    ['Address', 'pending', 'Write the address, or use the names with --column address="Address"'],
    ['IP', 'offline', 'is only a word'],
  ])('is asked about: %s with %s', (headings, cells, says) =>
    expect(read(`Customer;${headings}\nA;${cells}`)).rejects.toThrow(says),
  );

  it.each([
    ['Address', '198.51.100.11/24', '198.51.100.11'],
    ['Address', '198.51.101.0/23', '198.51.101.0'],
    ['Address', '198.51.100.0/32', '198.51.100.0'],
    ['Hostname', 'zeus', 'zeus'],
    ['Host;Domain', 'pve1.local;stone.example', 'pve1.local'],
    ['Host;Gateway;Netmask', 'pve1;10.0.0.1;255.255.255.0', 'pve1'],
  ])('is not one: %s with %s', async (headings, cells, address) =>
    expect(await read(`Customer;${headings}\nA;${cells}`)).toEqual([`A | @${address}:22`]),
  );

  it('counts if the user says so', async () =>
    expect(await read('Customer;Address\nA;zeus', choosing('address', 'address'))).toEqual(['A | @zeus:22']));
});
