import { checkOf } from './known-keys.ts';
import type { Fault } from './parse-faults.ts';
import type { Entry, Item, Visit } from './tree.ts';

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
export const pathIsTooLong = (sectionPath: string, name: string): boolean =>
  sectionPath.length + name.length + 1 >= PATH_LIMIT;

/** @param around the nearest known section around a section @returns why corosync would refuse one there, or null */
export const faultOfSection = (around: string | null): Fault | null =>
  around !== null && WITHOUT_SUBSECTIONS.includes(around) ? 'subsection_not_allowed_here' : null;

/** @returns why corosync would refuse the item in this position, or null */
export const faultOfItem = ({ entry, path, known }: Omit<Visit<Item>, 'line'>): Fault | null => {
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
export const faultOfEnd = (path: string, entries: readonly Entry[]): Fault | null => {
  const [key, fault] = REQUIRED_KEYS.get(path) ?? [];
  return fault && !entries.some((entry) => entry.kind === 'item' && entry.key === key) ? fault : null;
};
