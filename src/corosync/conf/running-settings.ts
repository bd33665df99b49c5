import { cmapOf } from './cmap.ts';
import { rewrite } from './rewrite.ts';
import type { CorosyncConf, Entry, Item, Section } from './tree.ts';

/** What corosync's map says about the sections that `look-conformance-node.sh` asks for, by full keys. */
export type RunningSettings = ReadonlyMap<string, string>;

/** In the other sections, the map does not show what came from the file. */
const COMPARED = /^(totem|quorum|nodelist|logging|system|nozzle)\./;
/** corosync sets these itself (totemconfig.c, votequorum.c), the second kind only if the file does not. */
const OVERWRITTEN = /\.(local_node_pos|bindnetaddr|cancel_wait_for_all)$/;
const FILLED_IN = /\.(nodeid|mcastaddr|mcastport)$/;

const isLinkNumber = (entry: Entry): entry is Item => entry.kind === 'item' && /^(link|ring)number$/.test(entry.key);
const isSubsystem = (entry: Entry): entry is Item => entry.kind === 'item' && entry.key === 'subsys';

/** corosync files an interface under its number, and a logger under its subsystem (coroparse.c). */
const asFiled = (section: Section, path: string): Section => {
  const { name, entries } = section;
  if (path === 'logging.logger_subsys') return { ...section, name: `${name}.${entries.findLast(isSubsystem)?.value}` };
  if (path !== 'totem.interface') return section;
  const link = Number(entries.findLast(isLinkNumber)?.value ?? 0);
  return { ...section, name: `${name}.${link}`, entries: entries.filter((entry) => !isLinkNumber(entry)) };
};

/** The keys in which a file differs from what corosync runs. Their values are left out: one may be a secret. */
export const differingKeys = (conf: CorosyncConf, running: RunningSettings): string[] => {
  const written = cmapOf(rewrite(conf, (entry, path) => (entry.kind === 'section' ? asFiled(entry, path) : entry)));
  const differs = (key: string): boolean => {
    const [inFile, inMap] = [written.get(key)?.text, running.get(key)];
    if (inFile === undefined) return !FILLED_IN.test(key);
    return inFile !== inMap && Number(inFile) !== Number(inMap);
  };
  const keys = new Set([...written.keys(), ...running.keys()]);
  return [...keys].filter((key) => COMPARED.test(key) && !OVERWRITTEN.test(key) && differs(key));
};
