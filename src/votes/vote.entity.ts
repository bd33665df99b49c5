import { Column, Entity, Index, PrimaryColumn, VirtualColumn } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Finding } from '../kernel/finding.ts';
import type { ClusterLines } from './lines/rules/line.ts';
import type { InstanceCondition } from './rules/instance-state.ts';
import type { Presence } from './rules/presence.ts';
import type { ArbiterVote, State, VoteState } from './rules/vote-state.ts';
import { computedInstant, count, id, instant, json, text, word } from '../platform/database/columns.ts';
import { freshUntilOf } from './shared-times/shared-time.entity.ts';

/**
 * The raw output of one source, so that newer parsers can read it again. One row stands for all consecutive readings with the same
 * content; only the times that the tools print may differ between them.
 */
@Entity('readings')
@Index(['instanceId', 'at'])
@Index(['nodeId', 'at'])
export class Reading {
  @PrimaryColumn(id())
  id!: string;

  /** A reading of an arbiter covers all clusters of an instance, that of a node only its own. `push`: reported by the agent on the node. */
  @Column(word())
  source!: 'arbiter' | 'node' | 'push';

  @Index()
  @Column(id({ name: 'instance_id', nullable: true }))
  instanceId!: string | null;

  @Index()
  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(id({ name: 'node_id', nullable: true }))
  nodeId!: string | null;

  /** When it was first read. */
  @Index()
  @Column(instant())
  at!: Instant;

  /** When it was last read, unless its shared time is later: queries use `lastAtOf`. */
  @Column(instant({ name: 'last_at', default: 0 }))
  lastAt!: Instant;

  @Column(id({ name: 'shared_time_id', nullable: true }))
  sharedTimeId?: string | null;

  /** The number of readings. Those under a shared time are added when the row is released, so a crash loses them. */
  @Column(count({ default: 1 }))
  looks!: number;

  /** Identifies the content, to recognise the same reading again. Empty in rows from older releases. */
  @Column(word({ default: '' }))
  digest!: string;

  /** JSON: the exit code and output of each tool, or a finding that explains why there is none. */
  @Column(text())
  raw!: string;
}

/** The last judged vote state of each cluster. */
@Entity('vote_states')
export class VoteStateRow {
  @PrimaryColumn(id({ name: 'cluster_id' }))
  clusterId!: string;

  @Index()
  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Index()
  @Column(word())
  state!: State;

  /** When it entered this state. */
  @Column(instant())
  since!: Instant;

  @Column(word({ default: 'unknown' }))
  presence!: Presence;

  /** Why it is in this state, most important first. */
  @Column(json({ default: '[]' }))
  findings!: readonly Finding[];

  /** The last vote sent by qnetd, as the API names it; null until a judgement has set it. */
  @Column(word({ name: 'arbiter_vote', nullable: true }))
  arbiterVote!: ArbiterVote | null;

  /** How many more nodes the cluster can lose, with the arbiter's vote as it is and without it; null if unknown. */
  @Column(count({ name: 'losses_with_arbiter', nullable: true }))
  lossesWithArbiter!: number | null;

  @Column(count({ name: 'losses_without_arbiter', nullable: true }))
  lossesWithoutArbiter!: number | null;

  /** null until a judgement has set them. */
  @Column(json({ nullable: true }))
  votes?: VoteState['votes'] | null;

  /** When anything above last changed. */
  @Index('vote_states_judged_at')
  @Column(instant({ name: 'judged_at', default: 0 }))
  judgedAt!: Instant;

  /** When the first of the views behind it expires and it must be judged again. Null if no view is fresh. */
  @VirtualColumn(computedInstant(freshUntilOf))
  freshUntil!: Instant | null;

  /** `freshUntil` is the later of this and the shared time: queries use `freshUntilOf`. */
  @Index()
  @Column(instant({ name: 'fresh_until', nullable: true }))
  ownFreshUntil?: Instant | null;

  @Column(id({ name: 'shared_time_id', nullable: true }))
  sharedTimeId?: string | null;

  /** The quality of its nodes' lines to the arbiter, which is stored apart from all else; null until it was measured. */
  @Column(json({ nullable: true }))
  lines?: ClusterLines | null;

  /** When its alerts must next be evaluated: right after a change, or when the passing of time can change one; null for never. */
  @Index()
  @Column(instant({ name: 'evaluate_at', nullable: true }))
  evaluateAt!: Instant | null;
}

export type { InstanceCondition };

/** The last judged state of each prepared qnetd instance. */
@Entity('instance_states')
export class InstanceStateRow {
  @PrimaryColumn(id({ name: 'instance_id' }))
  instanceId!: string;

  @Index()
  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Column(word())
  state!: InstanceCondition;

  @Column(instant())
  since!: Instant;

  @Column(json())
  findings!: readonly Finding[];

  /** The number of connected clients; null if qnetd could not be read. */
  @Column(count({ nullable: true }))
  clients!: number | null;

  @Column(instant({ name: 'judged_at' }))
  judgedAt!: Instant;

  /** As in `VoteStateRow`. */
  @Index()
  @Column(instant({ name: 'evaluate_at', nullable: true }))
  evaluateAt!: Instant | null;
}

/** A change of a cluster's vote state or of the vote's presence, with its reasons. */
@Entity('vote_transitions')
@Index(['clusterId', 'at'])
export class VoteTransition {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'cluster_id' }))
  clusterId!: string;

  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Index()
  @Column(instant())
  at!: Instant;

  @Column(word({ name: 'from_state', nullable: true }))
  from!: State | null;

  @Column(word({ name: 'to_state' }))
  to!: State;

  /** The vote's presence from then on. */
  @Column(word({ default: 'unknown' }))
  presence!: Presence;

  @Column(json())
  findings!: readonly Finding[];
}
