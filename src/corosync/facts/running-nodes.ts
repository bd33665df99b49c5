import type { RunningNode } from '../conf/read-nodes.ts';
import type { RunningSettings } from '../conf/running-settings.ts';

/** Reads the output of `corosync-cmapctl nodelist.`. Since corosync 3.1.5, it includes ids that the file does not give. */
export const runningNodesOf = (text: string): readonly RunningNode[] => {
  const lines = text.matchAll(/^nodelist\.(\S+) \(\w+\) = (.+)$/gm);
  const values = new Map(Array.from(lines, ([, key = '', value = '']) => [key, value]));
  return [...values].flatMap(([key, address]) => {
    const position = /^node\.(\d+)\.ring0_addr$/.exec(key)?.[1];
    if (position === undefined) return [];
    const nodeId = Number(values.get(`node.${position}.nodeid`)) || null;
    return [{ address, nodeId, isLocal: values.get('local_node_pos') === position }];
  });
};

const MAX_KEYS = 1_000;

/** Reads lines such as `quorum.device.net.tls (str) = required`. @returns null if there is none */
export const runningDeviceOf = (text: string | null): ReadonlyMap<string, string> | null => {
  const lines = (text ?? '').split('\n', MAX_KEYS);
  const pairs = lines.flatMap((line) => {
    const [, key, value] = /^(quorum\.device\.[a-z0-9_.]{1,200}) \(\w+\) = (.{0,255})$/.exec(line) ?? [];
    return key === undefined || value === undefined ? [] : [[key, value] as const];
  });
  return pairs.length === 0 ? null : new Map(pairs);
};

/** @returns null without `totem`, which the script of an earlier release does not ask for */
export const runningSettingsOf = (text: string | null): RunningSettings | null => {
  const lines = (text ?? '').matchAll(/^(\S+) \(\w+\) = ?(.*)$/gm);
  const settings = new Map(Array.from(lines, ([, key = '', value = '']) => [key, value]));
  return settings.has('totem.cluster_name') ? settings : null;
};
