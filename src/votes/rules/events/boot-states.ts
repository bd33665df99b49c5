import type { JournalEntry } from '../../../corosync/tools/journal.ts';
import { SECOND_MS } from '../../../kernel/time.ts';
import type { DownCause } from './event.ts';
import { covers, inOrder, joined, stepAt, type Span } from './spans.ts';

/** What a node was doing from some moment on. `latest` is set if it went down between that moment and this one. */
export type NodePhase = { readonly from: number } & (
  | {
      readonly kind: 'running';
      readonly members: readonly number[];
      /** The members that corosync last logged. It goes on counting one that has vanished until then. */
      readonly formed?: readonly number[];
      readonly isQuorate: boolean;
      readonly hasVote: boolean;
      /** It has quorum in a ring of its own, which only the vote can give. */
      readonly hasWonVote?: boolean;
    }
  | {
      readonly kind: 'down';
      readonly cause: DownCause | null;
      readonly latest?: number;
      readonly hadLostQuorum?: boolean;
    }
  | { readonly kind: 'unknown' }
);

/** The part of one boot that is to be told. All times are Umpire's. */
export interface BootPart {
  readonly from: number;
  /** The members at that time, with quorum and the vote; null if corosync had not started. */
  readonly members: readonly number[] | null;
  readonly entries: readonly JournalEntry[];
  /** Its last entry, or for the present boot the reading, with what that has shown of the vote. */
  readonly end: { readonly at: number; readonly hasVote?: boolean };
}

interface Step<Value> {
  readonly from: number;
  readonly value: Value;
}

/** After a failure, the device pauses for up to 4.5 s, and its next attempt takes up to 8 s. Measured: 0.2 to 4.3 s until the vote. */
const RECONNECT_MS = 4 * SECOND_MS;
/** If no failure follows within this time, the attempt has succeeded. */
const ATTEMPT_MS = 11 * SECOND_MS;
/** After a shorter pause of corosync, the other nodes have not given it up yet. */
const HANG_MS = 10 * SECOND_MS;

/** From the end of the device until the end of corosync is logged. */
const STOPPING_MS = 2 * SECOND_MS;

/** systemd stops the device first, and corosync leaves the cluster at once, but takes a moment to exit. */
const beginOfStop = (stop: number, entries: readonly JournalEntry[]): number =>
  entries.find(({ kind, atMs }) => kind === 'device_stop' && stop - STOPPING_MS <= atMs && atMs <= stop)?.atMs ??
  stop - STOPPING_MS / 2;

/** The members, or null while corosync does not run. A member that has vanished counts as gone from its last token on. */
const membersIn = ({ from, members, entries, end }: BootPart): Step<readonly number[] | null>[] => {
  const steps = [{ from, value: members }];
  let silentSince = Infinity;
  for (const entry of entries) {
    const last = steps.at(-1) ?? { from, value: null };
    const notBefore = (at: number): number => Math.max(at, last.from);
    if (entry.kind === 'silence') silentSince = Math.min(silentSince, entry.atMs - entry.forMs);
    if (entry.kind === 'stop') steps.push({ from: notBefore(beginOfStop(entry.atMs, entries)), value: null });
    if (entry.kind === 'hang' && entry.forMs > HANG_MS)
      steps.push({ from: notBefore(entry.atMs - entry.forMs), value: null }, { ...last, from: notBefore(entry.atMs) });
    if (entry.kind !== 'members') continue;
    const hasShrunk = entry.nodeIds.length < (last.value?.length ?? 0);
    steps.push({ from: notBefore(hasShrunk ? Math.min(silentSince, entry.atMs) : entry.atMs), value: entry.nodeIds });
    silentSince = Infinity;
  }
  // The members are logged only once the device has answered, and the node may die before that.
  const last = steps.at(-1);
  const hasLostPeer =
    last?.value?.length === 2 && entries.some(({ kind, atMs }) => kind === 'ring' && atMs > silentSince);
  const hasDied = end.hasVote === undefined;
  return hasLostPeer && hasDied ? [...steps, { from: Math.max(silentSince, last.from), value: [] }] : steps;
};

const quorumIn = ({ from, members, entries }: BootPart): Step<boolean>[] => [
  { from: Math.min(from, entries[0]?.atMs ?? from), value: members !== null },
  ...entries
    .filter(({ kind }) => kind === 'quorate' || kind === 'inquorate' || kind === 'stop')
    .map(({ atMs, kind }) => ({ from: atMs, value: kind === 'quorate' })),
];

const withoutVoteIn = ({ from, members, entries, end }: BootPart): Span[] => {
  const failures = entries.flatMap((entry) =>
    entry.kind === 'unconnected'
      ? { from: entry.atMs - entry.forMs, to: Math.max(entry.atMs, Math.min(entry.atMs + RECONNECT_MS, end.at)) }
      : [],
  );
  const stops = entries.flatMap(({ kind, atMs }) => (kind === 'device_stop' ? atMs : []));
  const untilConnected = (stop: number): Span => {
    const start = entries.find(({ kind, atMs }) => kind === 'device_start' && atMs >= stop)?.atMs ?? Infinity;
    // An attempt that the next stop has cut short is not logged either.
    const ends = [...failures.map((one) => one.from), ...stops.filter((at) => at > start)];
    return { from: stop, to: ends.find((at) => at >= start && at <= start + ATTEMPT_MS) ?? start };
  };
  const spans = joined([...failures, ...[...(members ? [] : [from]), ...stops].map(untilConnected)]);
  // The next failure may not be logged yet.
  const isStillFailing = (span: Span): boolean => end.hasVote === false && span.to + ATTEMPT_MS >= end.at;
  return spans.map((span) => (isStillFailing(span) ? { ...span, to: Infinity } : span));
};

/** @returns oldest first */
export const statesInBoot = (boot: BootPart): NodePhase[] => {
  const [members, quorum, withoutVote] = [membersIn(boot), quorumIn(boot), withoutVoteIn(boot)];
  const rings = boot.entries.flatMap((entry) =>
    entry.kind === 'members' ? { from: entry.atMs, nodeIds: entry.nodeIds } : [],
  );
  const changes = [...members, ...quorum, ...rings].map(({ from }) => from);
  const moments = inOrder([...changes, ...withoutVote.flatMap(({ from, to }) => [from, to])]);
  return moments
    .filter((from) => from >= boot.from && from < Infinity)
    .map((from): NodePhase => {
      const step = stepAt(members, from);
      const hasNotStarted = step === members[0];
      if (!step?.value) return { from, kind: 'down', cause: hasNotStarted ? null : 'corosync_stopped' };
      const isQuorate = stepAt(quorum, from)?.value ?? false;
      const formed = stepAt(rings, from)?.nodeIds ?? boot.members ?? step.value;
      // The failures of the device before and after such a time may be one series.
      const hasWonVote = isQuorate && formed.length === 1;
      const hasVote = hasWonVote || !covers(withoutVote, from);
      return { from, kind: 'running', members: step.value, formed, isQuorate, hasVote, hasWonVote };
    });
};
