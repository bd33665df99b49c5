import type { Finding } from '../../kernel/finding.ts';
import type { ClusterLines } from '../rules/lines/line.ts';
import type { InstanceCondition } from '../rules/instance-state.ts';
import type { ArbiterVote, Presence, State, VoteState } from '../rules/vote-state.ts';
import {
  computedInstant,
  count,
  id,
  instant,
  json,
  table,
  text,
  word,
  type Row,
} from '../../platform/database/table.ts';
import { freshUntilOf } from './shared-times/shared-time.entity.ts';

/**
 * The raw output of one source, so that newer parsers can read it again. One row stands for all consecutive readings with the same
 * content; only the times that the tools print may differ between them.
 */
export const Reading = table('readings', {
  id: id().primary(),
  /** A reading of an arbiter covers all clusters of an instance, that of a node only its own. `push`: reported by the agent on the node. */
  source: word<'arbiter' | 'node' | 'push'>(),
  instanceId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  customerId: id().nullable(),
  nodeId: id().nullable(),
  /** When it was first read. */
  at: instant().indexed(),
  /** When it was last read, unless its shared time is later: queries use `lastAtOf`. */
  lastAt: instant().default(0),
  sharedTimeId: id().nullable().optional(),
  /** The number of readings. Those under a shared time are added when the row is released, so a crash loses them. */
  looks: count().default(1),
  /** Identifies the content, to recognise the same reading again. Empty in rows from older releases. */
  digest: word().default(''),
  /** JSON: the exit code and output of each tool, or a finding that explains why there is none. */
  raw: text(),
})
  .index(['instanceId', 'at'])
  .index(['nodeId', 'at']);
export type Reading = Row<typeof Reading>;

/** The last evaluated vote state of each cluster. */
export const VoteStateRow = table('vote_states', {
  clusterId: id().primary(),
  customerId: id().indexed(),
  state: word<State>().indexed(),
  /** When it entered this state. */
  since: instant(),
  presence: word<Presence>().default('unknown'),
  /** Why it is in this state, most important first. */
  findings: json<readonly Finding[]>().default('[]'),
  /** The last vote sent by qnetd, as the API names it; null until an evaluation has set it. */
  arbiterVote: word<ArbiterVote>().nullable(),
  /** How many more nodes the cluster can lose, with the arbiter's vote as it is and without it; null if unknown. */
  lossesWithArbiter: count().nullable(),
  lossesWithoutArbiter: count().nullable(),
  /** null until an evaluation has set them. */
  votes: json<VoteState['votes']>().nullable().optional(),
  /** When anything above last changed. */
  judgedAt: instant().default(0).indexed({ name: 'vote_states_judged_at' }),
  /** When the first of the views behind it expires and it must be evaluated again. Null if no view is fresh. */
  freshUntil: computedInstant(freshUntilOf),
  /** `freshUntil` is the later of this and the shared time: queries use `freshUntilOf`. */
  ownFreshUntil: instant().named('fresh_until').nullable().optional().indexed(),
  sharedTimeId: id().nullable().optional(),
  /** The quality of its nodes' lines to the arbiter, which is stored apart from all else; null until it was measured. */
  lines: json<ClusterLines>().nullable().optional(),
  /** When its alerts must next be evaluated: right after a change, or when the passing of time can change one; null for never. */
  evaluateAt: instant().nullable().indexed(),
});
export type VoteStateRow = Row<typeof VoteStateRow>;

/** The last evaluated state of each prepared qnetd instance. */
export const InstanceStateRow = table('instance_states', {
  instanceId: id().primary(),
  arbiterId: id().indexed(),
  state: word<InstanceCondition>(),
  since: instant(),
  findings: json<readonly Finding[]>(),
  /** The number of connected clients; null if qnetd could not be read. */
  clients: count().nullable(),
  judgedAt: instant(),
  /** As in `VoteStateRow`. */
  evaluateAt: instant().nullable().indexed(),
});
export type InstanceStateRow = Row<typeof InstanceStateRow>;

/** A change of a cluster's vote state or of the vote's presence, with its reasons. */
export const VoteTransition = table('vote_transitions', {
  id: id().primary(),
  clusterId: id().indexed(),
  customerId: id(),
  at: instant().indexed(),
  from: word<State>().named('from_state').nullable(),
  to: word<State>().named('to_state'),
  /** The vote's presence from then on. */
  presence: word<Presence>().default('unknown'),
  findings: json<readonly Finding[]>(),
  /** When it was derived from the journals of the nodes; null if Umpire saw it. */
  learnedAt: instant().nullable().optional(),
  /** When the journals showed it to be wrong or late. It then counts for nothing, and only shows what Umpire saw. */
  correctedAt: instant().nullable().optional(),
}).index(['clusterId', 'at']);
export type VoteTransition = Row<typeof VoteTransition>;
