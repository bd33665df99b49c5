import { wrongUsage } from '../exit.ts';
import { loginIn, partsIn, type HostLogin } from '../hosts/login.ts';
import { columnOption, type SheetColumn } from './columns.ts';
import { asksForAddress, isNeverANode, namesOtherThing, nodeNumberOf } from './headings.ts';
import type { Remark } from './remarks.ts';
import { hasIpAddress, type Cell } from './table.ts';

/** How well a text says where a node is. Where two speak of the same node, the lower one is only a label. */
const RANK = { nothing: 0, bareName: 1, fullName: 2, address: 3 } as const;

const NUMBER = /^[\d.,]+(e\+?\d+)?$/i;
/** Also a mistyped one, which must be refused and not passed over. */
const IP_ADDRESS = /(?<![\w.-])\d+([.,]\d+){2}|^[\d., ]{7,}$|^[\d.,]+e\+?\d+$|::|(:[\da-f]{1,4}){7}/i;
const SSH_LOGIN = /^ssh:|\S@\S|^[^\s:]+:(?!8006)\d+$/i;
/** "192.0.2.x" or "192.0.2.11-20". DNS would allow such a name, but nobody has one. */
const ALMOST_IP_ADDRESS = /^(\d+\.){3}(?!\d+$)([^.]*|[\d.-]*)$/;
/** "pve1, pve2" is a list of nodes, but "not known yet" is a remark. */
const NUMBERED_NAME = /^[a-z][a-z\d-]*\d$/i;
const RANGE = /(?<![\w.-])((?:\d+\.){3})(\d+) ?[-–] ?(?:\1|\.)?(\d+)(?![\w.-])/g;

/** Every site may have a host of that name. */
const LOCAL_NAME = /^[^.:]+(\.(local|localdomain|lan|home|home\.arpa|internal|intern))?$/i;
const DOMAIN_HEADING = /dom(ai|ä|ae|a)n|suffix/i;

const rankOf = (text: string): number => {
  if (IP_ADDRESS.test(text) || SSH_LOGIN.test(text)) return RANK.address;
  if (/[\p{L}\d]\.\p{L}/u.test(text)) return RANK.fullName;
  return text === '' ? RANK.nothing : RANK.bareName;
};

const highestRank = (texts: readonly string[]): number => Math.max(RANK.nothing, ...texts.map(rankOf));

/** "192.0.2.11/24" is a host in its network, but "192.0.2.0/24" is the network itself. */
const isNetwork = (text: string): boolean => {
  const [, address, bits] = /^((?:\d+\.){3}\d+)\/(\d+)$/.exec(text) ?? [];
  if (address === undefined) return /::\/\d\d$/.test(text);
  const number = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  return Number(bits) < 31 && number % 2 ** (32 - Number(bits)) === 0;
};

const loginOf = (text: string): HostLogin => {
  if (isNetwork(text)) throw wrongUsage(`"${text}" is a network. Write the address of one node.`);
  const login = loginIn(text);
  if (!login || ALMOST_IP_ADDRESS.test(login.address)) throw wrongUsage(`"${text}" is not an address or a host name.`);
  return login;
};

/** "pve1 (192.0.2.11)", "pve1: 192.0.2.11" or "192.0.2.11 192.0.2.12". Brackets that are left belong to an IPv6 address. */
const wordsIn = (entry: string): string[] =>
  entry
    .split(/[\s()=]+|(?<![:\d]{2}|:):\s|\[(?![^\]]*:)|(?<!:[^[]*)\]|(?<=^[\w.-]+)\/(?=\d+\.|[a-z])/i)
    .filter((word) => /[^-–>:]/.test(word));

/** Only of two addresses. A longer range may be all that is reserved for the cluster, with its switches and iLOs. */
const withoutRanges = (cell: string, remark: Remark): string =>
  cell.replace(RANGE, (range, network: string, first: string, last: string) => {
    if (Number(last) !== Number(first) + 1)
      throw wrongUsage(`"${range}" is a range, which may have more than the nodes. Write the address of one node.`);
    remark('a range such as 192.0.2.11-12 stands for two nodes.');
    return `${network}${first}, ${network}${last}`;
  });

const nodesInCell = (cell: string, remark: Remark): HostLogin[] => {
  if (NUMBER.test(cell) && cell.split(',').some((part) => !loginIn(part)))
    throw wrongUsage(
      `"${cell}" is not an address. The spreadsheet may have turned it into a number or a date: format the column as text, and type it again.`,
    );
  const entries = withoutRanges(cell, remark)
    .split(/[,;|\n]|\s[/&+]\s/)
    .map(wordsIn);
  const hasMoreThanNames = highestRank(entries.flat()) > RANK.bareName;
  const nodes = entries.flatMap((words) => {
    const needed = Math.max(highestRank(words), hasMoreThanNames ? RANK.fullName : RANK.bareName);
    const labels = words.filter((word) => rankOf(word) < needed);
    const other = labels.find(namesOtherThing);
    if (other)
      throw wrongUsage(`"${cell}" says "${other}", so it may not be a node. Leave only the nodes in the cell.`);
    if (labels.length > 0) remark('a name beside an address is only a label.');
    return words.filter((word) => !labels.includes(word)).map(loginOf);
  });
  if (!hasMoreThanNames && nodes.length > 1 && !nodes.every(({ address }) => NUMBERED_NAME.test(address)))
    throw wrongUsage(`"${cell}" has several words, and none is an address. Write the address of one node.`);
  return nodes;
};

/** Cells that are about the same node: "Hostname" and "IP", but not "Node 1" and "Node 2", or "IP" and a second "IP". */
const byNode = (cells: readonly ImportedCell[]): ImportedCell[][] => {
  const nodes = new Map<string, ImportedCell[]>();
  const seen = new Map<string, number>();
  for (const cell of cells) {
    const { heading, isChosen } = cell.column;
    const repetition = (seen.get(heading) ?? 0) + 1;
    seen.set(heading, repetition);
    const node = isChosen ? `${heading} ${repetition}` : (nodeNumberOf(heading) ?? String(repetition));
    nodes.getOrInsert(node, []).push(cell);
  }
  return [...nodes.values()];
};

const hostOf = ({ text }: ImportedCell): string => partsIn(text).address.toLowerCase();

/** Whether the second says nothing against the first. */
const agrees = (best: ImportedCell, other: ImportedCell): boolean => {
  const rank = rankOf(other.text);
  if (rank === RANK.nothing || hostOf(other) === hostOf(best)) return true;
  if (rank === rankOf(best.text)) return false;
  // Beside "pve1", "www.example.com" is more likely the customer's web site than the node.
  return rankOf(best.text) === RANK.address || hostOf(best).startsWith(`${hostOf(other)}.`);
};

const bestOf = (cells: readonly ImportedCell[]): ImportedCell[] => {
  const [best, ...others] = cells.toSorted(
    (a, b) => rankOf(b.text) - rankOf(a.text) || Number(SSH_LOGIN.test(b.text)) - Number(SSH_LOGIN.test(a.text)),
  );
  if (!best?.text) return [];
  const rival = others.find((other) => !agrees(best, other));
  if (rival)
    throw wrongUsage(
      `"${best.text}" and "${rival.text}" could each be the node. Choose with ${columnOption('address', best.column)} or ${columnOption('address', rival.column)}.`,
    );
  return [best];
};

/** The nodes that a row names, each once. */
export const nodesIn = (shown: readonly ImportedCell[], remark: Remark): HostLogin[] => {
  const showsAddress = highestRank(shown.map(({ text }) => text)) > RANK.bareName;
  const cells = showsAddress ? shown : shown.map((cell) => followingLink(cell, remark));
  const rank = highestRank(cells.map(({ text }) => text));
  const groups = byNode(cells);
  const used = groups.flatMap(bestOf).filter(({ text }) => rank === RANK.bareName || rankOf(text) > RANK.bareName);
  const [first] = used;
  if (!first) throw wrongUsage('It has no address of a node.');
  const missing = groups.find((group) => group.includes(first))?.find(({ text }) => text === '');
  if (rank === RANK.bareName && missing)
    throw wrongUsage(
      `It has only the name "${first.text}", and nothing in "${missing.column.heading}". Fill that in, or use the names with ${columnOption('address', first.column)}.`,
    );
  const word = used.find(
    ({ text, column }) => /^[\p{L}-]+$/u.test(text) && !column.isChosen && asksForAddress(column.heading),
  );
  if (word)
    throw wrongUsage(
      `"${word.text}" is only a word. Write the address, or use the names with ${columnOption('address', word.column)}.`,
    );
  for (const { column, text } of cells.filter((cell) => !used.includes(cell)))
    if (text !== '') remark(`"${column.heading}" is only a label, because another column has the address.`);
  const nodes = used.flatMap(({ text }) => nodesInCell(text, remark));
  if (nodes.length === 0) throw wrongUsage('It has no address of a node.');
  return [...new Map(nodes.map((node) => [`${node.address} ${node.sshPort}`, node])).values()];
};

/**
 * A name such as "pve1" may lead to any host of that name, also to the provider's own. So it counts only if nothing else in its row can say
 * where the node is. Which column does is for the user to say, because other machines have an address too.
 */
export const requireNoBetterAddress = (
  nodes: readonly HostLogin[],
  cells: readonly Cell[],
  columns: readonly SheetColumn[],
): void => {
  const name = nodes.find(({ address }) => LOCAL_NAME.test(address))?.address;
  const used = columns.filter(({ field }) => field === 'address');
  if (name === undefined || used.every(({ isChosen }) => isChosen)) return;
  const saysMore = (cell: Cell | undefined): boolean =>
    cell !== undefined &&
    (hasIpAddress({ cells: [cell] }) || cell.text.toLowerCase().startsWith(`${name.toLowerCase()}.`));
  const others = columns
    .map((column, at) => ({ column, cell: cells[at] }))
    .filter(({ column: { field, isChosen, heading } }) => !field && !isChosen && !isNeverANode(heading));
  const ignored = others.filter(({ cell }) => saysMore(cell)).map(({ column }) => column);
  const asNames = used.map((column) => columnOption('address', column)).join(' ');
  const domain = others.find(
    ({ column, cell }) => DOMAIN_HEADING.test(column.heading) && /^[\w-]+(\.[\w-]+)+$/.test(cell?.text ?? ''),
  )?.cell?.text;
  // The domain may be that of the customer's mail, so it is not simply appended.
  if (ignored.length === 0 && domain && !name.includes('.'))
    throw wrongUsage(
      `"${name}" is only a name, and another column has a domain. Write "${name}.${domain}" or the address, or use the names with ${asNames}.`,
    );
  if (ignored.length === 0) return;
  const choices = ignored.map((column) => (column.heading ? columnOption('address', column) : 'a heading above it'));
  throw wrongUsage(
    `"${name}" is only a name, and another column has an address. Choose that with ${choices.join(' or ')}, or use the names with ${asNames}.`,
  );
};

/** The cell of a column that is imported. Its text is empty if it has no value. */
export interface ImportedCell {
  readonly column: SheetColumn;
  readonly text: string;
  readonly link?: string;
}

/** What is left of a link in a CSV file, or of one that was pasted as text. */
const CAPTION =
  /^(open|link|login|connect|click|here|web|gui|ui|webui|webgui|ssh|url|öffnen|verbinden|hier|ouvrir|lien|ici)$/i;
/** By SSH, to the web interface of Proxmox VE, or to an IP address and nothing below it. */
const TO_A_NODE = /^ssh:\/\/[^/]+|^https?:\/\/(?:[^/]+:8006(?=[/?#]|$)|(?:[\d.]+|\[[\da-f:]+\])(?=\/?$))/i;

/** For a row that shows no address: a cell that shows "Open" may lead to one. */
const followingLink = (cell: ImportedCell, remark: Remark): ImportedCell => {
  const { text, link, column } = cell;
  if (text === '' || (link === undefined && !CAPTION.test(text))) return cell;
  if (link === '')
    throw wrongUsage(
      `"${text}" in "${column.heading}" is a link that a formula makes. Write the node's address instead.`,
    );
  const name = text.toLowerCase();
  const hasItsName = partsIn(link ?? '')
    .address.toLowerCase()
    .startsWith(`${name}.`);
  const target = TO_A_NODE.exec(link ?? '')?.[0] ?? (hasItsName ? link : undefined);
  if (target && loginIn(target)) {
    remark(`the address in "${column.heading}" is where its link leads.`);
    return { column, text: target };
  }
  // Such as "pve1", with a link to its page in a wiki.
  const wordsOfLink = link?.toLowerCase().split(/[^\p{L}\d-]+/u);
  if (!CAPTION.test(text) && wordsOfLink?.includes(name)) return cell;
  throw wrongUsage(`"${text}" in "${column.heading}" is the text of a link. Write the node's address instead.`);
};
