import { strFromU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { linesOf, read, understood } from './sheets.ts';
import { edited, rawWorkbook, SHEET, type RawCell, type RawParts } from './workbooks.ts';

const ONE = ['A | @10.0.0.1:22'];
const LIST = [
  ['Kunde', 'IP'],
  ['A', '10.0.0.1'],
];
const ZERO: RawCell = ['', '<f>CRM!A2</f><v>0</v>'];

const withColumn = (heading: string, cell: RawCell, parts?: RawParts): Uint8Array =>
  rawWorkbook(
    [
      ['Kunde', 'IP', heading],
      ['A', '10.0.0.1', cell],
    ],
    parts,
  );

describe('the text of a cell', () => {
  it.each(['', '<v/>', '<v></v>', '<v> </v>'])('is empty if it refers to no shared text: "%s"', async (content) => {
    const parts = { texts: '<si><t>Kunde</t></si>' };
    expect(await read(withColumn('Cluster', ['t="s"', content], parts))).toEqual(ONE);
    await expect(read(rawWorkbook([...LIST, [['t="s"', content], '10.0.1.1']], parts))).rejects.toThrow(
      /^row 3: It has no customer/,
    );
  });

  it('is not made up if it refers to a text that does not exist', () =>
    expect(read(withColumn('Cluster', ['t="s"', '<v>1</v>'], { texts: '<si><t>a</t></si>' }))).rejects.toThrow(
      /damaged/,
    ));

  it.each([
    ['plain before formatted', '<t xml:space="preserve">Bakery </t><r><rPr><b/></rPr><t>Miller</t></r>'],
    ['formatted before plain', '<r><rPr><strike val="0"/></rPr><t>Bakery</t></r><t> Miller</t>'],
    [
      'with its pronunciation',
      '<t>Bakery Miller</t><rPh sb="0" eb="6"><t>ベーカリー</t></rPh><phoneticPr fontId="1"/>',
    ],
    ['in runs with a pronunciation', '<r><t>Bakery </t></r>\n  <r><t>Miller</t></r><rPh><t>ミラー</t></rPh>'],
    ['with escapes', '<t>B&#97;ker&#x79;_x0020_<![CDATA[Mil]]><!-- <t> -->ler</t>'],
  ])('is whole if it is %s', async (_, text) => {
    const rows = [
      LIST[0] ?? [],
      [['t="s"', '<v>1</v>'], '10.0.0.1'],
      [['t="inlineStr"', `<is>${text}</is>`], '10.0.1.1'],
    ] as const;
    expect(await read(rawWorkbook(rows, { texts: `<si/><si>${text}</si>` }))).toEqual([
      'Bakery Miller | @10.0.0.1:22',
      'Bakery Miller | @10.0.1.1:22',
    ]);
  });

  it('is partly struck through if only its plain part has the font of the cell', () =>
    expect(
      read(withColumn('Cluster', ['t="inlineStr" s="1"', '<is><t>old</t><r><rPr><b/></rPr><t>new</t></r></is>'])),
    ).rejects.toThrow(/partly struck through/));

  it('is found whatever prefix the elements have', async () => {
    const file = edited(rawWorkbook(LIST), SHEET, (xml) => xml.replace(/<(\/?)/g, '<$1x:').replaceAll('"', "'"));
    expect(await read(file)).toEqual(ONE);
  });

  it.each<[string, (xml: string) => Buffer]>([
    ['little-endian', (xml) => Buffer.from(`\ufeff${xml}`, 'utf16le')],
    ['big-endian', (xml) => Buffer.from(`\ufeff${xml}`, 'utf16le').swap16()],
  ])('may be UTF-16, %s', async (_, encode) => {
    const parts = Object.entries(unzipSync(rawWorkbook([LIST[0] ?? [], ['Müller', '10.0.0.1']]))).map(
      ([name, bytes]) => [name, encode(`<?xml version="1.0" encoding="UTF-16"?>${strFromU8(bytes)}`)] as const,
    );
    expect(await read(zipSync(Object.fromEntries(parts)))).toEqual(['Müller | @10.0.0.1:22']);
  });

  it('is not read from an archive whose checksum is wrong', async () => {
    const file = Buffer.from(zipSync(unzipSync(rawWorkbook(LIST)), { level: 0 }));
    expect(await read(file)).toEqual(ONE);
    file.write('7', file.indexOf('10.0.0.1') + 7);
    await expect(read(file)).rejects.toThrow(/damaged/);
  });
});

describe('a formula', () => {
  const OPTIONAL = ['Cluster', 'Jump host', 'Arbiter', 'Credential', 'User', 'Port', 'Ref', 'Fingerprint', 'Node 2'];

  it.each(OPTIONAL)('that gives 0 or "" in "%s" counts as empty', async (heading) => {
    const { wanted } = await understood(withColumn(heading, ''));
    expect(await understood(withColumn(heading, ZERO))).toEqual({
      wanted,
      remarks: [`row 2: "${heading}" is 0, as a formula gives for an empty cell. It counts as empty.`],
    });
    expect(await understood(withColumn(heading, ['t="str"', '<f>""</f><v></v>']))).toEqual({ wanted, remarks: [] });
  });

  it.each(OPTIONAL)('that fails or gives FALSE in "%s" is refused', async (heading) => {
    for (const error of ['#REF!', '#GETTING_DATA', '#BLOCKED!', '#NEW'])
      await expect(read(withColumn(heading, ['t="e"', `<f>x</f><v>${error}</v>`]))).rejects.toThrow(/an error of the/);
    await expect(read(withColumn(heading, ['t="b"', '<f>IF(D2,E2)</f><v>0</v>']))).rejects.toThrow(/^row 2: .*"FALSE"/);
  });

  it.each<RawCell>([ZERO, ['t="e"', '<f>x</f><v>#N/A</v>'], ['', '<f>x</f>']])(
    'needs no remark in a column that is ignored: %s %s',
    async (...cell) => expect((await understood(withColumn('Price', cell as unknown as RawCell))).remarks).toEqual([]),
  );

  it.each<[string, RawCell, RawCell]>([
    ['by itself', 'A', ZERO],
    ['as a date', 'A', ['s="2"', '<f>CRM!A2</f><v>0</v>']],
    [
      'filled down',
      ['t="str"', '<f t="shared" si="0" ref="A2:A3">CRM!A1</f><v>A</v>'],
      ['', '<f t="shared" si="0"/><v>0</v>'],
    ],
    ['in an array', ['t="str"', '<f t="array" ref="A2:A3">CRM!A1:A2</f><v>A</v>'], ['', '<v>0</v>']],
    ['pasted as a value', 'A', ['', '<v>0</v>']],
  ])('that gives 0 %s is no customer, whatever the default is', (_, first, second) =>
    expect(
      read(rawWorkbook([LIST[0] ?? [], [first, '10.0.0.1'], [second, '10.0.1.1']]), { customer: 'B' }),
    ).rejects.toThrow(/^row 3: "Kunde" is 0, as a formula gives for an empty cell/),
  );

  it('may be filled down further than the list', async () => {
    const result = await understood(rawWorkbook([...LIST, [ZERO, ZERO], [ZERO, ZERO]]));
    expect([linesOf(result), result.remarks]).toEqual([ONE, ['rows 3, 4: left out (only formulas that give 0).']]);
  });

  it('has no result if the library that wrote it has put 0 there', () =>
    expect(read(withColumn('Jump host', ZERO, { inWorkbook: '<calcPr fullCalcOnLoad="1"/>' }))).rejects.toThrow(
      /without a result/,
    ));

  it('is not needed for the reference 0', async () =>
    expect(await read(withColumn('Ref', ['', '<v>0</v>']))).toEqual(['A | 0 | @10.0.0.1:22']));
});

describe('a link', () => {
  const linked = (text: string, target: string): Uint8Array =>
    rawWorkbook([LIST[0] ?? [], ['A', text]], {
      after: '<hyperlinks><hyperlink ref="B2" r:id="r0"/></hyperlinks>',
      relations: [['hyperlink', target]],
    });

  it.each([
    ['Open', 'https://10.0.0.1:8006/#v1:0', '@10.0.0.1:22'],
    ['Zur Oberfläche', 'https://pve.example:8006', '@pve.example:22'],
    ['SSH', 'ssh://ops@pve.example:2222', 'ops@pve.example:2222'],
    ['pve1', 'https://pve1.example/', '@pve1.example:22'],
  ])('that shows "%s" gives the node in %s, and the user is told', async (text, target, node) => {
    const result = await understood(linked(text, target));
    expect([linesOf(result), result.remarks]).toEqual([
      [`A | ${node}`],
      ['row 2: the address in "IP" is where its link leads.'],
    ]);
  });

  it('that a formula makes is refused, unless it shows the address or another column has it', async () => {
    const showing = (text: string): RawCell => ['t="str"', `<f>HYPERLINK("https://"&amp;C2,D2)</f><v>${text}</v>`];
    const fileWith = (text: string, heading: string): Uint8Array =>
      rawWorkbook([
        ['Kunde', 'URL', heading],
        ['A', showing(text), '10.0.0.1'],
      ]);
    await expect(read(fileWith('Abrir', 'Notes'))).rejects.toThrow(
      /^row 2: "Abrir" in "URL" is a link that a formula makes. Write the node's address/,
    );
    expect(await read(fileWith('10.0.0.1', 'Notes'))).toEqual(ONE);
    expect(await read(fileWith('Abrir', 'IP'))).toEqual(ONE);
  });

  it.each([
    ['10.0.0.1', 'https://10.0.0.9:8006'],
    ['pve1', 'https://wiki.example/hosts/pve1'],
  ])('that shows the node %s is not followed', async (text, target) => {
    const result = await understood(linked(text, target));
    expect([linesOf(result), result.remarks]).toEqual([[`A | @${text}:22`], []]);
  });

  it('that does not lead to a node is refused, unless another column has the address', async () => {
    await expect(read(linked('Doku', 'https://wiki.example/17'))).rejects.toThrow(
      /"Doku" in "IP" is the text of a link/,
    );
    await expect(read('Kunde;URL\nA;Open')).rejects.toThrow(/the text of a link/);
    expect(await read('Kunde;URL;IP\nA;Open;10.0.0.1')).toEqual(ONE);
  });
});

describe('a range of addresses', () => {
  it.each(['10.0.0.11-12', '10.0.0.11 – 12', '10.0.0.11-.12', '10.0.0.11-10.0.0.12'])(
    '%s has two nodes',
    async (range) => {
      const result = await understood(`Kunde;IP\nA;${range}`);
      expect([linesOf(result), result.remarks]).toEqual([
        ['A | @10.0.0.11:22 | @10.0.0.12:22'],
        [expect.stringContaining('two nodes')],
      ]);
    },
  );

  it.each(['10.0.0.11-20', '10.0.0.11-2', '10.0.0.x', '10.0.0.11a', '10.0.0.11-12-13'])('%s is no host name', (text) =>
    expect(read(`Kunde;IP\nA;${text}`)).rejects.toThrow(/is a range|is not an address/),
  );

  it.each(['10.0.0.11-12.example', 'pve-11-12'])('is not seen in the name %s', async (name) =>
    expect(await read(`Kunde;IP\nA;${name}`)).toEqual([`A | @${name}:22`]),
  );
});

describe('the last row', () => {
  it.each([
    'Ergebnis',
    'Gesamtergebnis',
    'Grand Total',
    'Total général',
    'Totale',
    'Totaal',
    'Razem',
    'Összesen',
    'Итог',
    '集計',
    '요약',
  ])('is a total if it says "%s" and has no address', async (word) => {
    const result = await understood(`Kunde;IP\nA;10.0.0.1\n${word};1`);
    expect([linesOf(result), result.remarks]).toEqual([ONE, ['line 3: left out (a total).']]);
    expect(await read(`Kunde;IP\n${word};10.0.0.1`)).toEqual([`${word} | @10.0.0.1:22`]);
  });

  it.each<[string, RawCell, RawParts]>([
    [
      'its table says so',
      '1',
      { relations: [['table', '../t.xml']], more: { 'xl/t.xml': '<table ref="A1:B3" totalsRowCount="1"/>' } },
    ],
    ['it counts the rows above', ['', '<f>SUBTOTAL(103,B2:B2)</f><v>1</v>'], {}],
    ['it counts them with a formula that has no result', ['', '<f>COUNTA(B2:B2)</f>'], {}],
  ])('is a total in any language if %s', async (_, cell, parts) => {
    const result = await understood(rawWorkbook([...LIST, ['Jumla', cell]], parts));
    expect([linesOf(result), result.remarks]).toEqual([ONE, ['row 3: left out (a total).']]);
  });

  it('is not a total only because it lacks an address and adds up its own cells', () =>
    expect(read(rawWorkbook([...LIST, ['B', '', ['', '<f>SUM(D3:E3)</f><v>1</v>']]]))).rejects.toThrow(/no address/));
});
