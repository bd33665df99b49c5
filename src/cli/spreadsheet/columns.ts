import { wrongUsage } from '../exit.ts';
import {
  headingKey,
  isOnlyOtherThing,
  meaningOf,
  namesOtherThing,
  withoutBrackets,
  type Field,
  type Meaning,
} from './headings.ts';
import { textsOf, type Row, type Table } from './table.ts';

export interface Column extends Partial<Meaning> {
  readonly heading: string;
  /** The user has said what it means. */
  readonly isChosen?: boolean;
}

/** By the key of their heading, the columns whose meaning the user has given. null ignores one. */
export type Chosen = ReadonlyMap<string, Field | null>;

export interface Headings {
  readonly row: Row;
  /** One without a field is ignored. */
  readonly columns: readonly Column[];
}

/** How far down the headings are looked for. */
export const TITLE_ROWS = 50;
const SEVERAL: readonly Field[] = ['address', 'hostKey'];
const OF_A_LOGIN: readonly (Field | undefined)[] = ['address', 'user', 'port'];

export const columnOption = (field: Field | 'ignore', { heading }: Column): string =>
  `--column ${field}="${heading.replaceAll('\n', ' ')}"`;

/** What is in brackets can be left out, unless another heading is then meant. */
const isNamedBy = (key: string, heading: string, allKeys: readonly string[]): boolean =>
  headingKey(allKeys.includes(key) ? heading : withoutBrackets(heading)) === key;

/** A plain "Port" or "User" can belong to the column before it. */
const doubtFromNeighbour = (field: Field, heading: string, before = ''): string | undefined => {
  if ((field !== 'port' && field !== 'user') || /ssh/i.test(heading)) return undefined;
  const isOtherHost = field === 'port' && ['via', 'arbiter'].includes(meaningOf(before)?.field ?? '');
  return isOtherHost || namesOtherThing(before) ? `may belong to "${before}"` : undefined;
};

const columnsOf = (row: Row, table: Table, chosen: Chosen): Column[] => {
  const headings = textsOf(row);
  const keys = headings.map(headingKey);
  const groups = table.rows.slice(0, TITLE_ROWS).find(({ line }) => line === row.line - 1);
  return headings.map((heading, at): Column => {
    const choice = [...chosen].find(([key]) => isNamedBy(key, heading, keys));
    const meaning = meaningOf(heading);
    const group = groups?.cells[at]?.text ?? '';
    if (OF_A_LOGIN.includes(meaning?.field) && isOnlyOtherThing(group)) return { heading: `${group} ${heading}` };
    if (choice) return { heading, field: choice[1] ?? undefined, isChosen: true };
    if (!meaning || [...chosen.values()].includes(meaning.field)) return { heading };
    // A heading that is merged over several columns.
    if (row.cells[at]?.isContinued && !SEVERAL.includes(meaning.field)) return { heading: '' };
    if (table.hiddenColumns?.has(at)) return { heading, field: meaning.field, doubt: 'is hidden' };
    const doubt = meaning.doubt ?? doubtFromNeighbour(meaning.field, heading, headings[at - 1]);
    return { heading, field: meaning.field, doubt };
  });
};

/** How many different things the columns tell; 0 without an address. */
export const score = (columns: readonly Partial<Meaning>[]): number =>
  columns.some(({ field }) => field === 'address') ? new Set(columns.flatMap(({ field }) => field ?? [])).size : 0;

/** The first of the rows that fit best, or the one below it if that fits as well: headings can take two rows. */
export const headingsOf = (table: Table, chosen: Chosen): Headings | undefined => {
  const candidates = table.rows.slice(0, TITLE_ROWS).map((row) => ({ row, columns: columnsOf(row, table, chosen) }));
  const [best] = candidates.toSorted((a, b) => score(b.columns) - score(a.columns));
  if (!best || score(best.columns) === 0) return undefined;
  const below = candidates.find(({ row }) => row.line === best.row.line + 1);
  return below && score(below.columns) >= Math.max(2, score(best.columns)) ? below : best;
};

export const requireChosenColumns = ({ row }: Headings, chosen: Chosen): void => {
  const headings = textsOf(row);
  const keys = headings.map(headingKey);
  const missing = [...chosen.keys()].find((key) => !headings.some((heading) => isNamedBy(key, heading, keys)));
  if (missing !== undefined)
    throw wrongUsage(`--column names "${missing}", but the headings are: ${headings.join(', ')}`);
};

export const requireClearColumns = (columns: readonly Column[], hasDefaultCustomer: boolean): void => {
  const doubts = columns.flatMap((column) =>
    column.field && column.doubt
      ? `"${column.heading}" ${column.doubt}. Is it the ${column.field}? Add ${columnOption(column.field, column)} or ${columnOption('ignore', column)}.`
      : [],
  );
  if (doubts.length > 0) throw wrongUsage(doubts.join('\n'));
  const headings = (field: Field): string[] =>
    columns.filter((one) => one.field === field).map(({ heading }) => `"${heading}"`);
  const twice = columns.find(({ field }) => field && !SEVERAL.includes(field) && headings(field).length > 1)?.field;
  if (twice)
    throw wrongUsage(
      `${headings(twice).join(' and ')} could each be the ${twice}. Choose with --column ${twice}=HEADING.`,
    );
  if (headings('customer').length === 0 && !hasDefaultCustomer)
    throw wrongUsage(
      `No column names the customer. Use --column customer=HEADING or --customer NAME. The headings are: ${columns.map(({ heading }) => heading).join(', ')}`,
    );
};
