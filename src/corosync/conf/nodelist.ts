import type { ConfNode } from './read-nodes.ts';
import { rewrite } from './rewrite.ts';
import type { CorosyncConf, Entry } from './tree.ts';

/** Takes nodes off the list. They are recognised by an address, because the file need not give their ids. */
export const withoutNodes = (conf: CorosyncConf, nodes: readonly ConfNode[]): CorosyncConf => {
  const links = nodes.flatMap(({ addresses }) => addresses);
  const isTheirs = (entry: Entry): boolean =>
    entry.kind === 'item' &&
    links.some(({ ring, address }) => entry.key === `ring${ring}_addr` && entry.value === address);
  return rewrite(conf, (entry, path) =>
    path === 'nodelist.node' && entry.kind === 'section' && entry.entries.some(isTheirs) ? [] : entry,
  );
};
