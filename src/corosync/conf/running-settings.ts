import { cmapOf } from './cmap.ts';
import { rewrite } from './rewrite.ts';
import { isWithin, type CorosyncConf, type Entry, type Item, type Section } from './tree.ts';

/** What corosync's map says about the sections that the scripts ask for, by full keys. */
export type RunningSettings = ReadonlyMap<string, string>;

/** In the other sections, the map does not show what came from the file. */
const COMPARED = /^(totem|quorum|nodelist|logging|system|nozzle)\./;
/** corosync sets these itself (totemconfig.c, votequorum.c), the second kind only if the file does not. */
const OVERWRITTEN = /\.(local_node_pos|bindnetaddr|cancel_wait_for_all)$/;
const FILLED_IN = /\.(nodeid|mcastaddr|mcastport)$/;
/** Files from corosync 2 have this key. corosync 3 does not know it, and files it under no link. */
const RING_NUMBER = /^totem\.interface\.(\d+\.)?ringnumber$/;

const isLinkNumber = (entry: Entry): entry is Item => entry.kind === 'item' && entry.key === 'linknumber';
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
    // Nodes send this key without its value (running-settings.sh).
    if (key === 'totem.key') return inMap === undefined;
    return inFile !== inMap && Number(inFile) !== Number(inMap);
  };
  const keys = new Set([...written.keys(), ...running.keys()]);
  return [...keys].filter(
    (key) => COMPARED.test(key) && !OVERWRITTEN.test(key) && !RING_NUMBER.test(key) && differs(key),
  );
};

/** A difference in these does not prove that a reload would change anything. */
const INCONCLUSIVE = [
  // Only a restart reads them (`remove_ro_entries` in cfg.c).
  /^(system\.|quorum\.provider$|totem\.(version|threads|ip_version|ip_dscp|netmtu|transport|cluster_name)$)/,
  // The same, or corosync files them elsewhere.
  /^totem\.interface\.(?!\d+\.knet_(link_priority|ping_(interval|timeout|precision)|pong_count|transport)$)/,
  /^logging\.logging_daemon\./,
  // A hand-over and umpire-alone set them in the map.
  /^quorum\.device\.(votes|net\.(host|port|tls|algorithm)|heuristics\.(mode|exec_umpire_alone))$/,
];

/** A job that adds or removes the device decides these. */
const WITH_THE_DEVICE = ['quorum.device', 'quorum.two_node', 'quorum.expected_votes'];

/** The keys that a reload of `after` is certain to change, although `before` has them just the same. */
export const unloadedEdits = (before: CorosyncConf, after: CorosyncConf, running: RunningSettings): string[] => {
  const [was, willBe] = [cmapOf(before), cmapOf(after)];
  const keepsDevice = [was, willBe].every((file) => file.has('quorum.device.model'));
  const stillDiffering = new Set(differingKeys(after, running));
  return differingKeys(before, running).filter((key) => {
    const text = was.get(key)?.text;
    if (!stillDiffering.has(key) || text !== willBe.get(key)?.text) return false;
    if (!keepsDevice && WITH_THE_DEVICE.some((path) => isWithin(key, path))) return false;
    // The steps for sbd set two_node in the map. Other letters than ASCII arrive in another encoding than the file's.
    if (text === undefined ? key === 'quorum.two_node' : /[^ -~]/.test(text)) return false;
    return !INCONCLUSIVE.some((pattern) => pattern.test(key));
  });
};
