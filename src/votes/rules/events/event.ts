import type { Instant } from '../../../kernel/time.ts';
import type { GuestRecovery } from './guest-recovery.ts';

/**
 * `no_quorum`: no node had quorum. `node_down`: the corosync of one node did not run, or was outside the quorate partition. `no_vote`: a
 * running node lacked the arbiter's vote, and was quorate itself, or no node was. `unchecked`: nothing is known about the quorum.
 * `split_brain`: two partitions had quorum.
 */
export const EVENT_KINDS = ['no_quorum', 'node_down', 'no_vote', 'unchecked', 'split_brain'] as const;
export type EventKind = (typeof EVENT_KINDS)[number];

/** `crashed` also stands for a power cut and for a reset: a node cannot tell them apart afterwards. */
export const DOWN_CAUSES = ['crashed', 'shut_down', 'corosync_stopped', 'cut_off'] as const;
export type DownCause = (typeof DOWN_CAUSES)[number];

/** Why a vote was missing. `site_offline`: the nodes reached neither Umpire nor the arbiter, although that was up. */
export const VOTE_REASONS = ['arbiter_failed', 'site_offline', 'device_stopped'] as const;
export type VoteReason = (typeof VOTE_REASONS)[number];

/** With a moment at which it held, so that it stays with the right event when the journals correct the times. */
export interface SeenReason {
  readonly code: VoteReason;
  readonly at: number;
}

/** `check`: Umpire saw it, up to a minute late. `journal`: the nodes have logged it. */
export const EVENT_SOURCES = ['check', 'journal'] as const;
export type EventSource = (typeof EVENT_SOURCES)[number];

/** What is wrong with a cluster at one moment. Only `node_down` has a node and a cause. */
export interface Condition {
  readonly kind: EventKind;
  readonly address: string | null;
  readonly nodeName: string | null;
  readonly cause: DownCause | null;
}

/** An event that may not be stored yet. */
export interface EventDraft extends Condition {
  readonly id?: string;
  readonly from: Instant;
  /** Null if the start is known. Otherwise it lies between `from` and this. */
  readonly fromLatest: Instant | null;
  /** Null while it lasts. */
  readonly to: Instant | null;
  /** The other nodes had quorum all the time, and would have had none without the arbiter's vote. */
  readonly savedByVote: boolean;
  readonly source: EventSource;
  /** What was seen meanwhile. `reasonsOf` says which of it explains this event. */
  readonly reasons?: readonly SeenReason[] | null | undefined;
}

/** A continuous time in which one condition held. Events of different kinds or nodes can overlap. */
export interface ClusterEvent extends EventDraft {
  readonly id: string;
  readonly clusterId: string;
  readonly customerId: string;
  /** When anything above last changed. */
  readonly learnedAt: Instant;
  /** Only for `node_down` on Proxmox VE, and only if the guests were known before. */
  readonly guests?: readonly GuestRecovery[] | null | undefined;
  /** The incidents that are about it, oldest first. They may have been deleted since. */
  readonly incidentIds?: readonly string[] | null | undefined;
}

export const ofCluster = (kind: EventKind): Condition => ({ kind, address: null, nodeName: null, cause: null });

/** Each once, the provider's own failure first. Events of other kinds only store them for what the journals may show in their time. */
export const reasonsOf = (events: readonly Pick<EventDraft, 'kind' | 'reasons'>[]): VoteReason[] =>
  VOTE_REASONS.filter((code) =>
    events.some(
      ({ kind, reasons }) => (kind === 'no_vote' || kind === 'no_quorum') && reasons?.some((one) => one.code === code),
    ),
  );

export const isSameCondition = (one: Condition, other: Condition): boolean =>
  one.kind === other.kind && one.address === other.address;
