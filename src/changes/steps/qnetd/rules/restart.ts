import { error, type Finding } from '../../../../kernel/finding.ts';
import { DEVICE_UNIT, startFindings } from '../../../../corosync/facts/start-needs.ts';
import type { QuorumStatus } from '../../../../corosync/tools/quorumtool.ts';
import { ownVotes } from '../../../../votes/rules/opinion.ts';
import { alreadyLost, byVotes, notKnown, type RestartImpact } from '../../../../votes/rules/restart-impact.ts';
import { hasVote, stepFindings, type GlancedNode } from '../../../rules/gates/step-gates.ts';

/** A cluster that is connected to qnetd, with the current state of its nodes. */
export interface ConnectedCluster {
  readonly name: string;
  /** null for a cluster that this service has not onboarded, whose nodes it cannot check. */
  readonly nodes: readonly GlancedNode[] | null;
}

const refusing = ({ impact, reason }: RestartImpact): readonly Finding[] =>
  impact === 'stays-quorate' ? [] : [{ ...reason, severity: 'error' }];

const ofNode = (name: string, status: QuorumStatus): readonly Finding[] =>
  refusing(
    status.quorate && !status.activityBlocked
      ? byVotes(name, { own: ownVotes(status), quorum: status.quorum })
      : alreadyLost(name),
  );

const unknown = (name: string, why = 'none of its nodes was read recently.'): readonly Finding[] =>
  refusing(notKnown(name, why));

/**
 * Why one cluster cannot afford a restart of its qnetd now. On every node that can be asked, the votes of the nodes alone must be enough
 * (invariants 4 and 5), and anything unknown counts against the restart. Unlike the advice of `restart-impact`, this also refuses if the
 * cluster has no quorum: a rotation can wait, and qnetd may be what brings that cluster back.
 */
const clusterFindings = ({ name, nodes }: ConnectedCluster): readonly Finding[] => {
  if (nodes === null) return [error('restart_impact_unknown', name, { reason: 'not-onboarded' })];
  const seen = nodes.flatMap(({ found }) => ('facts' in found ? [found.facts.quorum] : []));
  if (seen.length === 0 || seen.some(({ kind }) => kind === 'unknown')) return unknown(name);
  const known = seen.flatMap((quorum) => (quorum.kind === 'known' ? [quorum.value] : []));
  if (known.length === 0) return unknown(name);
  if (new Set(known.map(({ ringId }) => JSON.stringify(ringId))).size > 1)
    return unknown(name, 'its nodes contradict each other (ring_ids_differ).');
  return known.flatMap((status) => ofNode(name, status)).slice(0, 1);
};

/** For each cluster that cannot afford a restart of qnetd now: why, and what to do. */
export const restartFindings = (connected: readonly ConnectedCluster[]): Finding[] =>
  connected.flatMap(clusterFindings);

/** All devices have to end and start within five seconds, and the slowest node decides. */
const MAX_HANDED_NODES = 16;

/** Whether the restart can happen within a hand-over: there are few nodes, and each sees all of its cluster and has the vote. */
export const allowsHandOver = (connected: readonly ConnectedCluster[]): boolean =>
  connected.flatMap(({ nodes }) => nodes ?? []).length <= MAX_HANDED_NODES &&
  connected.every(({ nodes }) => nodes !== null && stepFindings(nodes).length === 0 && nodes.every(hasVote));

/** Why the devices must not be ended for a hand-over. */
export const deviceStartFindings = (connected: readonly ConnectedCluster[]): Finding[] =>
  connected
    .flatMap(({ nodes }) => nodes ?? [])
    .flatMap(({ address, found }) =>
      'facts' in found ? startFindings(address, DEVICE_UNIT, found.facts.startObstacles) : [],
    );
