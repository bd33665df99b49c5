import type { NodeId } from '../../kernel/names.ts';
import type { Instant } from '../../kernel/time.ts';
import type { LossesSurvived } from './losses.ts';
import type { DeviceVoteOfNode } from './risk-rules.ts';
import type { VoteFinding } from './vote-finding.ts';

export type State = 'ok' | 'at-risk' | 'lost' | 'unknown';

export type ArbiterVote = 'ack' | 'nack' | 'ask-later' | 'wait-for-reply' | 'none' | 'unknown';

/** Figures as the reference node prints them; null without a fresh node view. */
export interface Votes {
  readonly expected: number | null;
  readonly total: number | null;
  readonly quorum: number | null;
  /** The votes that the device currently adds to the total. */
  readonly qdevice: number | null;
}

export interface NodeState {
  readonly nodeId: NodeId | null;
  readonly name: string;
  /** Whether it is a member of the partition from which the figures are taken; null if unknown. */
  readonly online: boolean | null;
  readonly qdevice: DeviceVoteOfNode;
}

export interface SourceState {
  readonly source: 'arbiter' | 'node' | 'push';
  readonly at: Instant;
  readonly ageMs: number;
  readonly fresh: boolean;
}

/** `GET /v1/clusters/{id}/vote` without `since`, plus the presence, which only the history shows. */
export interface VoteState {
  readonly state: State;
  readonly presence: Presence;
  readonly findings: readonly VoteFinding[];
  readonly votes: Votes;
  /** Ordered by node id, then address. */
  readonly nodes: readonly NodeState[];
  readonly arbiter: { readonly vote: ArbiterVote };
  readonly lossesSurvived: LossesSurvived;
  readonly sources: readonly SourceState[];
}

/**
 * Whether the external vote was present, for availability over time. `present`: the cluster is healthy. `degraded`: the vote counts, but
 * something else is wrong. `absent`: the vote does not count, or no partition is quorate. `unknown`: there is no fresh evidence; this never
 * counts as present.
 */
export type Presence = 'present' | 'degraded' | 'absent' | 'unknown';
