import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Stop } from '../../../src/cli/exit.ts';
import { fieldOf } from '../../../src/cli/spreadsheet/headings.ts';
import { readSheet, type Chosen } from '../../../src/cli/spreadsheet/read-sheet.ts';
import { wantedClusters, type Defaults } from '../../../src/cli/spreadsheet/wanted-clusters.ts';

const read = (file: string | Uint8Array, defaults: Partial<Defaults> = {}, chosen?: Chosen): string[] =>
  wantedClusters(readSheet(typeof file === 'string' ? Buffer.from(file) : file, chosen), {
    refSystem: 'psa',
    ...defaults,
  }).map(({ customer, reference, name, nodes }) =>
    [customer, reference?.id, name, ...nodes.map(({ user, address, sshPort }) => `${user ?? ''}@${address}:${sshPort}`)]
      .filter(Boolean)
      .join(' | '),
  );

const ROWS = [
  ['Bäckerei Hansen', '0123', 'hansen-pve', '192.168.100.101'],
  ['Müller, Meier; Söhne "Nord"', '4711', 'mm', 'pve1.mm.example'],
  ['L’Œuf d’Or', 'K-7', 'oeuf', '2001:db8::11'],
];
const EXPECTED = ROWS.map(
  ([customer, reference, name, address]) => `${customer} | ${reference} | ${name} | @${address}:22`,
);
const HEADINGS = [
  ['Customer', 'Customer ID', 'Cluster', 'Address'],
  ['Kunde', 'Kundennr.', 'Cluster-Name', 'IP-Adresse'],
  ['Société', 'N° client', 'Nom du cluster', 'Adresse IP du nœud'],
  ['CUSTOMER_NAME', 'ref', 'cluster name', 'Node 1 (SSH)'],
];

const inWindows1252 = (text: string): Buffer =>
  Buffer.from(
    text.replace(/[’Œœ]/g, (letter) => ({ '’': '\x92', Œ: '\x8c', œ: '\x9c' })[letter] ?? ''),
    'latin1',
  );
const ENCODINGS: ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(text.normalize('NFD')),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  inWindows1252,
];

describe('a list of clusters', () => {
  it.each(['Jump host', 'Via', 'Jump host IP', 'Bastion', 'Sprungserver', 'Serveur de rebond'])(
    'may have one address at several customers, behind the jump hosts in "%s"',
    (heading) => {
      const rows = [`Customer,Address,${heading}`, 'A,192.168.1.11,root@a.example:2222', 'B,192.168.1.11,bastion'];
      const wanted = wantedClusters(readSheet(Buffer.from(rows.join('\n'))), { refSystem: 'psa' });
      expect(wanted.map(({ via }) => via)).toEqual(['root@a.example:2222', 'bastion']);
      expect(() => read('Customer,Address\nA,192.168.1.11\nB,192.168.1.11')).toThrow(/belongs to/);
    },
  );

  it('may say that a row has no jump host, whatever the default is', () => {
    const sheet = readSheet(Buffer.from('Customer,Address,Via\nA,192.0.2.11,Direct\nB,192.0.2.21,'));
    const wanted = wantedClusters(sheet, { refSystem: 'psa', via: 'bastion' });
    expect(wanted.map(({ via }) => via)).toEqual([undefined, 'bastion']);
  });

  it('is read the same however it was saved', () => {
    const ways = fc.record({
      headings: fc.constantFrom(...HEADINGS),
      order: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
      separator: fc.constantFrom(',', ';', '\t', '|'),
      lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
      encode: fc.constantFrom(...ENCODINGS),
      title: fc.constantFrom([], [['Unsere Cluster, Stand 1.12.2026']], [['Server'], []], [['Liste', '', 'Kunde', '']]),
      footer: fc.constantFrom([], [[], []], [['Summe: 3']]),
      pad: fc.constantFrom('', ' '),
      quotesAll: fc.boolean(),
      hasGaps: fc.boolean(),
      namesSeparator: fc.boolean(),
    });
    fc.assert(
      fc.property(
        ways,
        ({ headings, order, separator, lineEnd, encode, title, footer, pad, quotesAll, hasGaps, namesSeparator }) => {
          const cell = (text: string): string =>
            quotesAll || text.includes(separator) || text.includes('"')
              ? `"${text.replaceAll('"', '""')}"`
              : `${pad}${text}${pad}`;
          const ordered = (row: string[], remark: string): string[] => order.map((at) => row[at] ?? remark);
          const body = ROWS.flatMap((row) => [
            ordered(row, 'zwei\nZeilen'.replace('\n', quotesAll ? '\n' : ' ')),
            ...(hasGaps ? [['', '', '', '', '']] : []),
          ]);
          const lines = [...title, ordered(headings, 'Bemerkung'), ...body, ...footer].map((row) =>
            row.map(cell).join(separator),
          );
          expect(read(encode([...(namesSeparator ? [`sep=${separator}`] : []), ...lines].join(lineEnd)))).toEqual(
            EXPECTED,
          );
        },
      ),
      { numRuns: 2_000 },
    );
  });

  it.each([
    [
      'a column for each node',
      'Kunde;Knoten 1;Knoten 2;Knoten 3\nA;10.0.0.1;10.0.0.2;-',
      'A | @10.0.0.1:22 | @10.0.0.2:22',
    ],
    [
      'several nodes in a cell',
      'customer,nodes\nA,"10.0.0.1, 10.0.0.2\n10.0.0.3 / 10.0.0.4"',
      'A | @10.0.0.1:22 | @10.0.0.2:22 | @10.0.0.3:22 | @10.0.0.4:22',
    ],
    ['a user and a port', 'client;hôte;utilisateur;port SSH\nA;10.0.0.1;ops;2222,0', 'A | ops@10.0.0.1:2222'],
    ['a whole login', 'customer,host\nA,first.last@[2001:DB8::1]:2222', 'A | first.last@2001:db8::1:2222'],
    ['the address of the web interface', 'customer,url\nA,https://PVE.example:8006/#v1:0', 'A | @pve.example:22'],
    ['a prefix length and pasted spaces', 'customer,ip\nA\u00a0B,\u200b10.0.0.1/24\u00a0', 'A B | @10.0.0.1:22'],
    ['a reference with decimals', 'Kunde;Kundennr.;IP\nA;4711,00;10.0.0.1', 'A | 4711 | @10.0.0.1:22'],
    ['repeated headings', 'customer,ip\n\ncustomer,ip\nA,10.0.0.1', 'A | @10.0.0.1:22'],
    ['a customer that sounds like a total', 'customer,ip\nTotal SA,10.0.0.1', 'Total SA | @10.0.0.1:22'],
  ])('can have %s', (_, file, expected) => expect(read(file)).toEqual([expected]));

  it.each([
    ['an address that became a number', 'Kunde;IP\nA;192168100101', /^line 2: .*turned it into a number/],
    ['the same in scientific notation', 'Kunde;IP\nA;1,92168E+11', /turned it into a number/],
    ['the same with French separators', 'Client;IP\nA;192 168 100 101', /"192" is not an address/],
    ['an address that became a date', 'Kunde;IP\nA;10.01.2001', /a date/],
    ['an address with leading zeros', 'Kunde;IP\nA;010.000.000.001', /not an address/],
    ['a shortened reference', 'Kunde;Kundennummer;IP\nA;4,711E+15;10.0.0.1', /as a number/],
    ['a reference with a thousands separator', 'Kunde;Kundennummer;IP\nA;4.711;10.0.0.1', /as a number/],
    ['colour codes', 'Kunde;IP\n\u001b[32mA;10.0.0.1', /control character/],
    ['a direction mark in a name', 'Kunde;IP\nA\u202eB;10.0.0.1', /^line 2: .* U\+202E at position 2/],
    ['a merged cell', 'Titel\n\nKunde;IP\nA;10.0.0.1\n;10.0.1.1', /^line 5: It has no customer/],
    ['a failed lookup', 'Kunde;IP\n#NV;10.0.0.1', /an error of the spreadsheet/],
    ['a row without an address', 'Kunde;IP\nA;\nB;10.0.0.1', /^line 2: It has no address/],
    ['a separator in a name', 'ip,customer\n10.0.0.1,Müller, Meier', /more cells than/],
    ['a quote that is not closed', 'customer,ip\n"A,10.0.0.1\nB,10.0.1.1', /never closed/],
    ['letters that were decoded twice', 'customer,ip\nMÃ¼ller,10.0.0.1', /wrong encoding/],
    [
      'one host at two customers',
      'customer,ip\nA,10.0.0.1\nB,10.0.0.1',
      /^line 3: 10.0.0.1 belongs to "B" here, but "A" in line 2/,
    ],
    ['one reference for two customers', 'customer,ref,ip\nA,1,10.0.0.1\nB,1,10.0.1.1', /psa:1 belongs to "B"/],
    ['two columns for the customer', 'Kunde;Firma;IP\nA;B;10.0.0.1', /"Kunde" and "Firma" could each be the customer/],
    ['no column for the customer', 'Wer;IP\nA;10.0.0.1', /--column customer=HEADING/],
    ['no headings', 'A;10.0.0.1', /No row has a heading/],
    ['no rows', 'Kunde;IP\n;\n', /no rows/],
    ['an MD5 fingerprint', 'customer,ip,fingerprint\nA,10.0.0.1,MD5:aa:bb', /not a SHA256/],
    ['the form of a workbook', 'PK\x03\x04…', /CSV UTF-8/],
    ['more than 5 MiB', 'x'.repeat(6e6), /Split it/],
  ])('is refused with %s', (_, file, message) => expect(() => read(file)).toThrow(message));

  it('takes the meaning of a column, and what no column says, from the user', () => {
    expect(
      read(
        'Kunde;Firma;Mgmt-Netz;IP\nA;B;10.0.0.1;10.9.9.9',
        {},
        new Map([
          ['firma', 'customer'],
          ['mgmtnetz', 'address'],
        ]),
      ),
    ).toEqual(['B | @10.0.0.1:22']);
    expect(read('IP\n10.0.0.1', { customer: 'A' })).toEqual(['A | @10.0.0.1:22']);
  });

  it.each(['Name', 'Nr.', '1', 'IPMI', 'iLO IP', 'Gateway', 'E-Mail-Adresse', 'Anzahl Knoten', ''])(
    'ignores a column "%s"',
    (heading) => {
      expect(fieldOf(heading)).toBeUndefined();
    },
  );

  it('is refused with a message if it is damaged, or has only what was in the file', () => {
    const clean = Buffer.from(
      [HEADINGS[1] ?? [], ROWS[0] ?? [], ROWS[2] ?? []].map((row) => row.join(';')).join('\r\n'),
    );
    const damage = fc.array(
      fc.tuple(fc.nat(clean.length - 1), fc.oneof(fc.nat(255), fc.constantFrom(...Buffer.from('";,\n\t@:/')))),
      { maxLength: 6 },
    );
    fc.assert(
      fc.property(damage, (bytes) => {
        const file = Buffer.from(clean);
        for (const [at, byte] of bytes) file[at] = byte;
        try {
          for (const line of read(file))
            for (const [address] of line.matchAll(/(?<=\| @)\d+(\.\d+){3}(?=:)/g))
              expect(file.includes(address)).toBe(true);
        } catch (thrown) {
          if (!(thrown instanceof Stop)) throw thrown;
        }
      }),
      { numRuns: 5_000 },
    );
  });
});
