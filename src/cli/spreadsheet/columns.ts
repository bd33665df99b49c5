import { wrongUsage } from '../exit.ts';
import { hasLogin, isData, widthOf } from './data-rows.ts';
import { HEADING_ROWS, namesNode, stacksOf, type Group, type GroupKind, type Stack } from './groups.ts';
import {
  headingKey,
  meaningOf,
  namesOtherThing,
  nodeNumberOf,
  withoutBrackets,
  type Field,
  type Meaning,
} from './headings.ts';
import { hasIpAddress, textsOf, type SheetRow, type SheetTable } from './table.ts';

export interface SheetColumn extends Partial<Meaning> {
  readonly heading: string;
  /** Without the groups above it. */
  readonly ownHeading: string;
  /** The user has said what it means. */
  readonly isChosen?: boolean;
}

/** By the key of their heading, the columns whose meaning the user has given. null ignores one. */
export type Chosen = ReadonlyMap<string, Field | null>;

export interface Headings {
  readonly row: SheetRow;
  /** One without a field is ignored. */
  readonly columns: readonly SheetColumn[];
}

/** How far down the headings are looked for. */
export const TITLE_ROWS = 50;
const SEVERAL: readonly Field[] = ['address', 'hostKey', 'summaryTo'];
const DOTTED = /[\p{L}\d][.:]+[\p{L}\d]/u;

export const columnOption = (field: Field | 'ignore', { heading }: SheetColumn): string =>
  `--column ${field}="${heading.replaceAll('\n', ' ')}"`;

/** What is in brackets can be left out, unless another heading is then meant. */
const isNamedBy = (key: string, heading: string, allKeys: ReadonlySet<string>): boolean =>
  headingKey(allKeys.has(key) ? heading : withoutBrackets(heading)) === key;

const keysOf = (columns: readonly SheetColumn[]): Set<string> =>
  new Set(columns.flatMap(({ heading, ownHeading }) => [headingKey(heading), headingKey(ownHeading)]));

/** A plain "Port" or "User", or one of several "IP", can belong to the column before it. */
const doubtFromNeighbour = (field: Field, heading: string, before: string, isRepeated: boolean): string | undefined => {
  const isPlain = field === 'port' || field === 'user' || (field === 'address' && isRepeated);
  if (!isPlain || /ssh/i.test(heading)) return undefined;
  const isOtherHost = field !== 'user' && ['via', 'arbiter'].includes(meaningOf(before)?.field ?? '');
  return isOtherHost || namesOtherThing(before) ? `may belong to "${before}"` : undefined;
};

const columnsOf = (row: SheetRow, table: SheetTable, chosen: Chosen): SheetColumn[] => {
  const stacks = stacksOf(row, table.rows.slice(0, TITLE_ROWS));
  const holdsAddresses = (at: number): boolean =>
    table.rows.some(({ line, cells }) => line > row.line && DOTTED.test(cells[at]?.text ?? ''));
  const columns = groupedColumns(stacks, holdsAddresses).map((column, at) => ({
    ...column,
    ownHeading: stacks[at]?.heading ?? '',
  }));
  const keys = keysOf(columns);
  const counts = new Map<string, number>();
  for (const { heading } of columns) counts.set(heading, (counts.get(heading) ?? 0) + 1);
  const choiceOf = (text: string): readonly [string, Field | null] | undefined =>
    [...chosen].find(([key]) => isNamedBy(key, text, keys));

  return columns.map(({ heading, ownHeading, meaning, isApart }, at): SheetColumn => {
    const names = { heading, ownHeading };
    const byOwnHeading = choiceOf(ownHeading);
    // To choose "IP" says nothing about the "IP" of a backup server.
    const isElsewhere = isApart && stacks.some((stack, other) => other !== at && stack.heading === ownHeading);
    const choice = choiceOf(heading) ?? (isElsewhere && byOwnHeading?.[1] ? undefined : byOwnHeading);
    if (choice) return { ...names, field: choice[1] ?? undefined, isChosen: true };
    if (!meaning || ([...chosen.values()].includes(meaning.field) && !byOwnHeading)) return names;
    const { field } = meaning;
    // A heading that is merged over several columns.
    if (row.cells[at]?.isContinued && !SEVERAL.includes(field)) return { heading: '', ownHeading: '' };
    if (table.hiddenColumns?.has(at)) return { ...names, field, doubt: 'is hidden' };
    const hasGroup = heading !== ownHeading;
    const before =
      hasGroup || stacks[at - 1]?.groups.some(({ kind }) => kind === 'other') ? '' : stacks[at - 1]?.heading;
    const doubt = meaning.doubt ?? doubtFromNeighbour(field, heading, before ?? '', (counts.get(heading) ?? 0) > 1);
    return { ...names, field, doubt };
  });
};

/** How many different things the columns tell. */
export const fieldsIn = (columns: readonly Partial<Meaning>[]): number =>
  new Set(columns.flatMap(({ field }) => field ?? [])).size;

/** The same, but 0 without an address. */
export const score = (columns: readonly Partial<Meaning>[]): number =>
  columns.some(({ field }) => field === 'address') ? fieldsIn(columns) : 0;

/** "pve1" and "node-2" would be headings too, but are more likely hosts. */
const isAddressHeading = (text: string): boolean =>
  !/^(?!ip)[\w-]+\d$/i.test(text) && (meaningOf(text)?.field === 'address' || /^Proxmox( |$)/.test(text));

/** Whether a row below the headings has more of them, or is already a cluster. */
const hasLowerHeadings = (upper: Headings, { row, columns }: Headings): boolean => {
  const isAddress = (at: number): boolean => columns[at]?.field === 'address' || upper.columns[at]?.field === 'address';
  const hasHostName = row.cells.some(({ text }, at) => isAddress(at) && /\w\.\w{2}/.test(text));
  if (score(columns) === 0 || hasIpAddress(row) || hasHostName) return false;
  const at = upper.columns.findIndex(({ field }) => field === 'customer');
  const customer = row.cells[at]?.text ?? '';
  if (customer !== '') return customer === upper.row.cells[at]?.text || columns[at]?.field === 'customer';
  const belowAddresses = textsOf(row).filter((text, column) => isAddress(column) && text !== '');
  return (belowAddresses.length > 0 ? belowAddresses : textsOf(row)).some(isAddressHeading);
};

/** The first of the rows that fit best, or the last of those that continue it: headings can take several rows. */
export const headingsOf = (table: SheetTable, chosen: Chosen): Headings | undefined => {
  const rows = table.rows.slice(0, TITLE_ROWS);
  const candidates = rows.map((row) => {
    const columns = columnsOf(row, table, chosen);
    return { row, columns, data: isData(row, rows, (at) => columns[at]?.isChosen ?? false) };
  });
  const [best] = candidates.filter(({ data }) => data === 'no').toSorted((a, b) => score(b.columns) - score(a.columns));
  if (!best || score(best.columns) === 0) return undefined;
  const customerAt = best.columns.findIndex(({ field }) => field === 'customer');
  const namesCustomer = ({ cells }: SheetRow): boolean =>
    ![undefined, '', best.row.cells[customerAt]?.text].includes(cells[customerAt]?.text);
  let last = best;
  for (let line = best.row.line + 1; line < best.row.line + HEADING_ROWS; line++) {
    const below = candidates.find(({ row }) => row.line === line);
    if (!below || below.data === 'yes') break;
    if (hasLowerHeadings(best, below)) last = below;
    // Only a row of groups may come between. It names no customer.
    else if (customerAt < 0 || namesCustomer(below.row)) break;
  }
  return last;
};

/** For a list of customers without addresses. A title such as "Customers" is narrower than the row below it. */
export const customerHeadingsOf = (table: SheetTable, chosen: Chosen): Headings | undefined => {
  const rows = table.rows.slice(0, TITLE_ROWS);
  const candidates = rows
    .map((row) => ({ row, columns: columnsOf(row, table, chosen) }))
    .filter(({ row, columns }, at) => {
      const isTitle = widthOf(row) === 1 && widthOf(rows[at + 1] ?? row) > 1;
      return !isTitle && !hasIpAddress(row) && !hasLogin(row) && columns.some(({ field }) => field === 'customer');
    });
  return candidates.toSorted((a, b) => fieldsIn(b.columns) - fieldsIn(a.columns))[0];
};

export const requireChosenColumns = ({ columns }: Headings, chosen: Chosen): void => {
  const keys = keysOf(columns);
  const isNamed = (key: string): boolean =>
    columns.some(({ heading, ownHeading }) => isNamedBy(key, heading, keys) || isNamedBy(key, ownHeading, keys));
  const missing = [...chosen.keys()].find((key) => !isNamed(key));
  if (missing !== undefined)
    throw wrongUsage(
      `--column names "${missing}", but the headings are: ${columns.map(({ heading }) => heading).join(', ')}`,
    );
};

export const requireClearColumns = (columns: readonly SheetColumn[], hasDefaultCustomer: boolean): void => {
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

/** What its groups make of a column. */
interface Grouped {
  /** With the groups, where they tell the columns apart. */
  readonly heading: string;
  readonly meaning: Meaning | undefined;
  /** It is about another machine, or may be. */
  readonly isApart?: boolean;
}

const OF_A_LOGIN: readonly (Field | undefined)[] = ['address', 'user', 'port', 'hostKey', 'credential'];

/** Another machine at any level decides. Otherwise the nearest group does that says anything. */
const decidingGroup = ({ groups }: Stack): Group | undefined =>
  groups.find(({ kind }) => kind === 'other' || kind === 'jumpHost') ??
  groups.findLast(({ kind }) => kind !== 'general');

const pathOf = ({ groups }: Stack): string => groups.map(({ text }) => text).join(' ');

/** @param holdsAddresses whether a column has more than bare names */
const groupedColumns = (stacks: readonly Stack[], holdsAddresses: (at: number) => boolean): Grouped[] => {
  const columns = stacks.map((stack) => ({ stack, meaning: meaningOf(stack.heading), group: decidingGroup(stack) }));
  const addresses = columns.filter(({ meaning }) => meaning?.field === 'address');
  const apartFrom = (...kinds: GroupKind[]): typeof columns =>
    addresses.filter(({ group }) => !group || !kinds.includes(group.kind));
  const areSitesAside = apartFrom('other', 'jumpHost', 'site').length > 0;
  const left = areSitesAside ? apartFrom('other', 'jumpHost', 'site') : apartFrom('other', 'jumpHost');
  // What is above all addresses cannot be about another machine than the nodes.
  const hasChoice = new Set(left.map(({ group }) => `${group?.kind} ${group?.text}`)).size > 1;
  const showsGroups = new Set(addresses.map(({ stack }) => pathOf(stack))).size > 1;
  const hasNodeGroup = addresses.some(({ stack }) => namesNode(pathOf(stack)));
  /** The only "Node 2" or "IP 2" needs no group to be a node, so what is above it is more likely a note. */
  const speaksForItself = ({ heading }: Stack): boolean =>
    !hasNodeGroup &&
    (namesNode(heading) || nodeNumberOf(heading) !== undefined) &&
    addresses.filter(({ stack }) => stack.heading === heading).length === 1;
  const withAddresses = new Set(
    addresses.filter(({ stack }) => !speaksForItself(stack)).map(({ group }) => group?.text),
  );

  return columns.map(({ stack, meaning, group }, at): Grouped => {
    if (!meaning || !OF_A_LOGIN.includes(meaning.field)) return { heading: stack.heading, meaning };
    const heading = `${pathOf(stack)} ${stack.heading}`.trim();
    const isAddress = meaning.field === 'address';
    const ignored = { heading, meaning: undefined, isApart: true };
    const asked = {
      heading,
      meaning: { ...meaning, doubt: `${group?.isAssumed ? 'may be' : 'is'} below "${group?.text}"` },
      isApart: true,
    };
    if (group?.kind === 'jumpHost' && isAddress && left.length > 0) return { ...ignored, meaning: { field: 'via' } };
    if (group?.kind === 'other' || group?.kind === 'jumpHost')
      return (isAddress ? left.length === 0 : group.isAssumed) ? asked : ignored;
    if (group?.kind === 'site' && areSitesAside && isAddress) return ignored;
    if (group?.kind === 'unknown' && hasChoice && withAddresses.has(group.text) && (!isAddress || holdsAddresses(at)))
      return asked;
    // The name of a group need not be above its first column.
    const next = columns[at + 1]?.group;
    if (isAddress && stack.groups.length === 0 && hasNodeGroup && next && next.kind !== 'node' && !namesNode(heading))
      return { ...asked, meaning: { ...meaning, doubt: `may belong to "${next.text}"` } };
    return { heading: showsGroups ? heading : stack.heading, meaning };
  });
};
