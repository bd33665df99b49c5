import { subjectOf } from '../../../inventory/clusters/rules/node-subject.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';
import { hasStopped } from '../split-brain.ts';
import { isUnproven } from '../verdict.ts';
import type { InventoryNode } from '../views.ts';
import type { VoteState } from '../vote-state.ts';
import { isSameCondition, ofCluster, type Condition, type DownCause, type EventDraft } from './event.ts';

/* The events as Umpire's own checks show them. The journals of the nodes correct them later. */

const causeIn = (findings: readonly Finding[]): DownCause | null => {
  const reason = findings.find(({ code }) => code === 'node_offline')?.params['reason'];
  if (findings.some(({ code }) => code === 'corosync_down')) return 'corosync_stopped';
  return reason === 'shut_down' || reason === 'cut_off' ? reason : null;
};

const nodesDownIn = ({ findings }: VoteState, nodes: readonly InventoryNode[]): Condition[] =>
  nodes.flatMap((node) => {
    const address = subjectOf(node, nodes);
    const own = findings.filter(
      ({ code, subject }) => subject === address && (code === 'node_offline' || code === 'corosync_down'),
    );
    return own.length > 0 ? { kind: 'node_down', address, nodeName: node.name ?? null, cause: causeIn(own) } : [];
  });

/** While no node answers, the arbiter still knows that it gives no vote. */
const lacksVote = ({ nodes, votes, arbiter }: VoteState): boolean =>
  votes.total === null
    ? arbiter.vote === 'none' && nodes.some(({ online }) => online !== false)
    : nodes.some(({ online, qdevice }) => online === true && (qdevice === 'not-cast' || qdevice === 'not-registered'));

export const conditionsIn = (vote: VoteState, nodes: readonly InventoryNode[]): Condition[] => [
  ...(hasStopped(vote) ? [ofCluster('no_quorum')] : []),
  ...(vote.findings.some(({ code }) => code === 'two_quorate_partitions') ? [ofCluster('split_brain')] : []),
  ...nodesDownIn(vote, nodes),
  ...(lacksVote(vote) ? [ofCluster('no_vote')] : []),
  ...(isUnproven(vote.findings.map(({ code }) => code)) ? [ofCluster('unchecked')] : []),
];

/** Ends the events whose condition no longer holds, and begins one for each new condition. */
export const eventsAfter = (
  events: readonly EventDraft[],
  conditions: readonly Condition[],
  at: Instant,
): EventDraft[] => {
  const known = events.map((event): EventDraft => {
    if (event.to !== null) return event;
    const condition = conditions.find((one) => isSameCondition(one, event));
    if (!condition) return { ...event, to: Math.max(event.from, at) as Instant };
    return event.source === 'check' ? { ...event, cause: condition.cause ?? event.cause } : event;
  });
  const begun = conditions
    .filter((condition) => !known.some((event) => event.to === null && isSameCondition(event, condition)))
    .map((condition): EventDraft => ({ ...condition, from: at, ...JUST_BEGUN }));
  return [...known, ...begun];
};

const JUST_BEGUN = { fromLatest: null, to: null, savedByVote: false, source: 'check' } as const;
