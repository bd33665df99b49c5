import { mailAddress } from '../../kernel/mail-text.ts';
import { userName } from '../../kernel/names.ts';
import { flawInName } from '../../kernel/one-line.ts';
import { hasLostLetters } from '../../kernel/saved-text.ts';
import { Stop, wrongUsage } from '../exit.ts';
import { fingerprintsIn } from '../hosts/fingerprints.ts';
import type { HostLogin } from '../hosts/login.ts';
import { referenceIn, type Wanted } from '../onboarding/records.ts';
import { columnOption, type SheetColumn } from './columns.ts';
import type { Field } from './headings.ts';
import { SPREADSHEET_ERROR } from './left-out.ts';
import { nodesIn, requireNoBetterAddress, type ImportedCell } from './nodes.ts';
import type { Sheet } from './read-sheet.ts';
import type { Remark } from './remarks.ts';
import type { Cell, SheetRow } from './table.ts';

/** For what the sheet has no column for. */
export interface Defaults {
  readonly customer?: string;
  readonly arbiter?: string;
  readonly credential?: string;
  readonly via?: string;
  /** Whether a row without an address is a customer to invite, although the list has a column for addresses. */
  readonly invite?: boolean;
  /** The system that the numbers of customers belong to. */
  readonly refSystem: string;
}

/** What people write into a cell that has no value. */
const NOTHING = /^([-–—?]*|n\/?a|null|none|k\.? ?a\.?|tbd|todo|dhcp|unknown|unbekannt|inconnu)$/i;
const NO_JUMP_HOST = /^(dire[ck]t|no|nein|non)$/i;
const NOT_REACHABLE = /^((cg-?)?nat|invite|tunnel|calls? in|(behind|hinter|derri[eè]re) .*)$/i;
const YES_OR_NO = /^(yes|no|ja|nein|oui|non|true|false|wahr|falsch|vrai|faux|[x✓✔✗])$/i;
/** A CSV file, or a pasted value, no longer shows that its 0 came from a formula. But none of these is called that. */
const NAMES: readonly (Field | undefined)[] = ['customer', 'name', 'arbiter', 'credential', 'via', 'user'];
const ZERO = '0, as a formula gives for an empty cell';
const MAX_CELL_LENGTH = 2_000;

const textOf = (cell: Cell, column: SheetColumn, remark: Remark): string => {
  const { text, flaw, isStruck, perhapsStruckBy, isContinued, isZero } = cell;
  const { field, heading } = column;
  if (isContinued) return '';
  if (isZero || (text === '0' && NAMES.includes(field))) {
    if (field === 'customer') throw wrongUsage(`"${heading}" is ${ZERO}. Write the customer.`);
    remark(`"${heading}" is ${ZERO}. It counts as empty.`);
    return '';
  }
  if (perhapsStruckBy)
    throw wrongUsage(
      `Umpire cannot tell whether ${perhapsStruckBy} strikes the row through. In a copy, delete the rows that are struck through, and then remove that format.`,
    );
  if (text.length > MAX_CELL_LENGTH) throw wrongUsage(`"${heading}" has more than 2,000 characters.`);
  if ((field === 'arbiter' || field === 'name') && !column.isChosen && YES_OR_NO.test(text))
    throw wrongUsage(`"${heading}" says "${text}", which is not a name. Add ${columnOption('ignore', column)}.`);
  if (SPREADSHEET_ERROR.test(text))
    throw wrongUsage(`"${heading}" is "${text}", which is an error of the spreadsheet.`);
  if (flaw) throw wrongUsage(`"${text}" in "${heading}" ${flaw}.`);
  if (/^=./.test(text)) throw wrongUsage(`"${text}" is a formula. Write its result.`);
  if (isStruck) throw wrongUsage(`"${text}" is struck through, but not the whole row. Delete what no longer holds.`);
  if (/[\x00-\x09\x0b-\x1f\x7f-\x9f]/.test(text))
    throw wrongUsage('It contains an invisible control character. Type the row again.');
  if (hasLostLetters(text))
    throw wrongUsage(`"${text}" is garbled by a wrong encoding. Correct it, and save the sheet as "CSV UTF-8".`);
  if (field !== 'address' && field !== 'hostKey' && field !== 'summaryTo' && text.includes('\n'))
    throw wrongUsage(`The ${field ?? ''} has more than one line.`);
  return NOTHING.test(text) ? '' : text;
};

const customerOf = (name: string | undefined): string => {
  if (!name) throw wrongUsage('It has no customer. Fill in every row, including those of merged cells.');
  const flaw = flawInName(name);
  if (flaw !== null) throw wrongUsage(`The customer ${flaw}. Type it again.`);
  if (!/[\p{L}\d]/u.test(name)) throw wrongUsage(`"${name}" is not the name of a customer.`);
  return name;
};

const referenceOf = (cell: string, { refSystem }: Defaults): Wanted['reference'] => {
  if (/^\d+([.,]\d+)?e\+\d+$|^\d{1,3}([., '’]\d{3})+([.,]0+)?$/i.test(cell))
    throw wrongUsage(
      `The spreadsheet may have formatted the reference "${cell}" as a number. Format the column as text, or write it as ${refSystem}:${cell}`,
    );
  return referenceIn(cell.includes(':') ? cell : `${refSystem}:${cell.replace(/^(\d+)[.,]0{1,2}$/, '$1')}`);
};

const hostKeysIn = ({ text }: ImportedCell): string[] => {
  const fingerprints = fingerprintsIn(text);
  if (text !== '' && fingerprints.length === 0) throw wrongUsage(`"${text}" is not a SHA256 fingerprint.`);
  return fingerprints;
};

/** Also as a mail program copies them: `Ann Baker <ann@bakery.example>; …`. */
const mailAddressesIn = ({ text, column }: ImportedCell): string[] => {
  const addresses = text.replace(/(?<=^|[,;\n])[^<>@;\n]*<([^<>]*)>/g, '$1').match(/[^\s,;]+/g) ?? [];
  return addresses.map((written) => {
    const address = mailAddress(written.replace(/^mailto:/i, ''));
    if (address.ok) return address.value;
    throw wrongUsage(`"${written}" is not an e-mail address. Correct it, or add ${columnOption('ignore', column)}.`);
  });
};

/** @returns none for a customer whose nodes are to connect through a tunnel */
const nodesOf = (addresses: readonly ImportedCell[], { invite }: Defaults, remark: Remark): HostLogin[] => {
  const isEmpty = ({ text, link }: ImportedCell): boolean =>
    link === undefined && (text === '' || (invite === true && NOT_REACHABLE.test(text)));
  const [first] = addresses;
  if (!first || (invite && addresses.every(isEmpty))) return [];
  if (addresses.every(isEmpty))
    throw wrongUsage('It has no address of a node. If its nodes are to connect through a tunnel, add --invite.');
  try {
    return nodesIn(addresses, remark);
  } catch (thrown) {
    if (!invite || !(thrown instanceof Stop)) throw thrown;
    throw wrongUsage(
      `${thrown.message} If that column is not about nodes, add ${columnOption('ignore', first.column)}.`,
    );
  }
};

export const wantedInRow = ({ line, cells }: SheetRow, sheet: Sheet, defaults: Defaults, remark: Remark): Wanted => {
  const { unit, columns } = sheet;
  // In a workbook, that is only a note beside the table.
  if (unit === 'line' && cells.slice(columns.length).some(({ text }) => text !== ''))
    throw wrongUsage('It has more cells than there are headings. A cell with the separator in it needs quotes.');
  const values = columns.flatMap((column, at) =>
    column.field ? [{ column, text: textOf(cells[at] ?? { text: '' }, column, remark), link: cells[at]?.link }] : [],
  );
  const all = (field: Field): ImportedCell[] => values.filter(({ column }) => column.field === field);
  const one = (field: Field): string | undefined => all(field)[0]?.text || undefined;

  const customer = customerOf(one('customer') ?? defaults.customer);
  const [port] = all('port');
  const sshPort = port?.text ? sshPortIn(port.text, port.column, remark) : 22;
  const withLogin = ({ user = one('user'), ...node }: HostLogin): HostLogin => ({
    ...(user ? { user: sshUserIn(user, remark) } : {}),
    ...node,
    sshPort: node.sshPort === 22 ? sshPort : node.sshPort,
  });
  const nodes = nodesOf(all('address'), defaults, remark);
  requireNoBetterAddress(nodes, cells, columns);
  const reference = one('reference');
  const via = one('via') ?? defaults.via;
  return {
    where: `${unit} ${line}`,
    customer,
    reference: reference === undefined ? undefined : referenceOf(reference, defaults),
    arbiter: one('arbiter') ?? defaults.arbiter,
    credential: one('credential') ?? defaults.credential,
    via: NO_JUMP_HOST.test(via ?? '') ? undefined : via,
    name: one('name'),
    nodes: nodes.map(withLogin),
    hostKeys: all('hostKey').flatMap(hostKeysIn),
    summaryTo: all('summaryTo').flatMap(mailAddressesIn),
  };
};

const PROXMOX_WEB_PORT = 8006;
/** Proxmox's SPICE proxy and backup server, remote desktops, corosync and qnetd, and web interfaces. */
const OTHER_PORTS = [3128, 8007, 3389, 5900, 5403, 5404, 5405, 2224, 8000, 8080, 8443, 9090, 10_000];

/** Below 1024, a number that does not recall 22 is more likely a port of a switch, or of another service. */
const isUsualForSsh = (port: number): boolean =>
  !OTHER_PORTS.includes(port) && (port >= 1024 || String(port).includes('22'));

const sshPortIn = (text: string, column: SheetColumn, remark: Remark): number => {
  const port = Number(/^(\d{1,5})([.,]0{1,2})?$/.exec(text)?.[1]);
  if (!(port >= 1 && port <= 65_535))
    throw wrongUsage(`"${text}" is not a port. If the column is not about SSH, add ${columnOption('ignore', column)}.`);
  if (port === PROXMOX_WEB_PORT) {
    remark("8006 is the port of Proxmox's web interface. SSH uses 22.");
    return 22;
  }
  if (column.isChosen || /ssh/i.test(column.heading) || isUsualForSsh(port)) return port;
  throw wrongUsage(
    `${port} is unusual for SSH. Is "${column.heading}" its port? Add ${columnOption('port', column)} or ${columnOption('ignore', column)}.`,
  );
};

/** Proxmox's web interface writes a user with a realm. Only those of `pam` are users of Linux. */
const sshUserIn = (text: string, remark: Remark): string => {
  if (/@(pve|pbs|ldap|ad|openid|oidc)$|!/i.test(text))
    throw wrongUsage(
      `"${text}" is a login for Proxmox's web interface or API, not for SSH. Write a user such as root.`,
    );
  const user = text.replace(/@pam$/i, '');
  if (!userName(user).ok) throw wrongUsage(`"${text}" is not a user name.`);
  if (user !== text) remark(`"${text}" is the login for Proxmox's web interface. SSH uses "${user}".`);
  return user;
};
