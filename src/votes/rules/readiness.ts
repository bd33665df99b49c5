import { error, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { Evidence, NodeEvidence } from './evidence.ts';
import { isInHaMaintenance } from './ha-maintenance.ts';

/*
 * What speaks against relying on a node whose vote is fine. corosync stops last in a shutdown, and starts before HA in a boot. None of
 * this is a fault, so it stays out of the vote's state, its history and its alerts.
 */

/** The nodes that are shutting down or still starting, or whose systemd does not tell. */
export const unsettledNodes = ({ nodes }: Evidence): Finding[] =>
  nodes.flatMap(({ name, systemState }) =>
    systemState ? error('host_going_down', name, { path: `systemd (${systemState})` }) : [],
  );

/** Why no other node should go now. A node in HA's maintenance mode would take none of its guests. */
export const unreadyNodes = (evidence: Evidence): Finding[] => [
  ...unsettledNodes(evidence),
  ...evidence.nodes
    .filter(({ name }) => isInHaMaintenance(evidence, name))
    .map(({ name }) => error('host_in_maintenance', name, { path: 'HA' })),
];

const idsOf = (nodes: readonly NodeEvidence[]): NodeId[] => nodes.flatMap(({ nodeId }) => nodeId ?? []);

export const leavingNodes = ({ nodes }: Evidence): NodeId[] =>
  idsOf(nodes.filter(({ systemState }) => systemState === 'stopping'));

/** A shutdown stops sshd at once, unless another unit needs it. */
const WITHOUT_SSHD: readonly string[] = ['ssh_connection_refused', 'ssh_connection_lost'] satisfies FindingCode[];

const mayBeLeaving = ({ systemState, quorum }: NodeEvidence): boolean =>
  systemState === 'unknown' || (quorum.kind === 'unreachable' && WITHOUT_SSHD.includes(quorum.finding.code));

export const possiblyLeavingNodes = ({ nodes }: Evidence): NodeId[] => idsOf(nodes.filter(mayBeLeaving));
