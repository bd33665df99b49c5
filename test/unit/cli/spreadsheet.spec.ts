import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Stop } from '../../../src/cli/exit.ts';
import { meaningOf } from '../../../src/cli/spreadsheet/headings.ts';
import { linesOf, read, understood } from './sheets.ts';
import { repeats } from '../../runner/selection.ts';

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
    async (heading) => {
      const rows = [`Customer,Address,${heading}`, 'A,192.168.1.11,root@a.example:2222', 'B,192.168.1.11,bastion'];
      const { wanted } = await understood(rows.join('\n'));
      expect(wanted.map(({ via }) => via)).toEqual(['root@a.example:2222', 'bastion']);
      await expect(read('Customer,Address\nA,192.168.1.11\nB,192.168.1.11')).rejects.toThrow(/belongs to/);
    },
  );

  it('may say that a row has no jump host, whatever the default is', async () => {
    const { wanted } = await understood('Customer,Address,Via\nA,192.0.2.11,Direct\nB,192.0.2.21,', { via: 'bastion' });
    expect(wanted.map(({ via }) => via)).toEqual([undefined, 'bastion']);
  });

  it('is read the same however it was saved', async () => {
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
    await fc.assert(
      fc.property(
        ways,
        async ({
          headings,
          order,
          separator,
          lineEnd,
          encode,
          title,
          footer,
          pad,
          quotesAll,
          hasGaps,
          namesSeparator,
        }) => {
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
          const file = encode([...(namesSeparator ? [`sep=${separator}`] : []), ...lines].join(lineEnd));
          // Only Excel for the Mac ends lines like that, and its encoding is another.
          const encoding = encode === inWindows1252 && lineEnd === '\r' ? 'windows-1252' : undefined;
          expect(await read(file, { encoding })).toEqual(EXPECTED);
        },
      ),
      { numRuns: repeats(1_000) },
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
  ])('can have %s', async (_, file, expected) => expect(await read(file)).toEqual([expected]));

  it.each([
    ['an address that became a number', 'Kunde;IP\nA;192168100101', /^line 2: .*turned it into a number/],
    ['the same in scientific notation', 'Kunde;IP\nA;1,92168E+11', /turned it into a number/],
    ['the same with French separators', 'Client;IP\nA;192 168 100 101', /"192" is not an address/],
    ['an address that became a date', 'Kunde;IP\nA;10.01.2001', /a date/],
    ['an address with leading zeros', 'Kunde;IP\nA;010.000.000.001', /not an address/],
    ['a shortened reference', 'Kunde;Kundennummer;IP\nA;4,711E+15;10.0.0.1', /as a number/],
    ['a reference with a thousands separator', 'Kunde;Kundennummer;IP\nA;4.711;10.0.0.1', /as a number/],
    ['colour codes', `Kunde;IP\n\u001b[32m${'A'.repeat(100)};10.0.0.1`, /control character/],
    ['much that is not text', 'Kunde;IP\n\u001b[32mA;10.0.0.1', /does not look like text.*--encoding/],
    ['a direction mark in a name', 'Kunde;IP\nA\u202eB;10.0.0.1', /^line 2: .* U\+202E at position 2/],
    ['a merged cell', 'Titel\n\nKunde;IP\nA;10.0.0.1\n;10.0.1.1', /^line 5: It has no customer/],
    ['a failed lookup', 'Kunde;IP\n#NV;10.0.0.1', /an error of the spreadsheet/],
    ['a row without an address', 'Kunde;IP\nA;\nB;10.0.0.1', /^line 2: It has no address/],
    ['a separator in a name', 'ip,customer\n10.0.0.1,Müller, Meier', /more cells than/],
    ['a quote that is not closed', 'customer,ip\n"A,10.0.0.1\nB,10.0.1.1', /never closed/],
    ['letters that were lost', 'customer,ip\nM\ufffdller,10.0.0.1', /wrong encoding/],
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
    ['a line of a million separators', `customer,ip\nA${','.repeat(1e6)}B`, /Split it/],
    ['a million empty lines between rows', `customer,ip${'\n'.repeat(1e6)}A,10.0.0.1`, /Split it/],
    ['a second table', 'Kunde;IP\nA;10.0.0.1\n\nHost;Firma\npve1;B', /^line 4: .*another table/],
    ['more than 5 MiB', 'x'.repeat(6e6), /Split it/],
  ])('is refused with %s', (_, file, message) => expect(read(file)).rejects.toThrow(message));

  it('takes the meaning of a column, and what no column says, from the user', async () => {
    expect(
      await read('Kunde;Firma;Mgmt-Netz;IP\nA;B;10.0.0.1;10.9.9.9', {
        column: new Map([
          ['firma', 'customer'],
          ['mgmtnetz', 'address'],
        ]),
      }),
    ).toEqual(['B | @10.0.0.1:22']);
    expect(await read('IP\n10.0.0.1', { customer: 'A' })).toEqual(['A | @10.0.0.1:22']);
  });

  it.each(['Name', 'Nr.', '1', 'IPMI', 'iLO IP', 'Gateway', 'E-Mail-Adresse', 'Anzahl Knoten', ''])(
    'ignores a column "%s"',
    (heading) => {
      expect(meaningOf(heading)).toBeUndefined();
    },
  );

  it('is refused with a message if it is damaged, or has only what was in the file', async () => {
    const clean = Buffer.from(
      [HEADINGS[1] ?? [], ROWS[0] ?? [], ROWS[2] ?? []].map((row) => row.join(';')).join('\r\n'),
    );
    const damage = fc.array(
      fc.tuple(fc.nat(clean.length - 1), fc.oneof(fc.nat(255), fc.constantFrom(...Buffer.from('";,\n\t@:/#()[] ')))),
      { maxLength: 6 },
    );
    await fc.assert(
      fc.property(damage, async (bytes) => {
        const file = Buffer.from(clean);
        for (const [at, byte] of bytes) file[at] = byte;
        // Nobody sees a soft hyphen, so it is no part of an address.
        const visible = file.toString('latin1').replaceAll('\u00ad', '');
        try {
          for (const line of await read(file))
            for (const [address] of line.matchAll(/(?<=\| @)\d+(\.\d+){3}(?=:)/g)) expect(visible).toContain(address);
        } catch (thrown) {
          if (!(thrown instanceof Stop)) throw thrown;
        }
      }),
      { numRuns: repeats(2_000), examples: [[[[75, 0xad]]]] },
    );
  });
});

const ONLY_A = ['A | @10.0.0.1:22'];

describe('a file that is not Unicode', () => {
  const fileOf = (name: string): Buffer => Buffer.from(`Kunde;IP\n${name};10.0.0.1`, 'latin1');

  it.each([
    ['mac-roman', 'Bäckerei Müller', 'B\x8ackerei M\x9fller'],
    ['mac-roman', 'Café', 'Caf\x8e'],
    ['mac-roman', 'Groß', 'Gro\xa7'],
    ['mac-roman', 'Ärztehaus', '\x80rztehaus'],
    ['mac-roman', 'García', 'Garc\x92a'],
    ['cp850', 'Bäckerei', 'B\x84ckerei'],
    ['cp850', 'Weiß AG', 'Wei\xe1 AG'],
    ['cp850', 'Malmö', 'Malm\x94'],
    ['cp1250', 'Dvořák', 'Dvo\xf8\xe1k'],
    ['cp1250', 'Kovač', 'Kova\xe8'],
    ['cp1250', 'Gdańsk', 'Gda\xf1sk'],
    ['cp1254', 'Yılmaz', 'Y\xfdlmaz'],
  ])('in %s is refused with the option that reads %s', async (encoding, name, bytes) => {
    await expect(read(fileOf(bytes))).rejects.toThrow(new RegExp(`^line 2: .*--encoding ${encoding} +${name}\n`, 's'));
    expect(await read(fileOf(bytes), { encoding })).toEqual([`${name} | @10.0.0.1:22`]);
  });

  it.each([
    'Größe & Söhne',
    'MÜLLER',
    'Frères Lefèvre',
    'Forêt à Noël',
    'Muñoz García',
    'São João',
    'Sørensen',
    '« Été »',
  ])('is read as Windows-1252 if it says "%s", and the user is told', async (name) => {
    const result = await understood(fileOf(name));
    expect(linesOf(result)).toEqual([`${name} | @10.0.0.1:22`]);
    expect(result.remarks).toEqual([expect.stringContaining(`Windows-1252: "${name}"`)]);
  });

  it.each([
    ['macintosh', 'Muñoz', 'Mu\x96oz'],
    ['cp850', 'González', 'Gonz\xa0lez'],
    ['windows-1250', 'Petrović', 'Petrovi\xe6'],
    ['windows-1250', 'Győr', 'Gy\xf5r'],
    ['windows-1251', 'Везезде', '\xc2\xe5\xe7\xe5\xe7\xe4\xe5'],
  ])(
    'in %s may pass for Windows-1252, and the user is told of the option that reads %s',
    async (encoding, name, bytes) => {
      expect((await understood(fileOf(bytes))).remarks).toEqual([
        expect.stringMatching(/read as Windows-1252.*--encoding/),
      ]);
      expect(await understood(fileOf(bytes), { encoding })).toMatchObject({
        wanted: [{ customer: name }],
        remarks: [],
      });
    },
  );

  it('is judged by the columns that are imported, and shows no other', async () => {
    const result = await understood(Buffer.from('Kunde;IP;Password\nA;10.0.0.1;B\x8ackerei M\x9fller', 'latin1'));
    expect([linesOf(result), result.remarks]).toEqual([ONLY_A, []]);
  });

  it('may have its first such letter after a megabyte', async () => {
    const file = Buffer.from(`Kunde;IP\n${`# ${'-'.repeat(1_000)}\n`.repeat(1_000)}Müller;10.0.0.1`, 'latin1');
    expect(await read(file)).toEqual(['Müller | @10.0.0.1:22']);
  });

  it('needs an encoding that exists', () =>
    expect(read(fileOf('A'), { encoding: 'ansi' })).rejects.toThrow(/not a known encoding/));
});

describe('a row that is commented out', () => {
  it.each([
    '#B;10.0.1.1',
    '# B;10.0.1.1',
    '  ##B;10.0.1.1',
    '"#B";10.0.1.1',
    '//B;10.0.1.1',
    '-- B;10.0.1.1',
    'B;#10.0.1.1',
    '# a remark; with; separators',
  ])('as in %s is left out, and the user is told', async (row) => {
    const result = await understood(`Kunde;IP\n${row}\nA;10.0.0.1`);
    expect([linesOf(result), result.remarks]).toEqual([ONLY_A, ['line 2: left out (commented out).']]);
  });

  it.each(['!B', '*B', '~~B~~', '(B)', 'REM B', '/* B', '<!-- B', ';B', '#1 Pizza', 'B # gone'])(
    'perhaps, as in %s, is refused',
    (name) => expect(read(`Kunde,IP\nA,10.0.0.1\n${name},10.0.1.1`)).rejects.toThrow(/^line 3: .*may be a comment/),
  );

  it('is told from a row with a number', async () => {
    expect(await read('#;Kunde;IP\n#1;A;10.0.0.1')).toEqual(ONLY_A);
    expect(await read('Nr;Kunde;IP\n1;A;10.0.0.1\n#2;B;10.0.1.1')).toEqual(ONLY_A);
  });
});

describe('a ditto mark', () => {
  it.each([
    '""""',
    '"',
    "''",
    '”',
    '〃',
    '-"-',
    '- „ -',
    '-//-',
    '^',
    'dito',
    'Ditto',
    'dto.',
    's. o.',
    'idem',
    'same as above',
  ])('such as %s stands for the cell above, and the user is told', async (mark) => {
    const result = await understood(`Kunde;IP;User\nA;10.0.0.1;ops\n${mark};10.0.1.1;${mark}\n${mark};10.0.2.1;`);
    expect(linesOf(result)).toEqual(['A | ops@10.0.0.1:22', 'A | ops@10.0.1.1:22', 'A | @10.0.2.1:22']);
    expect(result.remarks[0]).toBe('lines 3, 4: the ditto mark in "Kunde" stands for the cell above.');
  });

  it.each([
    ['in the first row', 'Kunde;IP\ndito;10.0.0.1', /^line 2: .*ditto mark/],
    ['below a row that is left out', 'Kunde;IP\nA;10.0.0.1\n#B;10.0.1.1\ndito;10.0.2.1', /^line 4: .*ditto mark/],
    ['between real quotes', 'Ort;Kunde;IP\n"x";A;10.0.0.1\n";B;10.0.1.1\n";C;10.0.2.1', /^line 3: .*ditto mark/],
    ['of an unknown form', 'Kunde;IP\nA;10.0.0.1\n…;10.0.1.1', /^line 3: .*not the name of a customer/],
  ])('%s is refused', (_, file, message) => expect(read(file)).rejects.toThrow(message));
});

describe('a name beside an address', () => {
  it.each([
    ['Hostname;IP', 'pve1;10.0.0.1'],
    ['IP;FQDN', '10.0.0.1;pve1.a.example'],
    ['Server;IP-Adresse', 'Dell R640 (Keller);10.0.0.1'],
    ['Adresse;IP', 'Hauptstr. 5, 12345 Ulm;10.0.0.1'],
    ['Nodes;IP', '2;10.0.0.1'],
    ['Node 1;Node 2;IP', 'pve1;pve2;10.0.0.1'],
    ['URL;IP', 'https://10.0.0.1:8006;10.0.0.1'],
    ['Host', 'pve1 (10.0.0.1)'],
    ['Host', 'pve1.a.example [10.0.0.1]'],
    ['Host', '10.0.0.1 - pve1'],
    ['Host', 'pve1: 10.0.0.1'],
    ['Host', 'pve1/10.0.0.1'],
    ['Host', 'pve1 / 10.0.0.1'],
  ])('is only a label in %s: %s', async (headings, cells) => {
    const result = await understood(`Kunde;${headings}\nA;${cells}`);
    expect([linesOf(result), result.remarks[0]]).toEqual([ONLY_A, expect.stringContaining('only a label')]);
  });

  it.each([
    ['Node 1;IP;Node 2;IP', 'pve1;10.0.0.1;pve2;10.0.0.2', '@10.0.0.1:22 | @10.0.0.2:22'],
    ['IP (Node A);IP (Node B)', '10.0.0.1;10.0.0.2', '@10.0.0.1:22 | @10.0.0.2:22'],
    ['Node 1;Node 2', '10.0.0.1;pve2.a.example', '@10.0.0.1:22 | @pve2.a.example:22'],
    ['Hostname;IP', 'pve1.a.example;', '@pve1.a.example:22'],
    ['Hostname;FQDN', 'pve1;pve1.a.example', '@pve1.a.example:22'],
    ['Hostname;IP', 'pve1;2001:db8::1', '@2001:db8::1:22'],
    ['Host', 'pve1', '@pve1:22'],
  ])('leaves the right nodes in %s: %s', async (headings, cells, nodes) =>
    expect(await read(`Kunde;${headings}\nA;${cells}`)).toEqual([`A | ${nodes}`]),
  );

  it('may be the same at two customers', async () =>
    expect(await read('Kunde;Hostname;IP\nA;pve1;10.0.0.1\nB;pve1;10.0.1.1')).toEqual([...ONLY_A, 'B | @10.0.1.1:22']));

  it.each([
    ['Hostname;IP', 'pve1;', /only the name "pve1"/],
    ['Hostname;IP', 'pve1.a.example;10.0.0.311', /"10.0.0.311" is not an address/],
    ['Hostname;IP', 'pve1.a.example;192168100101', /into a number/],
    ['Hostname;URL', 'pve1;https://www.a.example', /could each be the node/],
    ['IP;Management IP', '10.0.0.1;10.0.9.1', /--column address="IP" or --column address="Management IP"/],
    ['IP', '10.0.0.1, 10.0.9.1 (iLO)', /says "iLO"/],
  ])('is refused in %s: %s', (headings, cells, message) =>
    expect(read(`Kunde;${headings}\nA;${cells}`)).rejects.toThrow(message),
  );
});

describe('a column that only looks like one to import', () => {
  it.each([
    ['IP (iLO)', '10.0.9.1'],
    ['IP [iDRAC 9]', '10.0.9.1'],
    ['Host (Backup)', '10.0.9.1'],
    ['IP (alt)', '10.0.9.1'],
    ['Port (Switch)', '2224'],
    ['User (IPMI)', 'ADMIN'],
    ['Kunde (Ansprechpartner)', 'Frau B'],
  ])('is ignored if it is called %s', async (heading, cell) =>
    expect(await read(`Kunde;${heading};IP (Mgmt)\nA;${cell};10.0.0.1`)).toEqual(ONLY_A),
  );

  it('is ignored below the name of another thing', async () =>
    expect(await read(';iLO;Node\nKunde;IP;IP\nA;10.0.9.1;10.0.0.1')).toEqual(ONLY_A));

  it.each([
    ['IP (Netz 7b)', '10.0.9.1', /Add --column address="IP \(Netz 7b\)" or --column ignore=/],
    ['Switch;Port', 'sw1;22', /"Port" may belong to "Switch"/],
    ['iLO;User', '10.0.9.1;Administrator', /"User" may belong to "iLO"/],
    ['Port', '17', /17 is unusual for SSH/],
    ['Port', '443', /443 is unusual for SSH/],
    ['User', 'admin@pve', /not for SSH/],
    ['User', 'root@pam!monitoring', /not for SSH/],
    ['QDevice', 'ja', /--column ignore="QDevice"/],
  ])('is asked about in %s: %s', (headings, cells, message) =>
    expect(read(`Kunde;IP;${headings}\nA;10.0.0.1;${cells}`)).rejects.toThrow(message),
  );

  it('is imported if the user says so', async () => {
    const file = 'Клиент;IP (iLO);IP (Netz 7b);Port\nA;10.0.9.1;10.0.0.1;443';
    const column = new Map([
      ['клиент', 'customer'],
      ['ipnetz7b', 'address'],
      ['port', 'port'],
    ] as const);
    expect(await read(file, { column })).toEqual(['A | @10.0.0.1:443']);
    expect(await read('Kunde;Netz (neu)\nA;10.0.0.1', { column: new Map([['netz', 'address']]) })).toEqual(ONLY_A);
  });

  it("may have the login for Proxmox's web interface", async () => {
    const result = await understood('Kunde;Host;Port;User\nA;10.0.0.1;8006;root@pam\nB;ops@pam@10.0.1.1;;');
    expect(linesOf(result)).toEqual(['A | root@10.0.0.1:22', 'B | ops@10.0.1.1:22']);
    expect(result.remarks.join('\n')).toMatch(/^line 2: 8006 .* SSH uses 22.\nline 2: .* SSH uses "root"/);
  });
});
