import { error, fail, succeed, warning, type Finding, type Result } from '../../kernel/finding.ts';
import { deviceObstacles, hasDevice } from './check.ts';
import { cmapOf } from './cmap.ts';
import { meaningOf } from './line.ts';
import { unsignedNumber } from './number.ts';
import { deviceSection, type NetDevice } from './net-device.ts';
import { DEFAULT_PORT } from './read-device.ts';
import { countNodes } from './read-nodes.ts';
import { item, replaced, rewrite, styleOf, without, withValue, type Style } from './rewrite.ts';
import { isWithin, itemsOf, sectionsOf, type CorosyncConf, type Entry, type Item, type Section } from './tree.ts';

/**
 * The two_node and expected_votes lines that were removed from a file for a device, with their positions. They are stored until the device is removed, and contain
 * nothing else from the file, so no secrets.
 */
export interface SetAside {
  /** How many nodes the cluster had; the lines are only right for the same number again. */
  readonly nodeCount: number;
  readonly lines: readonly {
    /** Which of the file's `quorum` sections, counted from 0. */
    readonly section: number;
    /** The place among that section's entries. */
    readonly index: number;
    readonly raw: string;
  }[];
}

const SET_ASIDE_KEYS = ['two_node', 'expected_votes'];
const VERSION_KEY = 'config_version';
const DEVICE_PORT = 'quorum.device.net.port';
const DEVICE_HOST = 'quorum.device.net.host';

/**
 * Adds the device at the end of the quorum section, in the section's own style, and takes out two_node and expected_votes,
 * with which corosync would not start again beside a device (votequorum.c:votequorum_readconfig). config_version stays;
 * see `withConfigVersion`.
 *
 * @returns the new tree and what was set aside for `removeDevice`, or every obstacle (see `deviceObstacles`); so a
 * second device is never added beside the first
 */
export const addDevice = (
  conf: CorosyncConf,
  device: NetDevice,
): Result<{ readonly conf: CorosyncConf; readonly setAside: SetAside }> => {
  const obstacles = deviceObstacles(conf, { algorithm: device.algorithm });
  if (obstacles.length > 0) return fail(...obstacles);
  const changed = withDeviceSection(conf, (style) => deviceSection(device, style));
  return succeed({ conf: changed, setAside: linesToSetAside(conf) });
};

/** The edit of `addDevice`, without its checks. */
export const withDeviceSection = (conf: CorosyncConf, device: (style: Style) => Section): CorosyncConf => {
  const last = quorumSections(conf).length - 1;
  return changeQuorumSections(conf, (section, index) => {
    const kept = section.entries.filter((entry) => !yieldsToDevice(entry));
    return { ...section, entries: index === last ? [...kept, device(styleOf(section))] : kept };
  });
};

/**
 * Removes the device, even one added by another tool, and restores what was set aside for it. With what `addDevice` set aside
 * the result is the original file, byte for byte (invariant 9), except for edits made by others in between.
 *
 * @param setAside leave it out for a device that we did not add: two_node is then not ours to write
 * @returns the new tree; with a warning, and without the lines, if the number of nodes has changed or
 * they are back already. Fails when there is no device.
 */
export const removeDevice = (conf: CorosyncConf, setAside?: SetAside): Result<CorosyncConf> => {
  if (!hasDevice(conf)) return fail(deviceNotThere());
  const cleared = without(conf, (path) => isWithin(path, 'quorum.device'));
  if (!setAside) return succeed(cleared);
  const present = linesToSetAside(cleared);
  const back = keysOf(setAside.lines).filter((key) => keysOf(present.lines).includes(key));
  const lines = setAside.lines.filter(({ raw }) => !back.includes(savedItem(raw)?.key ?? ''));
  const warnings = back.map((key) => warning('two_node_already_back', `quorum.${key}`, { key }));
  if (lines.length === 0) return succeed(cleared, warnings);
  if (present.nodeCount !== setAside.nodeCount) {
    const counts = { before: setAside.nodeCount, now: present.nodeCount };
    const leftOut = keysOf(lines).map((key) => warning('two_node_left_out', `quorum.${key}`, { ...counts, key }));
    return succeed(cleared, [...warnings, ...leftOut]);
  }
  const restored = putBack(cleared, lines);
  return restored.ok ? succeed(restored.value, warnings) : restored;
};

/** Whether restoring these lines turns two_node on. crmsh also writes `two_node: 0`. */
export const restoresTwoNode = (setAside: SetAside | null): boolean => {
  const last = setAside?.lines.map(({ raw }) => savedItem(raw)).findLast((saved) => saved?.key === 'two_node');
  return Number(last?.value ?? 0) !== 0;
};

/**
 * Changes the port at which the device connects to qnetd, and nothing else.
 *
 * @param port 1 to 65535. For the default, 5403, the line is removed, as in `addDevice`, so that moving back restores the original file
 * @returns the new tree; fails if there is no device of model net
 */
export const withDevicePort = (conf: CorosyncConf, port: number): Result<CorosyncConf> => {
  const items = itemsOf(conf);
  const written = items.findLast(({ path }) => path === DEVICE_PORT);
  if (written?.entry.value === String(port)) return succeed(conf);
  if (written && port === DEFAULT_PORT) return succeed(without(conf, (path) => path === DEVICE_PORT));
  if (written) return succeed(replaced(conf, written.entry, withValue(written.entry, String(port))));
  const host = items.findLast(({ path }) => path === DEVICE_HOST);
  if (!host) return fail(deviceNotThere());
  if (port === DEFAULT_PORT) return succeed(conf);
  // The new line copies the white space of the host's line.
  const line = { ...host.entry, key: 'port', raw: host.entry.raw.replace(host.entry.key, 'port') };
  return succeed(replaced(conf, host.entry, host.entry, withValue(line, String(port))));
};

/**
 * Replaces the effective config_version and keeps the rest of its line. A file without one gets it at the top of `totem`.
 *
 * @param version higher than the present one: pmxcfs keeps the file with the higher version
 * (pmxcfs/dcdb.c:dcdb_sync_corosync_conf), so one that is not would never reach the nodes
 */
export const withConfigVersion = (conf: CorosyncConf, version: number): Result<CorosyncConf> => {
  const line = itemsOf(conf).findLast(({ path, known }) => path === 'totem.config_version' && known === 'totem');
  const present = unsignedNumber(line?.entry.value ?? '') ?? 0n;
  if (!Number.isSafeInteger(version) || version <= present)
    return fail(error('config_version_not_higher', 'totem.config_version', { version }));
  if (line) return succeed(replaced(conf, line.entry, withValue(line.entry, String(version))));
  const totem = sectionsOf(conf).find(({ path }) => path === 'totem')?.entry;
  if (!totem) return fail(error('config_version_missing', 'totem.config_version'));
  const entries = [item(VERSION_KEY, String(version), styleOf(totem)), ...totem.entries];
  return succeed(rewrite(conf, (entry) => (entry === totem ? { ...totem, entries } : entry)));
};

const isQuorumSection = (entry: Entry): entry is Section => entry.kind === 'section' && entry.name === 'quorum';

/** A section's path is `quorum` only at the top of the file. */
const quorumSections = (conf: CorosyncConf): readonly Section[] => conf.entries.filter(isQuorumSection);

const changeQuorumSections = (
  conf: CorosyncConf,
  change: (section: Section, index: number) => Section,
): CorosyncConf => {
  const sections = quorumSections(conf);
  return {
    entries: conf.entries.map((entry) => (isQuorumSection(entry) ? change(entry, sections.indexOf(entry)) : entry)),
  };
};

/** Outside the quorum section a two_node is text that votequorum does not see; such a line stays where it is. */
const yieldsToDevice = (entry: Entry): entry is Item => entry.kind === 'item' && SET_ASIDE_KEYS.includes(entry.key);

const linesToSetAside = (conf: CorosyncConf): SetAside => ({
  nodeCount: countNodes(cmapOf(conf)),
  lines: quorumSections(conf).flatMap(({ entries }, section) =>
    entries.flatMap((entry, index) => (yieldsToDevice(entry) ? [{ section, index, raw: entry.raw }] : [])),
  ),
});

/** Restores the lines in their original order, because each index counts the lines before it. */
const putBack = (conf: CorosyncConf, lines: SetAside['lines']): Result<CorosyncConf> => {
  const sections = quorumSections(conf);
  const items = lines.map(({ raw }) => savedItem(raw));
  if (sections.length === 0 || items.includes(null)) return fail(error('set_aside_not_usable', 'quorum.two_node'));
  return succeed(
    changeQuorumSections(conf, (section, index) =>
      lines.reduce((changed, line, at) => {
        const saved = items[at];
        const belongsHere = Math.min(line.section, sections.length - 1) === index;
        return saved && belongsHere
          ? { ...changed, entries: changed.entries.toSpliced(line.index, 0, saved) }
          : changed;
      }, section),
    ),
  );
};

const savedItem = (raw: string): Item | null => {
  const meaning = meaningOf(raw);
  const isOneLine = raw.indexOf('\n') === raw.length - 1;
  return isOneLine && meaning.kind === 'item' && SET_ASIDE_KEYS.includes(meaning.key) ? { ...meaning, raw } : null;
};

const keysOf = (lines: SetAside['lines']): readonly string[] =>
  SET_ASIDE_KEYS.filter((key) => lines.some(({ raw }) => savedItem(raw)?.key === key));

const deviceNotThere = (): Finding => error('device_not_there', 'quorum.device', { wasExpected: false });
