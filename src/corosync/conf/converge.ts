import type { NetDevice } from './net-device.ts';
import { DEFAULT_PORT, type ConfDevice } from './read-device.ts';
import { item, replaced, rewrite, styleOf, without, withValue } from './rewrite.ts';
import { itemsOf, joinPath, sectionsOf, type CorosyncConf, type Entry, type Section } from './tree.ts';

/** Whether a device has the settings that this service is responsible for. Heuristics, tie breaker and timeouts are the administrator's. */
export const hasSettingsOf = ({ net, votes }: ConfDevice, wanted: NetDevice): boolean =>
  votes === wanted.votes &&
  net?.host === wanted.host &&
  net.port === wanted.port &&
  net.tls === wanted.tls &&
  net.algorithm === wanted.algorithm;

/** corosync tolerates these beside a device until its next start. */
export const CONFLICTING: readonly string[] = ['quorum.two_node', 'quorum.expected_votes'];

/** Gives the existing device these settings and removes options that conflict with it. Every other line stays. */
export const withSettingsOf = (conf: CorosyncConf, { host, port, tls, algorithm, votes }: NetDevice): CorosyncConf => {
  const settings: readonly Setting[] = [
    ['quorum.device.net', 'algorithm', algorithm],
    ['quorum.device.net', 'host', host],
    ['quorum.device.net', 'port', port === DEFAULT_PORT ? null : String(port)],
    ['quorum.device.net', 'tls', tls],
    ['quorum.device', 'votes', votes === null ? null : String(votes)],
  ];
  return settings.reduce(
    withSetting,
    without(conf, (path) => CONFLICTING.includes(path)),
  );
};

/** A value of null leaves the key out. */
type Setting = readonly [section: string, key: string, value: string | null];

const withSetting = (conf: CorosyncConf, [section, key, value]: Setting): CorosyncConf => {
  const wanted = joinPath(section, key);
  if (value === null) return without(conf, (path) => path === wanted);
  const written = itemsOf(conf).findLast(({ path }) => path === wanted)?.entry;
  if (written) return replaced(conf, written, withValue(written, value));
  const home = sectionsOf(conf).findLast(({ path }) => path === section)?.entry;
  return rewrite(conf, (entry) => (entry === home ? withItem(home, key, value) : entry));
};

/** Keeps the alphabetical order in which Proxmox VE writes keys. */
const withItem = (section: Section, key: string, value: string): Section => {
  const comesEarlier = (entry: Entry): boolean =>
    entry.kind !== 'remark' && (entry.kind === 'item' ? entry.key : entry.name) < key;
  return {
    ...section,
    entries: section.entries.toSpliced(
      section.entries.findLastIndex(comesEarlier) + 1,
      0,
      item(key, value, styleOf(section)),
    ),
  };
};
