import { fail, succeed, type Result } from '../../kernel/finding.ts';
import { knownSection, checkOf } from './known-keys.ts';
import { meaningOf } from './line.ts';
import { explain, explainLine, invisibleIn, type Fault } from './slips.ts';
import { joinPath, type CorosyncConf, type Entry, type Item, type Visit } from './tree.ts';

/*
 * Our own limits, as corosync sets none. Thirty-two nodes with eight links each take some ten kilobytes in 400 lines, and no
 * section that corosync knows is deeper than four. Beyond them a node that is hostile could keep the service busy for seconds.
 */
export const MAX_FILE_BYTES = 128 * 1024;
export const MAX_FILE_LINES = 3_000;
export const MAX_DEPTH = 10;

/** A section whose closing brace is still to come; the file itself is the outermost. */
interface OpenSection {
  readonly name: string;
  readonly path: string;
  readonly known: string | null;
  readonly opening: string;
  readonly entries: Entry[];
}

/**
 * Reads corosync.conf as corosync does, and refuses what any release since 3.1.7 would refuse.
 *
 * @param text the file as a byte string (see `bytes.ts`)
 * @returns the tree, or one error finding whose `params.line` is the line at which corosync, too, would have stopped.
 * A finding never quotes the line: `totem.key` may hold the cluster's shared key. Beyond corosync's own errors a file
 * is refused that is too large or too deep, holds a NUL byte (on which fgets and strlen disagree), is not a byte string, or
 * reads differently in different releases.
 */
export const parse = (text: string): Result<CorosyncConf> => {
  const unfit = faultOfFile(text);
  if (unfit)
    return fail(explain(unfit, unfit === 'nul_byte' ? text.slice(0, text.indexOf('\0')).split('\n').length : 1));
  const open: OpenSection[] = [{ name: '', path: '', known: null, opening: '', entries: [] }];
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  if (lines.length > MAX_FILE_LINES) return fail(explain('too_many_lines', MAX_FILE_LINES + 1));
  for (const [index, raw] of lines.entries()) {
    const fault = takeLine(open, raw);
    if (fault) return fail(explainLine(fault, lines, index));
  }
  const [file, ...unclosed] = open;
  return file && unclosed.length === 0
    ? succeed({ entries: file.entries })
    : fail(explain('closing_brace_missing', lines.length));
};

const faultOfFile = (text: string): Fault | null => {
  if (text.length > MAX_FILE_BYTES) return 'file_too_large';
  if (text.includes('\0')) return 'nul_byte';
  return /[^\u0000-\u00ff]/.test(text) ? 'not_a_byte_string' : null;
};

/** Adds one line to the innermost open section. @returns what is wrong with it, or null */
const takeLine = (open: OpenSection[], raw: string): Fault | null => {
  const section = open.at(-1);
  if (!section) return 'closing_brace_unexpected';
  const meaning = meaningOf(raw);
  switch (meaning.kind) {
    case 'wrong':
      return meaning.code;
    case 'remark':
      section.entries.push({ kind: 'remark', raw });
      return null;
    case 'item':
      return takeItem(section, raw, meaning.key, meaning.value);
    case 'opening':
      return openSection(open, section, raw, meaning.name);
    case 'closing':
      return closeSection(open, section, raw);
  }
};

const takeItem = (section: OpenSection, raw: string, key: string, value: string): Fault | null => {
  if (pathIsTooLong(section.path, key)) return 'path_too_long';
  const entry = { kind: 'item', raw, key, value } as const;
  section.entries.push(entry);
  return faultOfItem({ entry, path: joinPath(section.path, key), known: section.known });
};

const openSection = (open: OpenSection[], around: OpenSection, opening: string, name: string): Fault | null => {
  if (pathIsTooLong(around.path, name)) return 'path_too_long';
  // Corosync would stop only at the first key of this section, where nothing is wrong.
  if (invisibleIn(name) !== undefined) return 'key_name_not_allowed';
  // The file itself is the outermost of those that are open.
  if (open.length > MAX_DEPTH) return 'sections_too_deep';
  const path = joinPath(around.path, name);
  open.push({ name, path, known: knownSection(path, around.known), opening, entries: [] });
  return WITHOUT_SUBSECTIONS.includes(around.known ?? '') ? 'subsection_not_allowed_here' : null;
};

const closeSection = (open: OpenSection[], section: OpenSection, closing: string): Fault | null => {
  const around = open.at(-2);
  if (!around) return 'closing_brace_unexpected';
  const { name, opening, entries } = section;
  around.entries.push({ kind: 'section', name, opening, entries, closing });
  open.pop();
  return faultOfEnd(section.path, entries);
};

/*
 * What corosync refuses beyond the shape of the lines: names that its configuration map cannot hold, values of the
 * wrong kind, keys and sections where none are allowed (coroparse.c:main_config_parser_cb, icmap.c).
 */

/** ICMAP_KEYNAME_MAXLEN; parse_section refuses a path that, with a dot it always counts, reaches it. */
const PATH_LIMIT = 255;
/** ICMAP_KEYNAME_MINLEN. */
const MIN_PATH_BYTES = 3;
/** icmap.c:icmap_is_valid_name_char */
const PATH = /^[a-zA-Z0-9._/:-]+$/;

/**
 * Sections that may not contain another section. corosync 3.1.10 refuses one in `uidgid` and in `member`; in
 * the others, releases store it under different keys, and 3.1.7 frees a logger's memory twice.
 */
const WITHOUT_SUBSECTIONS = [
  'uidgid',
  'totem.interface.member',
  'nodelist.node',
  'logging.logger_subsys',
  'logging.logging_daemon',
];

const ONLY_KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ['uidgid', ['uidgid.uid', 'uidgid.gid']],
  ['totem.interface.member', ['totem.interface.member.memberaddr']],
]);

/** Values that become part of a key: `logging.logger_subsys.<subsys>.debug`. */
const NAMING_KEYS = ['logging.logger_subsys.subsys', 'logging.logging_daemon.subsys', 'logging.logging_daemon.name'];

/** True when a name has no room in its section's path. So sections are at most 127 deep. */
const pathIsTooLong = (sectionPath: string, name: string): boolean =>
  sectionPath.length + name.length + 1 >= PATH_LIMIT;

/** @returns why corosync would refuse the item in this position, or null */
const faultOfItem = ({ entry, path, known }: Omit<Visit<Item>, 'line'>): Fault | null => {
  if (path.length < MIN_PATH_BYTES || !PATH.test(path)) return 'key_name_not_allowed';
  const onlyKeys = known === null ? undefined : ONLY_KEYS.get(known);
  if (onlyKeys && !onlyKeys.includes(path)) return 'key_not_allowed_here';
  if (NAMING_KEYS.includes(path) && entry.value !== '' && !PATH.test(entry.value)) return 'value_not_allowed';
  const check = checkOf(path, entry.key, known);
  return check && !check(entry.value) ? 'value_not_allowed' : null;
};

/** The key that a section requires, and the fault if it is missing. */
const REQUIRED_KEYS: ReadonlyMap<string, readonly [key: string, fault: Fault]> = new Map([
  ['logging.logger_subsys', ['subsys', 'logger_subsys_missing']],
  ['logging.logging_daemon', ['name', 'logging_daemon_name_missing']],
]);

/** @returns why corosync would refuse a section that ends with only these entries, or null */
const faultOfEnd = (path: string, entries: readonly Entry[]): Fault | null => {
  const [key, fault] = REQUIRED_KEYS.get(path) ?? [];
  return fault && !entries.some((entry) => entry.kind === 'item' && entry.key === key) ? fault : null;
};
