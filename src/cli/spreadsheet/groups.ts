import { headingKey, meaningOf, namesOtherThing, withoutBrackets, wordsOf, type Field } from './headings.ts';
import { hasIpAddress, textsOf, type SheetRow } from './table.ts';

/**
 * What a heading above other headings says about the addresses below it.
 * - `general` says nothing: "Network", "Server 1".
 * - `site` has postal addresses, unless the list has no others: "Customer", "Location".
 */
export type GroupKind = 'node' | 'general' | 'site' | 'jumpHost' | 'other' | 'unknown';

const anyOf = (...words: readonly string[]): RegExp => new RegExp(`^(?:${words.join('|')})\\d*$`);

const NODE = anyOf(
  'proxmox(?:ve)?(?:host|server|cluster|knoten)?s?|pve|hypervisors?|hyperviseurs?|(?:cluster)?(?:nodes?|knoten)',
  'noeuds?|nodos?|nodi|virtuali[sz]ation|virtualisierung',
);
const FILLER = anyOf(
  '[a-h]?|ve|ha|of|the|and|de|du|des|und|et|clusters?|grappe|hardware|details|daten',
  'first|second|third|primary|secondary|erster|zweiter|dritter|primar|sekundar|premier|deuxieme|primaire|secondaire',
  'ip|ipv[46]|address(?:es)?|adressen?|adresses|hostnames?|fqdn',
);
const MACHINE = anyOf('hosts?|hotes?|servers?|serveurs?|servidor(?:es)?|systeme?s?');
/** Together with a machine, these name another one: "Management Server". */
const TOPIC = anyOf(
  'network|netzwerk|netz|reseau|lan|management|mgmt|verwaltung|gestion|ssh|login|access|zugang|zugangsdaten|zugriff|acces',
  'connection|verbindung|connexion|general|allgemein|data|info|infos|information|technical|technik|technique',
  'infrastructure|infrastruktur|required|optional|pflicht|pflichtfeld|obligatoire|facultatif',
);
const SITE = anyOf('sites?|locations?|standorte?|anschrift|emplacement|stammdaten');
/** Besides those that `namesOtherThing` knows. */
const OTHER = anyOf(
  'qdevice|qnetd|quorum|witness|arbiter|arbitre|temoin|zeuge|schiedsrichter',
  'backups|(?:daten)?sicherung|sauvegardes?|speicher|stockage|controller|controleur|dom(?:ai|a|ae)n(?:en)?controller|monitoring',
);
/** More words make a note, in which "backup" or "old" can be about anything. */
const MAX_WORDS = 3;
const OF_A_MACHINE = /(?<=..)(?:server|host|system)$/;

const isOther = (word: string): boolean =>
  [word, word.replace(OF_A_MACHINE, '')].some((one) => namesOtherThing(one) || OTHER.test(one));

export const namesNode = (text: string): boolean => wordsOf(text).some((word) => NODE.test(word));

const kindOf = (group: string): GroupKind => {
  const words = wordsOf(group);
  const field = meaningOf(group)?.field;
  if (field === 'via') return 'jumpHost';
  const telling = words.filter((word) => !NODE.test(word) && !FILLER.test(word));
  if (telling.every((word) => MACHINE.test(word)) || telling.every((word) => TOPIC.test(word)))
    return namesNode(group) ? 'node' : 'general';
  if (wordsOf(withoutBrackets(group)).filter((word) => /\D/.test(word)).length > MAX_WORDS) return 'unknown';
  if (field === 'arbiter' || words.some(isOther)) return 'other';
  return field === 'customer' || telling.every((word) => SITE.test(word)) ? 'site' : 'unknown';
};

/** A heading above other headings, such as "Backup Server" above "Hostname" and "IP". */
export interface Group {
  readonly text: string;
  readonly kind: GroupKind;
  /** It is the last of its row and not merged, so it may end before this column. */
  readonly isAssumed?: boolean;
}

/** A column's heading, with all that is above it. */
export interface Stack {
  readonly heading: string;
  /** From the top down. */
  readonly groups: readonly Group[];
}

/** How many rows the headings can take. */
export const HEADING_ROWS = 4;
/** Such as the date or the version of the list, beside its title. */
const CAPTION = /^\P{L}*$|@|\d[./-]\d+[./-]\d|^(stand|as of|updated|version|page|seite|date|datum)\b[ :]+\S|^[^]{60}/iu;
const OF_THE_CLUSTER: readonly (Field | undefined)[] = ['customer', 'reference', 'name'];

const isRepeated = (heading: string, headings: readonly string[]): boolean =>
  headings.indexOf(heading) !== headings.lastIndexOf(heading);

/** An empty row sets a title apart, unless the headings need groups to tell their addresses apart. */
const rowsAbove = (row: SheetRow, rows: readonly SheetRow[]): SheetRow[] => {
  const addresses = textsOf(row).filter((text) => meaningOf(text)?.field === 'address');
  const needsGroups = new Set(addresses).size < addresses.length;
  const above: SheetRow[] = [];
  for (let line = row.line - 1; line > row.line - HEADING_ROWS; line--) {
    const upper = rows.find((one) => one.line === line);
    if (upper ? hasIpAddress(upper) : !needsGroups || above.length > 0) break;
    if (upper) above.unshift(upper);
  }
  return above;
};

/** A single text at the beginning of its row, unless it is clearly about the address below it. */
const isTitle = ({ cells }: SheetRow, headings: readonly string[]): boolean => {
  const at = cells.findIndex(({ text }) => text !== '');
  // "Contact:", and then a name.
  if (cells[0]?.text.endsWith(':') && cells.slice(2).every(({ text }) => text === '')) return true;
  const others = cells.slice(at + 1).filter(({ text }) => text !== '');
  if (at > headings.findIndex(Boolean) || others.some(({ text, isContinued }) => !isContinued && !CAPTION.test(text)))
    return false;
  const width = cells.findLastIndex(({ isContinued }) => isContinued) + 1;
  const isAboveAll = headings.slice(0, width).some((heading) => meaningOf(heading)?.field === 'customer');
  const isGroup = width > 0 ? !isAboveAll && width < headings.length : kindOf(cells[at]?.text ?? '') === 'other';
  return !(isGroup && meaningOf(headings[at] ?? '')?.field === 'address');
};

const isOfNodes = (kind: GroupKind): boolean => kind === 'node' || kind === 'general';

const standsAlone = (heading: string, { kind }: Group, headings: readonly string[]): boolean =>
  heading === '' ||
  OF_THE_CLUSTER.includes(meaningOf(heading)?.field) ||
  (!isOfNodes(kind) && /ssh/i.test(heading)) ||
  (!isOfNodes(kind) && namesNode(heading) && !isRepeated(heading, headings));

/**
 * A merged group has its own columns. Any other, as in a CSV file, goes on until something else begins.
 * @param starts where a group of a higher row begins. Those of this row are added
 */
const groupsIn = ({ cells }: SheetRow, headings: readonly string[], starts: Set<number>): (Group | undefined)[] => {
  /** A second "IP" may have no group, or belong to the next one, whose name need not be above its first column. */
  const mayBeOfAnother = (group: Group, at: number): boolean => {
    const next = cells.findIndex(({ text }, column) => column > at && text !== '');
    const isNextApart = next > 0 && !isOfNodes(kindOf(cells[next]?.text ?? ''));
    return !isOfNodes(group.kind) || (isNextApart && !headings.includes(headings[at] ?? '', next));
  };
  const lastText = cells.findLastIndex(({ text }) => text !== '');
  let open: { group: Group; seen: Set<string> } | undefined;
  return headings.map((heading, at) => {
    const { text = '', isContinued } = cells[at] ?? {};
    const key = headingKey(heading);
    if (text !== '') {
      if (!isContinued) starts.add(at);
      const group = CAPTION.test(text) ? undefined : { text, kind: kindOf(text) };
      const goesOn =
        group && !isContinued && heading !== '' && heading !== text && meaningOf(heading)?.field !== 'customer';
      open = goesOn ? { group, seen: new Set([key]) } : undefined;
      return group;
    }
    if (starts.has(at) || (open && standsAlone(heading, open.group, headings))) open = undefined;
    if (open?.seen.has(key) && meaningOf(heading) && mayBeOfAnother(open.group, at))
      open.group = { ...open.group, kind: 'unknown' };
    open?.seen.add(key);
    return open && { ...open.group, isAssumed: at > lastText };
  });
};

const stackOf = (heading: string, above: readonly Group[]): Stack => {
  const groups = above.filter(({ text }, level) => text !== heading && text !== above[level + 1]?.text);
  const [nearest, higher] = [groups.at(-1), groups.slice(0, -1)];
  if (!nearest || meaningOf(heading)) return { heading, groups };
  // "Customer" above an empty cell, or above "Name".
  const joined = `${nearest.text} ${heading}`.trim();
  if (heading === '' || (meaningOf(joined) && nearest.kind !== 'other' && withoutBrackets(heading) === heading))
    return { heading: joined, groups: higher };
  // "IP" above "Proxmox" and "Backup".
  const kind = kindOf(heading);
  const isReversed = kind === 'node' && nearest.kind === 'general' && meaningOf(nearest.text)?.field === 'address';
  return isReversed ? { heading: nearest.text, groups: [...higher, { text: heading, kind }] } : { heading, groups };
};

/** @param rows the first ones of the table */
export const stacksOf = (row: SheetRow, rows: readonly SheetRow[]): Stack[] => {
  const texts = textsOf(row);
  const above = hasIpAddress(row) ? [] : rowsAbove(row, rows).filter((upper) => !isTitle(upper, texts));
  const width = Math.max(texts.length, ...above.map(({ cells }) => cells.length));
  const headings = Array.from({ length: width }, (_, at) => texts[at] ?? '');
  const starts = new Set<number>();
  const levels = above.map((upper) => groupsIn(upper, headings, starts));
  const groupsAt = (at: number): Group[] => levels.flatMap((groups) => groups[at] ?? []);
  return headings.map((heading, at) => stackOf(heading, groupsAt(at)));
};
