import { configOf } from '../../../rules/gates/node-config.ts';
import { configOutdated, corosyncDown } from '../../../rules/gates/node-gates.ts';
import { deviceStateOf } from '../../../rules/gates/own-device.ts';
import { seenNodes, whyUnreachable, type NodeFound, type SeenNode } from '../../../rules/gates/situation.ts';
import { isInHandOver } from '../../../steps/hand-over/rules/sides.ts';
import { error, hasError, warning, type Finding } from '../../../../kernel/finding.ts';

export interface Qnetd {
  readonly host: string;
  readonly port: number;
}

export interface StartSituation {
  readonly nodes: readonly NodeFound[];
  /** The one on record. */
  readonly qnetd: Qnetd;
  /** The addresses of other hosts at which nodes may still ask for their vote. */
  readonly otherArbiters: readonly string[];
  /** A person has stated it. */
  readonly otherNodesAreOff?: boolean;
}

export interface StartDecision {
  readonly start: readonly SeenNode[];
  readonly findings: readonly Finding[];
}

/**
 * Decides which stopped devices to start. A start only adds a vote, so the cluster need not be whole. It does harm only if another part of
 * the cluster has quorum from somewhere else: from a person, or from another qnetd (invariant 32).
 */
export const decideStart = (situation: StartSituation): StartDecision => {
  const seen = seenNodes(situation.nodes);
  // A device outlives the removal of its package.
  const stopped = seen.filter((node) => deviceStateOf(node) === 'stopped' || lacksPackage(node));
  const unreachable = situation.nodes.flatMap(whyUnreachable);
  const unable = stopped.flatMap((node) => whyUnable(node) ?? []);
  const start = stopped.filter((node) => whyUnable(node) === null);
  const dangers = stopped.length === 0 ? [] : dangersIn(situation, stopped);
  if (dangers.length > 0) return { start: [], findings: dangers };
  const waits = start.flatMap((node) => waitOf(node, situation) ?? []);
  if (hasError(waits)) return { start: [], findings: waits };
  if (start.length === 0) return { start, findings: [...unable, ...unreachable] };
  const unchecked = situation.nodes.filter(({ found }) => 'unreachable' in found);
  return {
    start,
    findings: [
      ...waits,
      ...unable.map((finding): Finding => ({ ...finding, severity: 'warning' })),
      ...unchecked.map(({ address }) => warning('node_not_checked', address)),
    ],
  };
};

const lacksPackage = ({ facts }: SeenNode): boolean => !facts.packages.has('corosync-qdevice');

const whyUnable = (node: SeenNode): Finding | null => {
  const { address, facts } = node;
  if (!facts.isRoot) return error('missing_rights', address);
  if (facts.units.get('corosync.service')?.active !== 'active') return configOutdated(node) ?? corosyncDown(address);
  if (lacksPackage(node)) return error('device_start_refused', address, { reason: 'no-package' });
  return facts.database === 'absent' ? error('device_start_refused', address, { reason: 'no-certificate' }) : null;
};

const hasJoined = ({ facts: { quorum } }: SeenNode, other: SeenNode): boolean => {
  const theirs = other.facts.quorum;
  return (
    quorum.kind === 'known' &&
    theirs.kind === 'known' &&
    quorum.value.members.some(({ nodeId }) => nodeId === theirs.value.nodeId)
  );
};

/** Only a person can know that a silent node is off (invariant 47). One that runs corosync beyond a broken link is not. */
const waitOf = (node: SeenNode, { nodes, otherNodesAreOff }: StartSituation): Finding | null => {
  const { address, facts } = node;
  if (!facts.wait) return null;
  const running = seenNodes(nodes).filter(
    (other) => other.id !== node.id && other.facts.quorum.kind !== 'down' && !hasJoined(node, other),
  );
  if (running.length > 0)
    return error('device_waits', address, { reason: 'running', nodes: running.map((other) => other.address) });
  return otherNodesAreOff
    ? warning('device_waits', address, { reason: 'ended' })
    : error('device_waits', address, { reason: 'unconfirmed', ...facts.wait });
};

const dangersIn = ({ nodes, qnetd, otherArbiters }: StartSituation, stopped: readonly SeenNode[]): Finding[] => {
  const ofNodes = seenNodes(nodes).flatMap((node) => forcedQuorum(node, stopped) ?? otherQnetd(node, qnetd) ?? []);
  if (ofNodes.length > 0 || otherArbiters.length === 0) return ofNodes;
  // Two hosts may have one address or name, so not even the address of a running device shows which of them it uses.
  const others = nodes.filter(({ id }) => !stopped.some((node) => node.id === id));
  return others.map(({ address }) =>
    error('device_start_refused', address, { reason: 'other-arbiter', arbiters: otherArbiters }),
  );
};

/** Lower expected votes, as after `pvecm expected 1`, are no danger to the node on which they were set. */
const forcedQuorum = ({ id, address, facts: { forcedVotes } }: SeenNode, stopped: readonly SeenNode[]) => {
  if (!forcedVotes) return null;
  if (forcedVotes === 'alone') return error('node_runs_alone', address);
  const isOnlyExpected = forcedVotes.nodeVotes === undefined && forcedVotes.deviceVotes === undefined;
  const isHarmless = isOnlyExpected && stopped.every((node) => node.id === id);
  return isHarmless ? null : error('votes_set_by_hand', address, forcedVotes);
};

const otherQnetd = (node: SeenNode, expected: Qnetd): Finding | null => {
  if (isInHandOver(node)) return error('device_start_refused', node.address, { reason: 'hand-over' });
  const used = qnetdOf(node);
  if (!used) return error('device_start_refused', node.address, { reason: 'no-device' });
  if (used.host === expected.host && used.port === expected.port) return null;
  return error('device_start_refused', node.address, {
    reason: 'other-qnetd',
    used: `${used.host}:${used.port}`,
    expected: `${expected.host}:${expected.port}`,
  });
};

/** The qnetd that its device uses, or would start with. */
const qnetdOf = (node: SeenNode): Qnetd | null => {
  const { device } = node.facts;
  if (device.kind === 'known') return device.value.net;
  const config = configOf(node);
  return (config?.ok && config.value.view.quorum.device?.net) || null;
};
