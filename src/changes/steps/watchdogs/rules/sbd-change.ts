import { error, fail, succeed, warning, type Finding, type Result } from '../../../../kernel/finding.ts';
import type { ConfDevice } from '../../../../corosync/conf/read-device.ts';
import { environmentFile } from '../../../../corosync/sbd/environment-file.ts';
import { fencingTimeoutsFor, waitsFor, type Properties } from '../../../../corosync/sbd/fencing-timeouts.ts';
import { sbdTimeouts } from '../../../../corosync/sbd/outlasts-device.ts';
import {
  loweredSettings,
  raisedProperties,
  raisedSettings,
  type SettingChange,
} from '../../../../corosync/sbd/raised-settings.ts';
import type { SbdFacts, SbdSetup } from '../../../../corosync/sbd/sbd-facts.ts';
import { watchdogTimeout } from '../../../../corosync/sbd/watchdog-timeout.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';

export type SbdNode = Pick<SeenNode, 'id' | 'address'> & SbdFacts & SbdSetup;

/** New timeouts for sbd and Pacemaker. */
export interface SbdChange {
  /** The nodes that run Pacemaker. */
  readonly members: readonly SbdNode[];
  readonly files: readonly { readonly node: SbdNode; readonly text: string; readonly seconds: number }[];
  /** In the order in which they are set. */
  readonly properties: readonly SettingChange[];
  /** False if the previous values would reset nodes. An undo then keeps the new ones. */
  readonly isReversible: boolean;
}

export const sbdNodes = (nodes: readonly SeenNode[]): SbdNode[] =>
  nodes.flatMap(({ id, address, facts: { sbd, sbdSetup } }) =>
    sbd && sbdSetup ? [{ id, address, ...sbd, ...sbdSetup }] : [],
  );

const membersOf = (nodes: readonly SbdNode[]): SbdNode[] => nodes.filter(({ properties }) => properties !== null);
const propertiesOf = (nodes: readonly SbdNode[]): Properties => membersOf(nodes)[0]?.properties ?? {};
const fileOf = (node: SbdNode, text: string) => ({ node, text, seconds: watchdogTimeout(environmentFile(text)) ?? 0 });

const obstacleOf = (nodes: readonly SbdNode[]): string | null => {
  const node = nodes.find(({ obstacle }) => obstacle !== null);
  if (node) return `on ${node.address}, ${node.obstacle}`;
  return membersOf(nodes).length === 0 ? 'Pacemaker runs on no node' : null;
};

const changesOf = ({ files, properties }: SbdChange): string[] => [
  ...new Set(files.map(({ node, seconds }) => `SBD_WATCHDOG_TIMEOUT from ${node.watchdogSeconds} to ${seconds}`)),
  ...properties.map(({ name, from, to }) => `${name} from ${from} to ${to}`),
];

/**
 * Gives all nodes one watchdog timeout that outlasts the device.
 * @param device as corosync.conf has it; null if it is not added yet
 * @returns null if nothing has to change
 */
export const raiseSbd = (
  cluster: string,
  nodes: readonly SbdNode[],
  device: Pick<ConfDevice, 'syncTimeoutMs'> | null,
): Result<SbdChange | null> => {
  const unfit = nodes.find((node) => !sbdTimeouts(node, device).outlasts || (node.isChangedSinceStart && !device));
  if (!unfit) return succeed(null);
  const watchdogs = nodes.map(({ watchdogSeconds }) => watchdogSeconds);
  const seconds = Math.max(sbdTimeouts(unfit, device).sufficient, ...watchdogs);
  const properties = fencingTimeoutsFor(propertiesOf(nodes), seconds);
  const files = nodes
    .filter((node) => node.watchdogSeconds < seconds || node.isChangedSinceStart)
    .map((node) => fileOf(node, raisedSettings(node.settings, seconds, properties)));
  const overridden = files.find((file) => file.seconds !== seconds)?.node;
  const obstacle = obstacleOf(nodes) ?? (overridden && `on ${overridden.address}, SBD_OPTS overrides it`);
  if (obstacle) return fail(error('sbd_not_adjustable', cluster, { seconds, detail: obstacle }));
  const isReversible = device === null && waitsFor(propertiesOf(nodes), watchdogs);
  const change = { members: membersOf(nodes), files, properties, isReversible };
  return succeed(change, [warning('sbd_timeout_raised', cluster, { seconds, changes: changesOf(change) })]);
};

/** Reverts `raiseSbd`, completely or not at all. Long timeouts do no harm, so nothing here prevents the removal of a device. */
export const lowerSbd = (
  cluster: string,
  nodes: readonly SbdNode[],
  isComplete: boolean,
): { readonly change: SbdChange | null; readonly findings: readonly Finding[] } => {
  const texts = nodes.map(({ settings }) => loweredSettings(settings));
  if (nodes.every(({ settings }, at) => texts[at] === settings)) return { change: null, findings: [] };
  const files = nodes.map((node, at) => fileOf(node, texts[at] ?? node.settings));
  const raised = new Map(nodes.flatMap(({ settings }) => raisedProperties(settings)).map((one) => [one.name, one]));
  const properties = [...raised.values()].map(({ name, from, to }) => ({ name, from: to, to: from })).toReversed();
  const now = propertiesOf(nodes);
  const after = { ...now, ...Object.fromEntries(properties.map(({ name, to }) => [name, to])) };
  const watchdogs = files.map(({ seconds }) => seconds);
  const reasons = [
    !isComplete && 'a node is absent, or runs another corosync.conf',
    obstacleOf(nodes),
    (texts.includes(null) || properties.some(({ name, from }) => now[name] !== from)) && 'they were edited since',
    !waitsFor(after, watchdogs) && 'the previous values do not fit all nodes',
  ];
  const reason = reasons.find(Boolean);
  if (reason) return { change: null, findings: [warning('sbd_timeout_kept', cluster, { detail: reason })] };
  const stale = files.filter(({ node, text }) => text !== node.settings || node.isChangedSinceStart);
  const change = { members: membersOf(nodes), files: stale, properties, isReversible: false };
  return { change, findings: [warning('sbd_timeout_restored', cluster, { changes: changesOf(change) })] };
};

/** With two_node, sbd resets its node unless the other node's sbd runs too (sbd-cluster.c). */
export const twoNodeFindings = (cluster: string, nodes: readonly SbdNode[], isComplete: boolean): Finding[] => {
  const guarded = nodes.find(({ isActive }) => isActive);
  if (!guarded) return [];
  const runsOnBoth = isComplete && nodes.every(({ isActive }) => isActive);
  return [runsOnBoth ? warning('sbd_survives_no_loss', cluster) : error('sbd_needs_both_nodes', guarded.address)];
};
