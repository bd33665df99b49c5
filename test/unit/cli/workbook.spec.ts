import * as fc from 'fast-check';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { writeOds, type Cell, type WriteSheet } from 'hucre';
import { describe, expect, it } from 'vitest';
import { Stop } from '../../../src/cli/exit.ts';
import { cpuMs } from '../../runner/cpu-time.ts';
import { linesOf, read, understood } from './sheets.ts';
import { edited, SHEET, withRows, workbook } from './workbooks.ts';

const STRUCK = { style: { font: { strikethrough: true } } };
const A = 'A | @10.0.0.1:22';
const TWO = [
  ['Kunde', 'IP'],
  ['A', '10.0.0.1'],
  ['B', '10.0.1.1'],
];

/** By "row,column", both from 0. */
const cells = (all: Record<string, Partial<Cell>>): Map<string, Partial<Cell>> => new Map(Object.entries(all));

/** With another size of the worksheet in the directory of the archive. */
const stating = (size: number, file: Uint8Array): Buffer => {
  const bytes = Buffer.from(file);
  bytes.writeUInt32LE(size, bytes.lastIndexOf(SHEET) - 22);
  return bytes;
};

describe('a workbook', () => {
  it('is read from the only visible worksheet with a list, and the user is told', async () => {
    const file = await workbook(
      { rows: [['Read me']] },
      { rows: TWO, hidden: true },
      { name: 'Clusters', rows: [['Our clusters'], [], ['Kunde', 'IP'], ['A', '10.0.0.1', null, 'a note beside it']] },
    );
    const result = await understood(file);
    expect([linesOf(result), result.wanted[0]?.where]).toEqual([[A], 'row 4']);
    expect(result.remarks).toEqual(['Worksheet: "Clusters". Not read: "Sheet 1", "Sheet 2".']);
  });

  it('with several lists needs the name of one', async () => {
    const file = await workbook({ rows: TWO }, { rows: TWO.slice(0, 2) });
    await expect(read(file)).rejects.toThrow(/"Sheet 1", "Sheet 2" could each be the list.*--sheet/);
    await expect(read(file, { sheet: 'x' })).rejects.toThrow(/There are "Sheet 1", "Sheet 2"/);
    expect(await read(file, { sheet: 'sheet 2' })).toEqual([A]);
  });

  it('may have a tab with only a chart', async () => {
    const file = edited(await workbook({ rows: [] }, { rows: TWO }), 'xl/_rels/workbook.xml.rels', (xml) =>
      xml.replace('relationships/worksheet', 'relationships/chartsheet'),
    );
    expect(await read(file)).toHaveLength(2);
  });

  it('may have merged cells, also in its headings', async () => {
    const rows = [
      ['Kunde', 'iLO', null, 'Nodes', null],
      [null, 'IP', 'User', 'IP 1', 'IP 2'],
      ['A', '10.0.9.1', 'ADMIN', '10.0.0.1', '10.0.0.2'],
      [null, '10.0.9.2', 'ADMIN', '10.0.1.1', null],
    ];
    const merges = [
      { startRow: 0, endRow: 1, startCol: 0, endCol: 0 },
      { startRow: 0, endRow: 0, startCol: 1, endCol: 2 },
      { startRow: 0, endRow: 0, startCol: 3, endCol: 4 },
      { startRow: 2, endRow: 4, startCol: 0, endCol: 0 },
    ];
    expect(await read(await workbook({ rows, merges }))).toEqual([`${A} | @10.0.0.2:22`, 'A | @10.0.1.1:22']);
  });

  it.each<[string, Partial<Cell>, string]>([
    ['a number', { value: 4711 }, '4711'],
    ['a number with a thousands separator', { value: 4711, style: { numFmt: '#,##0.00' } }, '4711'],
    ['a number with leading zeros', { value: 47, style: { numFmt: '00000' } }, '00047'],
    ['a number with a prefix', { value: 47, style: { numFmt: '"K-"0' } }, 'K-47'],
    ['a text with a suffix', { value: 'k1', style: { numFmt: '@".bakery.example"' } }, 'k1.bakery.example'],
    ['a text with a prefix', { value: 'a', style: { numFmt: '0;-0;"a;b";[Red]\\K-@_)* ' } }, 'K-a'],
    ['a text in the format of numbers', { value: 'a', style: { numFmt: '"K@"0' } }, 'a'],
    ['a formula', { formula: '4700+11', formulaResult: 4711 }, '4711'],
  ])('may have %s as the reference', async (_, cell, id) => {
    const rows = [
      ['Kunde', 'IP', 'Ref', 'Port', 'Seit'],
      ['A', '10.0.0.1', null, 2222, new Date(0)],
    ];
    const file = await workbook({ rows, cells: cells({ '1,2': cell }) });
    expect(await read(file)).toEqual([`A | ${id} | @10.0.0.1:2222`]);
  });

  it.each<[string, Partial<WriteSheet>]>([
    ['hidden, or filtered out', { rowDefs: new Map([[2, { hidden: true }]]) }],
    ['struck through', { cells: cells({ '2,1': { value: '10.0.1.1', ...STRUCK } }) }],
  ])('is read without a row that is %s, and the user is told', async (reason, marks) => {
    const result = await understood(await workbook({ rows: TWO, ...marks }));
    expect([linesOf(result), result.remarks]).toEqual([[A], [`row 3: left out (${reason}).`]]);
  });

  it.each<[string, Record<string, Partial<Cell>>, RegExp]>([
    ['an address that became a date', { '2,1': { value: new Date(0), style: { numFmt: 'dd.mm.yy' } } }, /is a date/],
    ['an address that became a number', { '2,1': { value: 192168100101, style: { numFmt: '#,##0' } } }, /a number/],
    ['a formula that was never calculated', { '2,0': { formula: 'A2' } }, /without a result/],
    ['a failed lookup', { '2,0': { value: '#N/A', type: 'error' } }, /error of the spreadsheet/],
    ['only the customer struck through', { '2,0': { value: 'B', ...STRUCK } }, /not the whole row/],
    [
      'a part of a cell struck through',
      { '2,1': { richText: [{ text: '10.0.1.1', ...STRUCK.style }, { text: ' 10.0.1.2' }] } },
      /partly struck through/,
    ],
  ])('is refused with %s', async (_, odd, message) => {
    const reading = read(await workbook({ rows: TWO, cells: cells(odd) }));
    await expect(reading).rejects.toThrow(new RegExp(`^row 3: .*${message.source}`));
  });

  it('is asked about if a column to import is hidden', async () => {
    const file = await workbook({ rows: TWO, columns: [{}, { hidden: true }] });
    await expect(read(file)).rejects.toThrow(/"IP" is hidden/);
    expect(await read(file, { column: new Map([['ip', 'address']]) })).toHaveLength(2);
  });

  it('may be formatted down to its last cell', async () => {
    const file = withRows('<row r="1048576"><c r="XFD1048576" s="0"/></row>', await workbook({ rows: TWO }));
    expect(await read(file)).toHaveLength(2);
  });

  it.each([
    ['A20001', 20_001, /20,000 rows/],
    ['A25001', 25_001, /20,000 rows/],
    ['XFD1048576', 1_048_576, /20,000 rows/],
    ['IW4', 4, /256 columns/],
    ['A30000', 4, /damaged/],
    ['A2', 2, /damaged/],
  ])('is refused instead of losing a value, if it has another in %s of row %i', async (cell, row, message) => {
    const file = withRows(`<row r="${row}"><c r="${cell}"><v>1</v></c></row>`, await workbook({ rows: TWO }));
    await expect(read(file)).rejects.toThrow(message);
  });

  it('may have a wide worksheet beside its list', async () => {
    const calendar = [Array.from({ length: 365 }, (_, day) => day)];
    expect(await read(await workbook({ rows: calendar }, { rows: TWO }))).toHaveLength(2);
  });

  it('is read without another list above the headings, and the user is told', async () => {
    const result = await understood(await workbook({ rows: [...TWO, [], ['Kunde', 'IP', 'Ref'], ['C', '10.0.2.1']] }));
    expect([linesOf(result), result.remarks]).toEqual([
      ['C | @10.0.2.1:22'],
      ['rows 2, 3: left out (above the headings).'],
    ]);
  });

  it('is refused at once if it repeats a long text in many cells', async () => {
    const rows = '<row><c t="s"><v>0</v></c></row>'.repeat(19_000);
    const file = withRows(rows, await workbook({ rows: [['a '.repeat(15_000)], ...TWO] }));
    const before = cpuMs();
    await expect(read(file)).rejects.toThrow(/32 million characters/);
    expect(cpuMs() - before).toBeLessThan(2_000);
  });

  it('is not unpacked beyond its limit, whatever size it states', async () => {
    const file = edited(await workbook({ rows: TWO }), SHEET, (xml) => xml + ' '.repeat(100_000));
    expect(await read(file)).toHaveLength(2);
    await expect(read(stating(4e9, file))).rejects.toThrow(/more than 32 MiB/);
    await expect(read(stating(50_000, file))).rejects.toThrow(/damaged/);
    await expect(read(stating(0, file))).rejects.toThrow(/damaged/);
  });

  it('is refused if it has too many parts, or two of one name', async () => {
    const parts = unzipSync(await workbook({ rows: TWO }));
    const many = Object.fromEntries(Array.from({ length: 5_000 }, (_, at) => [`${at}.xml`, strToU8('<a/>')]));
    await expect(read(zipSync({ ...parts, ...many }, { level: 0 }))).rejects.toThrow(/5,000 parts/);
    await expect(read(zipSync({ ...parts, [SHEET.toUpperCase()]: strToU8('<a/>') }))).rejects.toThrow(/damaged/);
  });

  it.each<[string, (xml: string) => string]>([
    ['ends early', (xml) => xml.slice(0, xml.lastIndexOf('<row'))],
    ['is empty', () => ''],
    ['is nested too deeply', (xml) => xml.replace('<sheetData>', `${'<a>'.repeat(100)}${'</a>'.repeat(100)}$&`)],
    [
      'defines an entity',
      (xml) => xml.replace('<worksheet', '<!DOCTYPE worksheet [<!ENTITY a "1">]>$&').replace('<v>1<', '<v>&a;<'),
    ],
  ])('is refused if its worksheet %s', async (_, edit) =>
    expect(read(edited(await workbook({ rows: TWO }), SHEET, edit))).rejects.toThrow(/damaged/),
  );

  it.each<[string, () => Uint8Array | Promise<Uint8Array>]>([
    ['(.xls)', () => Buffer.from('d0cf11e0a1b11ae1', 'hex')],
    ['(.ods)', () => writeOds({ sheets: [{ name: 'a', rows: TWO }] })],
    ['(.xlsb)', () => zipSync({ 'xl/workbook.bin': strToU8('x') })],
    ['Apple Numbers', () => zipSync({ 'Index/Document.iwa': strToU8('x') })],
    ['a ZIP archive', () => zipSync({ 'list.csv': strToU8('x') })],
    ['HTML', () => Buffer.from('<html><table><tr><td>Kunde</td><td>IP</td></tr></table>')],
  ])('of another kind is refused by its name: %s', async (name, make) =>
    expect(read(await make())).rejects.toThrow(name),
  );

  it('is refused with a message if it is damaged, or has only what was in the file', async () => {
    const merges = [{ startRow: 1, endRow: 2, startCol: 0, endCol: 0 }];
    const intact = await workbook({ rows: TWO, merges, cells: cells({ '3,1': { value: 'x', ...STRUCK } }) });
    const parts = fc.constantFrom('archive', SHEET, 'xl/sharedStrings.xml', 'xl/styles.xml', 'xl/workbook.xml');
    const changes = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...'<>"/&-:AZ '.split(''), '', '99999')), {
      maxLength: 3,
    });
    await fc.assert(
      fc.property(parts, changes, async (part, all) => {
        const damage = (whole: string): string =>
          all.reduce(
            (text, [at, by]) => text.slice(0, at % text.length) + by + text.slice((at % text.length) + 1),
            whole,
          );
        const file =
          part === 'archive'
            ? Buffer.from(damage(Buffer.from(intact).toString('latin1')), 'latin1')
            : edited(intact, part, damage);
        try {
          for (const line of await read(file))
            if (part !== 'xl/sharedStrings.xml')
              expect(line).toMatch(/^(Kunde|IP|A|B|x|[\d.-]+) \| @(10\.0\.[01]\.1|kunde|ip|a|b|x):22$/);
        } catch (thrown) {
          if (!(thrown instanceof Stop)) throw thrown;
        }
      }),
      { numRuns: Number(process.env['UMPIRE_FUZZ_ROUNDS'] ?? 100) },
    );
  });
});
