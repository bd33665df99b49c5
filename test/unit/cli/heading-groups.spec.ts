import { describe, expect, it } from 'vitest';
import { headingKey, type Field } from '../../../src/cli/spreadsheet/headings.ts';
import { linesOf, read, understood } from './sheets.ts';
import { rawWorkbook } from './workbooks.ts';

const ONE = ['A | @10.0.0.1:22'];
const BOTH = ['A | @10.0.0.1:22 | @10.0.0.2:22'];

const choosing = (field: Field | null, heading: string): { column: Map<string, Field | null> } => ({
  column: new Map([[headingKey(heading), field]]),
});

/** In `text`, a cell "<" is merged with the one to its left, and "^" with the one above it. */
const merged = (text: string): Uint8Array => {
  const rows = text.split('\n').map((line) => line.split(';'));
  const place = (row: number, at: number): string => `${String.fromCharCode(65 + at)}${row + 1}`;
  const merges = rows.flatMap((cells, row) =>
    cells.flatMap((cell, at) => {
      let [lastRow, last] = [row, at];
      while (cells[last + 1] === '<') last++;
      while (rows[lastRow + 1]?.[at] === '^') lastRow++;
      const isMerged = !/^[<^]$/.test(cell) && (last > at || lastRow > row);
      return isMerged ? `<mergeCell ref="${place(row, at)}:${place(lastRow, last)}"/>` : [];
    }),
  );
  const shown = rows.map((cells) => cells.map((cell) => cell.replace(/^[<^]$/, '')));
  return rawWorkbook(shown, { after: `<mergeCells>${merges.join('')}</mergeCells>` });
};

describe.each<[string, (text: string) => string | Uint8Array]>([
  ['merged', merged],
  ['not merged', (text) => merged(text.replace(/[<^]/g, ''))],
  ['in CSV', (text) => text.replace(/[<^]/g, '')],
])('headings in several rows, %s,', (_, fileOf) => {
  const beside = (nodes: string, other: string): string | Uint8Array =>
    fileOf(`Kunde;${nodes};<;${other};<\n^;Hostname;IP;Hostname;IP\nA;pve1;10.0.0.1;x;10.0.9.1`);

  it.each([
    'Backup Server',
    'Proxmox Backup Server',
    'Backupserver',
    'Datensicherung',
    'Serveur de sauvegarde',
    'Domain Controller',
    'Domänencontroller',
    'QDevice',
    'iLO Node 1',
    'Firewall (OPNsense)',
  ])('have no node below "%s"', async (group) => {
    expect(await read(beside('Proxmox', group))).toEqual(ONE);
    expect(await read(beside('Proxmox', group), choosing('address', 'IP'))).toEqual(ONE);
    expect((await understood(beside('Hauptsystem', group))).wanted).toMatchObject([{ arbiter: undefined }]);
  });

  it.each([
    'Zeiterfassung',
    'SQL Server 2019',
    'DC',
    'DNS Server',
    'Management Server',
    'Copia de seguridad',
    'Kubernetes Nodes',
    'Резервный сервер',
  ])('are asked about below "%s", and each answer is followed', async (group) => {
    const file = beside('Proxmox', group);
    const question = `Add --column address="${group} IP" or --column ignore="${group} IP".`;
    await expect(read(file)).rejects.toThrow(question);
    await expect(read(file, choosing('address', 'IP'))).rejects.toThrow(question);
    expect(await read(file, choosing(null, `${group} IP`))).toEqual(ONE);
    expect(await read(file, choosing('address', 'Proxmox IP'))).toEqual(ONE);
    expect(await read(file, choosing('address', `${group} IP`))).toEqual(['A | @10.0.9.1:22']);
  });

  it.each([
    ['Node 1', 'Node 2'],
    ['Knoten A', 'Knoten B'],
    ['Server 1', 'Server 2'],
    ['PVE01', 'PVE02'],
    ['Primary', 'Secondary'],
    ['Standort A', 'Standort B'],
  ])('have a node below each of "%s" and "%s"', async (first, second) => {
    const text = `Kunde;${first};<;${second};<;QDevice;<\n^;Hostname;IP;Hostname;IP;Hostname;IP\nA;a;10.0.0.1;b;10.0.0.2;c;10.0.9.1`;
    expect(await read(fileOf(text))).toEqual(BOTH);
  });

  it.each([
    [
      'three rows',
      'Kunde;Proxmox;<;<;<;Backup;<\n^;Node 1;<;Node 2;<;Server 1;<\n^;Name;IP;Name;IP;Name;IP',
      'a;10.0.0.1;b;10.0.0.2;c;10.0.9.1',
    ],
    [
      'a row of groups between',
      'Kunde;Server;<;<\n^;Proxmox;<;Sicherung\n^;IP 1;IP 2;IP',
      '10.0.0.1;10.0.0.2;10.0.9.1',
    ],
    ['a title above them', 'Our backups;<;<;<\nKunde;Nodes;<;NAS\n^;IP 1;IP 2;IP', '10.0.0.1;10.0.0.2;10.0.9.1'],
    ['the machines below "IP"', 'Kunde;IP;<;<\n^;Node 1;Node 2;iLO', '10.0.0.1;10.0.0.2;10.0.9.1'],
    ['numbers below "Nodes"', 'Kunde;Nodes;<;Backup\n^;IP 1;IP 2;IP', '10.0.0.1;10.0.0.2;10.0.9.1'],
    ['nodes without a group', 'Kunde;Node 1;Node 2;Backup;<\n^;^;^;Hostname;IP', '10.0.0.1;10.0.0.2;x;10.0.9.1'],
    ['nodes after a group', ';iLO;<;;\nKunde;IP;MAC;Node 1;Node 2', '10.0.9.1;aa:bb;10.0.0.1;10.0.0.2'],
    ['a postal address', 'Kunde;<;Proxmox;<\nName;Adresse;IP 1;IP 2', 'Hauptstr. 5;10.0.0.1;10.0.0.2'],
    [
      'the login of another machine',
      'Kunde;Nodes;<;PBS;<;<;<;Notes\n^;IP;IP;IP;User;Port;Fingerprint;^',
      '10.0.0.1;10.0.0.2;10.0.9.1;b;2222;aa:bb',
    ],
    ['a group that is above all addresses', 'Kunde;Produktion;<\n^;IP 1;IP 2', '10.0.0.1;10.0.0.2'],
    ['an author', 'Author;Max;Department;IT\nKunde;IP 1;IP 2', '10.0.0.1;10.0.0.2'],
    ['a contact', 'Contact:;Mail Team\nKunde;IP;IP', '10.0.0.1;10.0.0.2'],
    ['a note', 'List;see the web portal\nKunde;IP;IP', '10.0.0.1;10.0.0.2'],
    ['a title and a name', 'Proxmox clusters;;Max Miller\nKunde;IP;IP 2', '10.0.0.1;10.0.0.2'],
    ['an empty row between', ';Node 1;Node 2;Backup\n;;;\nKunde;IP;IP;IP', '10.0.0.1;10.0.0.2;10.0.9.1'],
    [
      'the nodes of another cluster',
      'Kunde;Proxmox;<;Backup;<\n^;Node 1;Node 2;Node 1;Node 2',
      '10.0.0.1;10.0.0.2;10.0.9.1;10.0.9.2',
    ],
    ['the name of a QDevice', 'Kunde;Nodes;<;QDevice;<\n^;IP 1;IP 2;Name;IP', '10.0.0.1;10.0.0.2;yes;10.0.9.1'],
    ['a title and a date', 'Backup of our list;;Stand 1.12.2026\nKunde;IP 1;IP 2', '10.0.0.1;10.0.0.2'],
  ])('may have %s', async (__, headings, cells) => expect(await read(fileOf(`${headings}\nA;${cells}`))).toEqual(BOTH));

  it('may have "IP" above the machines', async () =>
    expect(await read(fileOf('Kunde;IP;<\n^;Backup;Proxmox\nA;10.0.9.1;10.0.0.1'))).toEqual(ONE));

  it('may be repeated further down', async () => {
    const headings = 'Kunde;Proxmox;Backup\n^;IP;IP';
    const result = await understood(fileOf(`${headings}\nA;10.0.0.1;10.0.9.1\n${headings}`));
    expect([linesOf(result), result.remarks]).toEqual([
      ONE,
      [expect.stringContaining('4, 5: left out (the headings again)')],
    ]);
  });

  it('may begin with another machine', async () =>
    expect(await read(fileOf('Backup Server;<;;\nHostname;IP;Kunde;IP\nx;10.0.9.1;A;10.0.0.1'))).toEqual(ONE));

  it('name the customer, the cluster and the jump host together', async () => {
    const result = await understood(
      fileOf('Customer;<;Cluster;<;Jump host;<;Notes\nName;ID;Name;IP;IP;User;^\nA;7;a-pve;10.0.0.1;10.0.9.1;jump'),
    );
    expect([linesOf(result), result.wanted[0]?.via]).toEqual([['A | 7 | a-pve | @10.0.0.1:22'], '10.0.9.1']);
  });

  it.each([
    ['only another machine', 'Kunde;Backup;<\n^;Hostname;IP\nA;x;10.0.9.1', /"Backup IP" (is|may be) below "Backup"/],
    [
      'a name above the end of its group',
      ';;Backup;;Proxmox\nKunde;IP;Host;IP;Host\nA;10.0.9.1;x;10.0.0.1;a',
      /"IP" may belong to "Backup"/,
    ],
    ['two unknown groups', 'Kunde;Haupt;Neben\n^;IP;IP\nA;10.0.0.1;10.0.9.1', /"Haupt IP".*\n"Neben IP"/],
    ['two networks', 'Kunde;LAN;Management\n^;IP;IP\nA;10.0.0.1;10.0.9.1', /could each be the node/],
    [
      'a name above the middle of its group',
      ';;Proxmox;;;Backup;\nKunde;Nr;IP;OS;IP;OS;Nr\nA;1;10.0.0.1;x;10.0.9.1;y;2',
      /Is it the address/,
    ],
  ])('are asked about with %s', (__, text, message) => expect(read(fileOf(text))).rejects.toThrow(message));
});

it('a user after the last group is asked about, unless merged cells tell where that ends', async () => {
  const text = ';Proxmox;Backup;<;\nKunde;IP;Hostname;IP;User\nA;10.0.0.1;x;10.0.9.1;ops';
  expect(await read(merged(text))).toEqual(['A | ops@10.0.0.1:22']);
  await expect(read(text.replace('<', ''))).rejects.toThrow('"Backup User" may be below "Backup". Is it the user?');
});

describe('headings in one row', () => {
  it('are asked about if one of several "IP" follows another machine', () =>
    expect(read('Kunde;Node;IP;Backup Server;IP\nA;a;10.0.0.1;x;10.0.9.1')).rejects.toThrow(
      '"IP" may belong to "Backup Server"',
    ));

  it('are not asked about if the only "IP" does', async () =>
    expect(await read('Kunde;Ansprechpartner;IP\nA;Frau B;10.0.0.1')).toEqual(ONE));

  it.each(['pve1', 'node-1', 'Server01', 'proxmox', 'pve1.example'])(
    'are not continued by the host %s',
    async (host) => {
      const expected = [`A | @${host.toLowerCase()}:22`];
      expect(await read(`Host\n${host}`, { customer: 'A' })).toEqual(expected);
      expect(await read(`Kunde;Host\n;${host}`, { customer: 'A' })).toEqual(expected);
    },
  );
});
