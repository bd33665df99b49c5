import { joinPath, type CorosyncConf, type Entry, type Item, type Section } from './tree.ts';

/** Returns what replaces an entry: one entry or any number. It is called for a section before the section's contents. */
type Rewrite = (entry: Item | Section, path: string) => Entry | readonly Entry[];

/** Returns a rewritten tree; comments and unchanged entries keep their lines. */
export const rewrite = (conf: CorosyncConf, change: Rewrite): CorosyncConf => ({
  entries: rewriteEntries(conf.entries, '', change),
});

/** Removes every item and section whose path matches. */
export const without = (conf: CorosyncConf, drops: (path: string) => boolean): CorosyncConf =>
  rewrite(conf, (entry, path) => (drops(path) ? [] : entry));

export const replaced = (conf: CorosyncConf, item: Item, ...replacements: readonly Item[]): CorosyncConf =>
  rewrite(conf, (entry) => (entry === item ? replacements : entry));

/** Changes only the value; the line keeps its white space. */
export const withValue = (item: Item, value: string): Item => {
  const start = item.raw.indexOf(item.value, item.raw.indexOf(':') + 1);
  return { ...item, value, raw: item.raw.slice(0, start) + value + item.raw.slice(start + item.value.length) };
};

const rewriteEntries = (entries: readonly Entry[], around: string, change: Rewrite): readonly Entry[] =>
  entries.flatMap((entry): readonly Entry[] => {
    if (entry.kind === 'remark') return [entry];
    const path = joinPath(around, entry.kind === 'item' ? entry.key : entry.name);
    const replacements = [change(entry, path)].flat();
    return replacements.map((one) =>
      one.kind === 'section' ? { ...one, entries: rewriteEntries(one.entries, path, change) } : one,
    );
  });

/** How a file is laid out around the place where something is to be written. */
export interface Style {
  /** The white space before each entry of the section. */
  readonly indent: string;
  /** What one level deeper adds. */
  readonly unit: string;
  readonly lineEnd: '\n' | '\r\n';
}

/** @returns the section's own style, taken from its first item: tabs, two blanks, four, or none at all */
export const styleOf = (section: Section): Style => {
  const outer = leadingBlanks(section.opening);
  const first = section.entries.find((entry) => entry.kind === 'item');
  const indent = first ? leadingBlanks(first.raw) : `${outer}  `;
  return {
    indent,
    unit: indent.startsWith(outer) ? indent.slice(outer.length) : '',
    lineEnd: section.opening.endsWith('\r\n') ? '\r\n' : '\n',
  };
};

/** A new line in the given style. */
export const item = (key: string, value: string, { indent, lineEnd }: Style): Item => ({
  kind: 'item',
  raw: `${indent}${key}: ${value}${lineEnd}`,
  key,
  value,
});

const leadingBlanks = (raw: string): string => /^[ \t]*/.exec(raw)?.[0] ?? '';
