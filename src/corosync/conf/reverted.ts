import { cmapOf } from './cmap.ts';
import { onlyAllowedDifference } from './difference.ts';
import { withConfigVersion, withDeviceSection } from './edit.ts';
import { sectionOf } from './net-device.ts';
import { parse } from './parse.ts';
import { print } from './print.ts';
import type { RunningNode } from './read-nodes.ts';
import { readConf, type ConfView } from './read.ts';
import { without } from './rewrite.ts';
import { isWithin, type CorosyncConf } from './tree.ts';

/* A tool such as Ansible may put its own corosync.conf back without a reload. The vote then lasts until corosync starts again. */

const DEVICE = 'quorum.device';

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

/** A later version, or an edited device, is somebody's change that has not been applied yet, and it stays (invariant 12). */
const isReverted = (file: File, node: FileAndRunning): boolean => {
  const behind = Number(node.runningVersion) - file.view.configVersion;
  return behind > 0 ? !hasRunningDevice(file, node) : behind === 0 && file.view.quorum.device === null;
};

const withRunningDevice = ({ conf, view }: File, node: FileAndRunning): string | null => {
  const values = [...(node.runningDevice ?? [])].map(([key, value]) => [key.split('.').slice(2), value] as const);
  const bare = without(conf, (path) => isWithin(path, DEVICE));
  const changed = withDeviceSection(bare, (style) => sectionOf('device', values, style));
  const version = Number(node.runningVersion);
  if (version === view.configVersion) return btoa(print(changed));
  const raised = withConfigVersion(changed, version);
  return raised.ok ? btoa(print(raised.value)) : null;
};

/**
 * The one file for all nodes with the device and the version that corosync runs, so that writing it needs no reload.
 * @returns null unless a file was reverted, and nothing but the device, two_node and the version would change (invariant 13)
 */
export const restoredConfig = (nodes: readonly FileAndRunning[]): string | null => {
  const files = nodes.flatMap((node) => {
    const file = node.runningVersion !== null && node.runningDevice && fileOf(node.config, node);
    return file ? [{ node, file, isReverted: isReverted(file, node) }] : [];
  });
  const reverted = files.find((one) => one.isReverted);
  if (!reverted || files.length < nodes.length) return null;
  const intact = files.find((one) => !one.isReverted)?.node.config;
  const text = reverted.node.master ?? intact ?? withRunningDevice(reverted.file, reverted.node);
  const restored = fileOf(text, reverted.node);
  const fits = files.every(
    ({ node, file, isReverted: needsIt }) =>
      restored !== null &&
      isRunning(restored, node) &&
      (needsIt ? onlyAllowedDifference(file.conf, restored.conf).length === 0 : node.config === text),
  );
  return fits ? text : null;
};
