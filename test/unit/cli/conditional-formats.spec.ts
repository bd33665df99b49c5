import { describe, expect, it } from 'vitest';
import { linesOf, read, understood } from './sheets.ts';
import { rawWorkbook, type RawCell, type RawParts } from './workbooks.ts';

const number = (value: number): RawCell => ['', `<v>${value}</v>`];
/** The contracts end in 2173 and in 2020. */
const ROWS = [
  ['Kunde', 'IP', 'Contract', 'Until', 'Gone'],
  ['A', '10.0.0.1', 'active', number(100_000), ['t="b"', '<v>0</v>']],
  ['B', '10.0.1.1', 'Cancelled ', number(44_000), ['t="b"', '<v>1</v>'], 'x'],
] as const;
const [STRIKES, COLOURS, UNSTRIKES] = [0, 1, 2];
const FORMATS =
  '<dxfs><dxf><font><strike/></font></dxf><dxf><font><b/></font></dxf><dxf><font><strike val="0"/></font></dxf></dxfs>';

const escaped = (formula: string): string => formula.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const rule = (attributes: string, formulas: readonly string[] = [], format = STRIKES): string =>
  `<cfRule ${attributes} dxfId="${format}">${formulas.map((one) => `<formula>${escaped(one)}</formula>`).join('')}</cfRule>`;

const over = (range: string, ...rules: string[]): string =>
  `<conditionalFormatting sqref="${range}">${rules.join('')}</conditionalFormatting>`;

const when = (formula: string, format = STRIKES, more = ''): string =>
  rule(`type="expression" ${more}`, [formula], format);

const fileWith = (after: string, parts: RawParts = {}): Uint8Array =>
  rawWorkbook(ROWS, { after, styles: FORMATS, ...parts });

const outcomeOf = async (file: Uint8Array): Promise<unknown> => {
  const result = await understood(file, { sheet: 'List' });
  return [linesOf(result), result.remarks.filter((remark) => !remark.startsWith('Worksheet'))];
};
const WITHOUT_B = [['A | @10.0.0.1:22'], ['row 3: left out (struck through).']];
const ALL = [['A | @10.0.0.1:22', 'B | @10.0.1.1:22'], []];

describe('a conditional format that strikes rows through', () => {
  it.each([
    '$C2="cancelled "',
    '$C2<>"active"',
    'TRIM(LOWER($C2))="cancelled"',
    'OR($C2="ended",LEFT($C2,6)="cancel")',
    'AND($D2<>"",$D2<TODAY())',
    '$D2+30<NOW()',
    '$E2',
    '$E2=TRUE',
    'NOT(ISBLANK($F2))',
    'LEN($F2)>0',
    'ISNUMBER(SEARCH("cancel",$C2))',
    'SEARCH("cancel",$C2)',
    'IF($F2="x",1,0)',
    'COUNTIF($C2:$F2,"x")>0',
    '$A2&$F2="Bx"',
    '$C2=$C$3',
    '-$D2>-(2*25000)',
  ])('is followed if it says %s', async (formula) =>
    expect(await outcomeOf(fileWith(over('A2:F9', when(formula))))).toEqual(WITHOUT_B),
  );

  it.each([
    ['whole columns', over('A:F', when('$F1="x"'))],
    ['several ranges', over('A2:A9 B2:B9', when('$F2="x"'))],
    ['a reference that moves sideways', over('B2:B9', when('F2="x"'))],
    ['a comparison', over('B2:B9', rule('type="cellIs" operator="equal"', ['"10.0.1.1"']))],
    ['two limits', over('B2:B9', rule('type="cellIs" operator="between"', ['"10.0.1"', '"10.0.2"']))],
    [
      'a part of the text',
      over('B2:B9', rule('type="containsText" text="0.1.1"', ['NOT(ISERROR(SEARCH("0.1.1",B2)))'])),
    ],
    ['a beginning, without a formula', over('B2:B9', rule('type="beginsWith" text="10.0.1"'))],
    ['a missing part', over('B2:B9', rule('type="notContainsText" text="0.0.0"'))],
    ['a unique value', over('B3', rule('type="uniqueValues"'))],
    [
      'an earlier rule that stops',
      over('A2:F9', when('TRUE', STRIKES, 'priority="2"'), when('$A2="A"', COLOURS, 'priority="1" stopIfTrue="1"')),
    ],
    [
      'an earlier rule that does not strike',
      over('A2:F9', when('$A2="A"', UNSTRIKES, 'priority="1"'), when('TRUE', STRIKES, 'priority="2"')),
    ],
  ])('is followed with %s', async (_, after) => expect(await outcomeOf(fileWith(after))).toEqual(WITHOUT_B));

  it('is followed in an extension, which can refer to another worksheet', async () => {
    const after = `<extLst><ext><x14:conditionalFormattings><x14:conditionalFormatting>
      <x14:cfRule type="expression" priority="1"><xm:f>COUNTIF('CRM data'!$A:$A,$A2)</xm:f><x14:dxf><font><strike/></font></x14:dxf></x14:cfRule>
      <xm:sqref>A2:F9</xm:sqref></x14:conditionalFormatting></x14:conditionalFormattings></ext></extLst>`;
    expect(await outcomeOf(fileWith(after, { other: [['Gone'], ['b']] }))).toEqual(WITHOUT_B);
  });

  it('is refused if it strikes only the customer', () =>
    expect(read(fileWith(over('A2:A9', when('$E2'))))).rejects.toThrow(/^row 3: .*not the whole row/));

  it.each([
    when('VLOOKUP($A2,Contracts,2,FALSE)="ended"'),
    when('Gone'),
    when('$A2=Missing!A1'),
    when('COUNTIF($C2,"canc*")'),
    when('$C2="a" "b"'),
    when('OR($E2,'),
    when('constructor(1)'),
    rule('type="top10" rank="1"'),
  ])('is asked about if Umpire cannot work it out: %s', (one) =>
    expect(read(fileWith(over('A2:F9', one)))).rejects.toThrow(
      /^rows 2, 3: Umpire cannot tell whether the conditional format of A2:F9 strikes the row through/,
    ),
  );
});

describe('a conditional format needs no remark', () => {
  it.each([
    ['if it only colours', over('A2:F9', when('Gone', COLOURS), '<cfRule type="colorScale"/>')],
    ['if it switches the line off', over('A2:F9', when('Gone', UNSTRIKES))],
    ['if it holds for no row', over('A2:F9', when('$C2="ended"'))],
    ['if no address is repeated', over('B2:B9', rule('type="duplicateValues"'))],
    ['in columns that are ignored', over('C2:F9', when('Gone'))],
    ['in rows that are empty', over('A4:F9', when('Gone'))],
  ])('%s', async (_, after) => expect(await outcomeOf(fileWith(after))).toEqual(ALL));
});

describe('a table style', () => {
  const tableWith = (part: string, format: number): Uint8Array =>
    fileWith('', {
      styles: `${FORMATS}<tableStyles><tableStyle name="Ours"><tableStyleElement type="${part}" dxfId="${format}"/></tableStyle></tableStyles>`,
      relations: [['table', '../tables/table1.xml']],
      more: { 'xl/tables/table1.xml': '<table ref="A1:F3"><tableStyleInfo name="Ours" showRowStripes="1"/></table>' },
    });

  it('is asked about if it strikes data through', () =>
    expect(read(tableWith('secondRowStripe', STRIKES))).rejects.toThrow(/cannot tell whether the table style "Ours"/));

  it('needs no remark otherwise', async () => {
    expect(await outcomeOf(tableWith('wholeTable', COLOURS))).toEqual(ALL);
    expect(await outcomeOf(tableWith('totalRow', STRIKES))).toEqual(ALL);
  });
});
