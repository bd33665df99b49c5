import { userName } from '../../kernel/names.ts';
import { flawInName } from '../../kernel/one-line.ts';
import { Stop, wrongUsage } from '../exit.ts';
import { fingerprintsIn } from '../hosts/fingerprints.ts';
import { hostLabel, loginIn, type Login } from '../hosts/login.ts';
import { nameKey, referenceIn } from '../onboarding/records.ts';
import type { Wanted } from '../onboarding/survey.ts';
import type { Field } from './headings.ts';
import type { Row, Sheet } from './read-sheet.ts';

/** For what the sheet has no column for. */
export interface Defaults {
  readonly customer?: string;
  readonly arbiter?: string;
  readonly credential?: string;
  readonly via?: string;
  /** The system that the numbers of customers belong to. */
  readonly refSystem: string;
}

const SEVERAL: readonly Field[] = ['address', 'hostKey'];
/** What people write into a cell that has no value. */
const NOTHING = /^([-–—?]*|n\/?a|null|none|k\.? ?a\.?)$/i;
const NO_JUMP_HOST = /^(dire[ck]t|no|nein|non)$/i;
const FOOTER = /^(total|sum|summe|gesamt|gesamtergebnis|anzahl|stand|count|nombre|exported|exportiert|exporté)\b/i;
const MOST_PROBLEMS = 20;

const nodesIn = (cell: string): Login[] => {
  if (/^[\d.,]+(e\+?\d+)?$/i.test(cell) && cell.split(',').some((part) => !loginIn(part)))
    throw wrongUsage(
      `"${cell}" is not an address. The spreadsheet may have turned it into a number or a date: format the column as text, and type it again.`,
    );
  return cell
    .split(/\s*[,;|\n]\s*|\s+[/&+]\s+|\s+/)
    .filter(Boolean)
    .map((text) => {
      const login = loginIn(text);
      if (!login) throw wrongUsage(`"${text}" is not an address or a host name.`);
      return login;
    });
};

const referenceOf = (cell: string, { refSystem }: Defaults): Wanted['reference'] => {
  if (/^\d+([.,]\d+)?e\+\d+$|^\d{1,3}([., '’]\d{3})+([.,]0+)?$/i.test(cell))
    throw wrongUsage(
      `The spreadsheet may have formatted the reference "${cell}" as a number. Format the column as text, or write it as ${refSystem}:${cell}`,
    );
  return referenceIn(cell.includes(':') ? cell : `${refSystem}:${cell.replace(/^(\d+)[.,]0{1,2}$/, '$1')}`);
};

const wantedIn = ({ line, cells }: Row, { columns }: Sheet, defaults: Defaults): Wanted => {
  const all = (field: Field): string[] =>
    cells.filter((cell, at) => columns[at]?.field === field && !NOTHING.test(cell));
  const one = (field: Field): string | undefined => {
    const [cell] = all(field);
    if (cell?.includes('\n')) throw wrongUsage(`The ${field} has more than one line.`);
    return cell;
  };
  if (cells.slice(columns.length).some(Boolean))
    throw wrongUsage('It has more cells than there are headings. A cell with the separator in it needs quotes.');
  if (cells.some((cell, at) => columns[at]?.field && /[\x00-\x09\x0b-\x1f]/.test(cell)))
    throw wrongUsage('It contains an invisible control character. Type the row again.');
  if (cells.some((cell, at) => columns[at]?.field && /[\ufffd\x7f-\x9f]|Ã[\xa0-\xbfŸœ–„‰]/.test(cell)))
    throw wrongUsage('Its letters are garbled by a wrong encoding. Save the sheet as "CSV UTF-8".');
  const [customer = defaults.customer, user, port, reference] = (
    ['customer', 'user', 'port', 'reference'] as const
  ).map(one);
  if (!customer) throw wrongUsage('It has no customer. Fill in every row, including those of merged cells.');
  const flaw = flawInName(customer);
  if (flaw !== null) throw wrongUsage(`The customer ${flaw}. Type it again.`);
  if (/^#(N\/?[AV]|REF|NAME|NOM|WERT|VALUE|VALEUR|BEZUG)/i.test(customer))
    throw wrongUsage(`The customer is "${customer}", which is an error of the spreadsheet.`);
  if (user !== undefined && !userName(user).ok) throw wrongUsage(`"${user}" is not a user name.`);
  const sshPort = port === undefined ? undefined : Number(/^(\d{1,5})([.,]0{1,2})?$/.exec(port)?.[1]);
  if (sshPort !== undefined && !(sshPort >= 1 && sshPort <= 65_535)) throw wrongUsage(`"${port ?? ''}" is not a port.`);
  const nodes = all('address')
    .flatMap(nodesIn)
    .map((node) => ({
      ...(user ? { user } : {}),
      ...node,
      sshPort: node.sshPort === 22 ? (sshPort ?? 22) : node.sshPort,
    }));
  if (nodes.length === 0) throw wrongUsage('It has no address of a node.');
  const unreadable = all('hostKey').find((cell) => fingerprintsIn(cell).length === 0);
  if (unreadable !== undefined) throw wrongUsage(`"${unreadable}" is not a SHA256 fingerprint.`);
  const via = one('via') ?? defaults.via;
  return {
    where: `line ${line}`,
    customer,
    reference: reference === undefined ? undefined : referenceOf(reference, defaults),
    arbiter: one('arbiter') ?? defaults.arbiter,
    credential: one('credential') ?? defaults.credential,
    via: NO_JUMP_HOST.test(via ?? '') ? undefined : via,
    name: one('name'),
    nodes,
    hostKeys: all('hostKey').flatMap(fingerprintsIn),
  };
};

const demandClearColumns = ({ columns }: Sheet, { customer }: Defaults): void => {
  const headings = (field: Field): string[] =>
    columns.filter((one) => one.field === field).map(({ heading }) => `"${heading}"`);
  const twice = columns.find(({ field }) => field && !SEVERAL.includes(field) && headings(field).length > 1)?.field;
  if (twice)
    throw wrongUsage(
      `${headings(twice).join(' and ')} could each be the ${twice}. Choose with --column ${twice}=HEADING.`,
    );
  if (headings('customer').length === 0 && customer === undefined)
    throw wrongUsage(
      `No column names the customer. Use --column customer=HEADING or --customer NAME. The headings are: ${columns.map(({ heading }) => heading).join(', ')}`,
    );
};

/** Something that two rows say differently. */
const contradictions = (all: readonly Wanted[]): string[] => {
  const said = new Map<string, { value: string; where: string }>();
  return all.flatMap(({ where, customer, reference, via, nodes }) => {
    const ref = reference && `${reference.system}:${reference.id}`;
    const claims = [
      // Each customer has its own jump hosts, and the same private addresses behind them.
      ...(via ? [] : nodes).map((node) => [`${hostLabel(node)} belongs to`, customer]),
      ...(ref
        ? [
            [`${ref} belongs to`, customer],
            [`the reference of "${nameKey(customer)}" is`, ref],
          ]
        : []),
    ];
    return claims.flatMap(([claim = '', value = '']) => {
      const earlier = said.get(claim) ?? { value, where };
      said.set(claim, earlier);
      return nameKey(earlier.value) === nameKey(value)
        ? []
        : [`${where}: ${claim} "${value}" here, but "${earlier.value}" in ${earlier.where}.`];
    });
  });
};

/** One entry for each row. @throws Stop with the problems of all rows, because a file is understood completely or not at all */
export const wantedClusters = (sheet: Sheet, defaults: Defaults): Wanted[] => {
  demandClearColumns(sheet, defaults);
  const isRemark = ({ cells }: Row): boolean => {
    const addresses = cells.filter(
      (cell, at) => sheet.columns[at]?.field === 'address' && !/^\d{0,5}$/.test(cell) && !FOOTER.test(cell),
    );
    return (
      /^(#(\s|$)|```$)/.test(cells[0] ?? '') ||
      (addresses.length === 0 && FOOTER.test(cells.find(Boolean) ?? '') && cells === sheet.rows.at(-1)?.cells)
    );
  };
  const problems: string[] = [];
  const wanted = sheet.rows
    .filter((row) => !isRemark(row))
    .flatMap((row) => {
      try {
        return [wantedIn(row, sheet, defaults)];
      } catch (thrown) {
        if (!(thrown instanceof Stop)) throw thrown;
        problems.push(`line ${row.line}: ${thrown.message}`);
        return [];
      }
    });
  const all = [...problems, ...contradictions(wanted)];
  const more = all.length > MOST_PROBLEMS ? [`… and ${all.length - MOST_PROBLEMS} more.`] : [];
  if (all.length > 0) throw wrongUsage([...all.slice(0, MOST_PROBLEMS), ...more, 'Nothing was imported.'].join('\n'));
  if (wanted.length === 0) throw wrongUsage('The file has headings, but no rows.');
  return wanted;
};
