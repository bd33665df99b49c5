import { cmapOf } from './cmap.ts';
import { onlyAllowedDifference } from './difference.ts';
import { withConfigVersion, withDeviceSection } from './edit.ts';
import { sectionOf } from './net-device.ts';
import { parse } from './parse.ts';
import { print } from './print.ts';
import type { RunningNode } from './read-nodes.ts';
import { readConf, type ConfView } from './read.ts';
import { rewrite, without, withValue } from './rewrite.ts';
import { differingKeys, type RunningSettings } from './running-settings.ts';
import { isWithin, type CorosyncConf } from './tree.ts';

/* A tool such as Ansible may put its own corosync.conf back without a reload. The vote then lasts until corosync starts again. */

const DEVICE = 'quorum.device';
const VERSION = 'totem.config_version';
/** What a restoration may change (invariant 13). */
const RESTORED = [DEVICE, 'quorum.two_node', 'quorum.expected_votes', VERSION];

/** The file of a node, and what its corosync runs. Texts are in base64. */
export interface FileAndRunning {
  readonly config: string | null;
  /** Only on Proxmox VE. */
  readonly master?: string | null;
  readonly runningVersion: string | null;
  readonly runningName: string | null;
  readonly runningNodes: readonly RunningNode[];
  /** The values below `quorum.device`, by their full keys. */
  readonly runningDevice: ReadonlyMap<string, string> | null;
  readonly runningSettings: RunningSettings | null;
}

interface File {
  readonly conf: CorosyncConf;
  readonly view: ConfView;
}

const fileOf = (base64: string | null, { runningNodes }: FileAndRunning): File | null => {
  const conf = base64 ? parse(atob(base64)) : null;
  const view = conf?.ok ? readConf(conf.value, runningNodes) : null;
  return conf?.ok && view?.ok ? { conf: conf.value, view: view.value } : null;
};

const areSame = (some: readonly string[], others: readonly string[]): boolean =>
  some.toSorted().join('\n') === others.toSorted().join('\n');

const hasRunningDevice = ({ conf }: File, { runningDevice }: FileAndRunning): boolean => {
  const written = [...cmapOf(conf)].filter(([key]) => isWithin(key, DEVICE));
  const running = [...(runningDevice ?? [])].map(([key, value]) => `${key}: ${value}`);
  return areSame(
    written.map(([key, { text }]) => `${key}: ${text}`),
    running,
  );
};

const isRunning = (file: File, node: FileAndRunning): boolean => {
  const { configVersion, clusterName, nodes } = file.view;
  const listed = nodes.flatMap(({ addresses }) => addresses.filter(({ ring }) => ring === 0));
  return (
    String(configVersion) === node.runningVersion &&
    clusterName === node.runningName &&
    areSame(
      listed.map(({ address }) => address),
      node.runningNodes.map(({ address }) => address),
    ) &&
    hasRunningDevice(file, node)
  );
};

/** A different device is somebody's change that has not been applied yet, unless its version is older. It stays (invariant 12). */
const isReverted = (file: File, node: FileAndRunning): boolean => {
  const behind = Number(node.runningVersion) - file.view.configVersion;
  if (behind > 0) return !hasRunningDevice(file, node);
  // A later version may bring other changes too, which only the running settings can show.
  return file.view.quorum.device === null && (behind === 0 || node.runningSettings !== null);
};

/** A later version is lowered, which is safe because no corosync has read it. Keeping it would need a reload. */
const withRunningDevice = ({ conf, view }: File, node: FileAndRunning): string | null => {
  const values = [...(node.runningDevice ?? [])].map(([key, value]) => [key.split('.').slice(2), value] as const);
  const bare = without(conf, (path) => isWithin(path, DEVICE));
  const changed = withDeviceSection(bare, (style) => sectionOf('device', values, style));
  const version = Number(node.runningVersion);
  if (version > view.configVersion) {
    const raised = withConfigVersion(changed, version);
    return raised.ok ? btoa(print(raised.value)) : null;
  }
  const lowered = rewrite(changed, (entry, path) =>
    entry.kind === 'item' && path === VERSION ? withValue(entry, String(version)) : entry,
  );
  return btoa(print(lowered));
};

export type Restoration =
  /** The one file for all nodes, with the device and the version that corosync runs, so that writing it needs no reload. */
  | { readonly text: string }
  /** The other keys in which a file differs from what runs. If there is none, the files differ in comments or layout. */
  | { readonly differences: readonly string[] };

/**
 * Only the device, two_node and the version may change (invariant 13). Under the running version, any other difference would be hidden
 * until some later reload applied it.
 * @returns null if no file was reverted, or if it is unclear what all nodes run
 */
export const restorationOf = (nodes: readonly FileAndRunning[]): Restoration | null => {
  const files = nodes.flatMap((node) => {
    const file = node.runningVersion !== null && node.runningDevice && fileOf(node.config, node);
    return file ? [{ node, file, isReverted: isReverted(file, node) }] : [];
  });
  const reverted = files.find((one) => one.isReverted);
  if (!reverted || files.length < nodes.length) return null;
  const differences = files.flatMap(({ node, file, isReverted: needsIt }) =>
    (node.runningSettings ? differingKeys(file.conf, node.runningSettings) : []).filter(
      (key) => !(needsIt && RESTORED.some((path) => isWithin(key, path))),
    ),
  );
  if (differences.length > 0) return { differences: [...new Set(differences)] };
  const intact = files.find((one) => !one.isReverted)?.node.config;
  const text = reverted.node.master ?? intact ?? withRunningDevice(reverted.file, reverted.node);
  const restored = fileOf(text, reverted.node);
  if (text === null || !restored || !nodes.every((node) => isRunning(restored, node))) return null;
  const fits = files.every(({ node, file, isReverted: needsIt }) =>
    needsIt ? onlyAllowedDifference(file.conf, restored.conf).length === 0 : node.config === text,
  );
  return fits ? { text } : { differences: [] };
};
