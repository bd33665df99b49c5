import { describe, expect, it } from 'vitest';
import { linesOf, read, understood } from './sheets.ts';
import { rawWorkbook, type RawParts } from './workbooks.ts';

const ROWS = [
  ['Kunde', 'IP', 'Contract'],
  ['A', '10.0.0.1', 'active'],
  ['B', '10.0.1.1', 'cancelled'],
];
const [STRIKES, COLOURS, UNSTRIKES] = [0, 1, 2];
const FORMATS =
  '<dxfs><dxf><font><strike/></font></dxf><dxf><font><b/></font></dxf><dxf><font><strike val="0"/></font></dxf></dxfs>';

const when = (formula: string, format = STRIKES): string =>
  `<cfRule type="expression" dxfId="${format}"><formula>${formula}</formula></cfRule>`;

const over = (range: string, ...rules: string[]): string =>
  `<conditionalFormatting sqref="${range}">${rules.join('')}</conditionalFormatting>`;

const fileWith = (after: string, parts: RawParts = {}): Uint8Array =>
  rawWorkbook(ROWS, { after, styles: FORMATS, ...parts });

const outcomeOf = async (file: Uint8Array): Promise<unknown> => {
  const result = await understood(file);
  return [linesOf(result), result.remarks];
};
const ALL = [['A | @10.0.0.1:22', 'B | @10.0.1.1:22'], []];

describe('a conditional format that can strike rows through', () => {
  const CANCELLED = when('$C2="cancelled"');

  it.each([
    ['A2:F9', 'rows 2, 3', [CANCELLED]],
    ['A:F', 'rows 2, 3', [CANCELLED]],
    ['C2:C9 A3', 'row 3', [CANCELLED]],
    ['B2:B9', 'rows 2, 3', [`<cfRule type="duplicateValues" dxfId="${STRIKES}"/>`]],
    ['3:3', 'row 3', [when('TRUE', COLOURS), when('TRUE', UNSTRIKES), CANCELLED]],
  ])('in %s is refused for %s, with advice', (range, rows, rules) =>
    expect(read(fileWith(over(range, ...rules)))).rejects.toThrow(
      `${rows}: Umpire cannot tell whether the conditional format of ${range} strikes the row through. In a copy, delete`,
    ),
  );

  it('is refused in an extension too', () => {
    const after = `<extLst><ext><x14:conditionalFormattings><x14:conditionalFormatting>
      <x14:cfRule type="expression" priority="1"><xm:f>COUNTIF('CRM data'!$A:$A,$A2)</xm:f><x14:dxf><font><strike/></font></x14:dxf></x14:cfRule>
      <xm:sqref>A2:F9</xm:sqref></x14:conditionalFormatting></x14:conditionalFormattings></ext></extLst>`;
    return expect(read(fileWith(after))).rejects.toThrow(/^rows 2, 3: .*the conditional format of A2:F9/);
  });
});

describe('a conditional format needs no remark', () => {
  it.each([
    ['if it only colours', over('A2:F9', when('Gone', COLOURS), '<cfRule type="colorScale"/>')],
    ['if it switches the line off', over('A2:F9', when('Gone', UNSTRIKES))],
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
