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
