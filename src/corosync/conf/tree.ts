import { knownSection } from './known-keys.ts';

/**
 * corosync.conf as a lossless tree. Every entry keeps its lines as they were read, terminators included, so that
 * printing an unchanged tree reproduces the file byte for byte.
 *
 * Text is a byte string: each character is one byte, U+0000 to U+00FF (see `bytes.ts`), because coroparse.c reads
 * bytes: it counts a line's length in them and knows no encoding.
 */
export interface CorosyncConf {
  readonly entries: readonly Entry[];
}

export type Entry = Remark | Item | Section;

/** A blank line or a comment: corosync ignores it. */
export interface Remark {
  readonly kind: 'remark';
  readonly raw: string;
}

/** `key: value` on a line of its own. */
export interface Item {
  readonly kind: 'item';
  readonly raw: string;
  readonly key: string;
  readonly value: string;
}

/** `name {`, its contents, and `}`; the braces' lines are kept raw. */
export interface Section {
  readonly kind: 'section';
  readonly name: string;
  readonly opening: string;
  readonly entries: readonly Entry[];
  readonly closing: string;
}

/** An entry with its position in the file. */
export interface Visit<E extends Entry = Entry> {
  readonly entry: E;
  /** The names of the enclosing sections and the entry's own, joined by dots, as coroparse.c:parse_section does. */
  readonly path: string;
  /** The nearest section around an item (or the section itself) whose keys corosync knows; see `known-keys.ts`. */
  readonly known: string | null;
  /** The line on which the entry begins, counted from 1. */
  readonly line: number;
}

/** Appends a name to a section's path; the file's own path is empty. */
export const joinPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

/** True for `path` itself and for everything under it. */
export const isWithin = (path: string, section: string): boolean => path === section || path.startsWith(`${section}.`);

/** Every entry in file order; a section comes before its contents. */
export const walk = (conf: CorosyncConf): readonly Visit[] => {
  const visits: Visit[] = [];
  let line = 0;
  const visit = (entry: Entry, around: string, knownAround: string | null): void => {
    const path = entry.kind === 'remark' ? around : joinPath(around, entry.kind === 'item' ? entry.key : entry.name);
    const known = entry.kind === 'section' ? knownSection(path, knownAround) : knownAround;
    line += 1;
    visits.push({ entry, path, known, line });
    if (entry.kind !== 'section') return;
    for (const inner of entry.entries) visit(inner, path, known);
    line += 1; // the closing brace
  };
  for (const entry of conf.entries) visit(entry, '', null);
  return visits;
};

const isItem = (visit: Visit): visit is Visit<Item> => visit.entry.kind === 'item';
const isSection = (visit: Visit): visit is Visit<Section> => visit.entry.kind === 'section';

/** All items, in the file's order. */
export const itemsOf = (conf: CorosyncConf): readonly Visit<Item>[] => walk(conf).filter(isItem);
/** All sections, in the file's order. */
export const sectionsOf = (conf: CorosyncConf): readonly Visit<Section>[] => walk(conf).filter(isSection);
