import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { writeXlsx, type WriteSheet } from 'hucre';

export const SHEET = 'xl/worksheets/sheet1.xml';

/** So that the same content gives the same bytes. */
export const SAVED_AT = '2026-01-01T12:00';

export const workbook = (...sheets: Partial<WriteSheet>[]): Promise<Uint8Array> =>
  writeXlsx({ sheets: sheets.map((sheet, at) => ({ name: `Sheet ${at + 1}`, ...sheet })) });

export const edited = (file: Uint8Array, part: string, edit: (xml: string) => string): Uint8Array => {
  const parts = unzipSync(file);
  return zipSync({ ...parts, [part]: strToU8(edit(strFromU8(parts[part] ?? new Uint8Array()))) }, { level: 1 });
};

/** @param rows in XML, for the end of the first worksheet */
export const withRows = (rows: string, file: Uint8Array): Uint8Array =>
  edited(file, SHEET, (xml) => xml.replace('</sheetData>', `${rows}</sheetData>`));

/** A cell as a plain text, or as its attributes and content in XML. */
export type RawCell = string | readonly [attributes: string, content: string];

export interface RawParts {
  /** In the worksheet, after its rows. */
  readonly after?: string;
  readonly texts?: string;
  /** In the styles, after the cell formats. Of those, 1 is struck through and 2 is a date. */
  readonly styles?: string;
  readonly inWorkbook?: string;
  /** Of the worksheet, each as its type and target. Their ids are r0, r1 and so on. */
  readonly relations?: readonly (readonly [string, string])[];
  readonly more?: Readonly<Record<string, string>>;
  /** The rows of a second worksheet, "CRM data". */
  readonly other?: readonly (readonly RawCell[])[];
}

const relationships = (all: NonNullable<RawParts['relations']>): string =>
  `<Relationships>${all.map(([type, target], at) => `<Relationship Id="r${at}" Type="relationships/${type}" Target="${target}"/>`).join('')}</Relationships>`;

export const worksheetXml = (rows: readonly (readonly RawCell[])[], after = ''): string => {
  const cellXml = (cell: RawCell, place: string): string => {
    const [attributes, content] = typeof cell === 'string' ? ['t="inlineStr"', `<is><t>${cell}</t></is>`] : cell;
    return cell === '' ? '' : `<c r="${place}" ${attributes}>${content}</c>`;
  };
  const data = rows.map(
    (cells, row) =>
      `<row r="${row + 1}">${cells.map((cell, at) => cellXml(cell, `${String.fromCharCode(65 + at)}${row + 1}`)).join('')}</row>`,
  );
  return `<worksheet><sheetData>${data.join('')}</sheetData>${after}</worksheet>`;
};

/** For what the writer cannot produce. */
export const rawWorkbook = (rows: readonly (readonly RawCell[])[], parts: RawParts = {}): Uint8Array => {
  const { after, texts = '', styles = '', inWorkbook = '', relations = [], more, other } = parts;
  const files = {
    '[Content_Types].xml': '<Types/>',
    '_rels/.rels': relationships([['officeDocument', 'xl/workbook.xml']]),
    'xl/workbook.xml': `<workbook><sheets><sheet name="List" r:id="r0"/>${other ? '<sheet name="CRM data" r:id="r1"/>' : ''}</sheets>${inWorkbook}</workbook>`,
    'xl/_rels/workbook.xml.rels': relationships([
      ['worksheet', 'worksheets/sheet1.xml'],
      ['worksheet', '/xl/worksheets/sheet2.xml'],
      ['sharedStrings', 'sharedStrings.xml'],
      ['styles', 'styles.xml'],
    ]),
    'xl/sharedStrings.xml': `<sst>${texts}</sst>`,
    'xl/styles.xml': `<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf/><xf fontId="1"/><xf numFmtId="14"/></cellXfs>${styles}</styleSheet>`,
    [SHEET]: worksheetXml(rows, after),
    'xl/worksheets/sheet2.xml': worksheetXml(other ?? []),
    'xl/worksheets/_rels/sheet1.xml.rels': relationships(relations),
    ...more,
  };
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, xml]) => [name, strToU8(xml)])), {
    level: 1,
    mtime: SAVED_AT,
  });
};
