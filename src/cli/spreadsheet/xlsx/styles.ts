import { isDateFormat } from 'hucre';
import { childOf, childrenOf, elementsIn, numberIn, type Element } from './xml.ts';

export interface CellStyle {
  readonly isStruck: boolean;
  readonly isDate: boolean;
  /** Unless it is one of the built-in formats. */
  readonly format?: string;
}

export interface Styles {
  readonly ofCells: readonly CellStyle[];
  /** For each format that a rule can add, whether it strikes through. */
  readonly added: readonly boolean[];
  /** The names of the table styles that strike some of the data through. */
  readonly strikingTables: ReadonlySet<string>;
}

/** Excel allows no more. */
const MAX_FORMAT_LENGTH = 255;

export const strikeOf = (font: Element | undefined): boolean => {
  const strike = childOf(font, 'strike');
  return strike !== undefined && !['0', 'false'].includes(strike.attributes.get('val') ?? '');
};

export const stylesIn = (xml: string): Styles => {
  const formats = new Map<number, string>();
  const fonts: boolean[] = [];
  const cells: { font: number; format: number }[] = [];
  const added: boolean[] = [];
  const tables: Element[] = [];
  const wanted = ['numFmts/numFmt', 'fonts/font', 'cellXfs/xf', 'styleSheet/dxfs', 'tableStyles/tableStyle'];
  for (const element of elementsIn(xml, ...wanted)) {
    const { name, attributes, children } = element;
    if (name === 'numFmt') formats.set(numberIn(element, 'numFmtId'), attributes.get('formatCode') ?? '');
    else if (name === 'font') fonts.push(strikeOf(element));
    else if (name === 'xf')
      cells.push({ font: numberIn(element, 'fontId', 0), format: numberIn(element, 'numFmtId', 0) });
    else if (name === 'dxfs') for (const format of children) added.push(strikeOf(childOf(format, 'font')));
    else tables.push(element);
  }
  const strikesData = (part: Element): boolean =>
    added[numberIn(part, 'dxfId')] === true && !/header|total/i.test(part.attributes.get('type') ?? '');
  return {
    ofCells: cells.map(({ font, format: id }) => {
      const format = formats.get(id)?.slice(0, MAX_FORMAT_LENGTH);
      // The library joins what is left and right of a quoted text, and then misses the hours in h"h"mm.
      const isDate = isDateFormat(format?.replace(/"[^"]*"/g, ' ') ?? String(id));
      return { isStruck: fonts[font] ?? false, isDate, format };
    }),
    added,
    strikingTables: new Set(
      tables
        .filter((table) => childrenOf(table, 'tableStyleElement').some(strikesData))
        .map(({ attributes }) => attributes.get('name') ?? ''),
    ),
  };
};

export interface RichText {
  readonly text: string;
  /** For each part that is not blank, whether it is struck through. undefined means the font of its cell. */
  readonly strikes?: readonly (boolean | undefined)[];
}

/** Excel writes control characters as _x000D_. */
export const plainText = (element: Element | undefined): string =>
  (element?.text ?? '')
    .replace(/\r\n?/g, '\n')
    .replace(/_x([\dA-Fa-f]{4})_/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/\r\n?/g, '\n');

/** Plain and formatted parts count in their order. How to pronounce them (rPh) is not part of the text. */
export const richTextOf = ({ children }: Element): RichText => {
  const runs = children
    .filter(({ name }) => name === 't' || name === 'r')
    .map((run) => {
      const font = childOf(run, 'rPr');
      return { text: plainText(childOf(run, 't') ?? (run.name === 't' ? run : undefined)), font };
    });
  const text = runs.map((run) => run.text).join('');
  if (runs.every(({ font }) => !font)) return { text };
  const visible = runs.filter((run) => run.text.trim() !== '');
  return { text, strikes: [...new Set(visible.map(({ font }) => font && strikeOf(font)))] };
};
