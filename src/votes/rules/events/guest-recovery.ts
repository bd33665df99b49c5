import type { Instant } from '../../../kernel/time.ts';

/** `kept_running`: it had left the node in time, or the node was only out of the cluster. `down`: it has not been seen running since. */
export const RECOVERY_STATES = ['kept_running', 'restarted', 'down'] as const;

/** What has become of a guest whose node was down. The room `guests` finds that out. */
export interface GuestRecovery {
  readonly id: number;
  readonly type: 'vm' | 'ct';
  readonly name: string | null;
  readonly isUnderHa: boolean;
  readonly state: (typeof RECOVERY_STATES)[number];
  /** Where it was seen running. */
  readonly node: string | null;
  readonly restartedAt: Instant | null;
  /** The start that was seen. The journals may yet show that the node failed before or after it. */
  readonly startedAt?: Instant;
  /** Of the replica that it was to start from, as last read. */
  readonly copyAt: Instant | null;
  /** HA has put it into the state `error`, which only a person ends. */
  readonly hasHaGivenUp: boolean;
  /** HA has frozen it, or it is outside HA and has `onboot`. */
  readonly waitsForNode: boolean;
  /** Why it was not expected to restart by itself. */
  readonly reason: { readonly code: string; readonly why: string } | null;
  /** Starts it by hand, for as long as its node is down. */
  readonly action: { readonly host: string; readonly command: string } | null;
}

/** A guest may be started by hand only while its node is down. */
export const withoutActions = (guests: readonly GuestRecovery[] | null | undefined): GuestRecovery[] | undefined =>
  guests?.map((guest) => ({ ...guest, action: null }));

/**
 * How many of the guests that a node's absence has stopped ran on another node meanwhile.
 * @returns null if that is not known: one that HA was expected to move may have been moved back before Umpire looked
 */
export const restartsAfter = (
  {
    guests,
    nodeName,
    to,
  }: {
    readonly guests?: readonly GuestRecovery[] | null | undefined;
    readonly nodeName: string | null;
    readonly to: Instant | null;
  },
  notNeeded: readonly number[],
): { readonly moved: number; readonly stopped: number } | null => {
  const stopped = (guests ?? []).filter(({ id, state }) => state !== 'kept_running' && !notNeeded.includes(id));
  const hasMoved = ({ state, node, restartedAt }: GuestRecovery): boolean =>
    state === 'restarted' && node !== nodeName && (restartedAt ?? 0) <= (to ?? Infinity);
  const mayHaveMoved = (guest: GuestRecovery): boolean =>
    to !== null && guest.isUnderHa && !guest.reason && !guest.hasHaGivenUp && !hasMoved(guest);
  return stopped.some(mayHaveMoved) ? null : { moved: stopped.filter(hasMoved).length, stopped: stopped.length };
};
