import type { JournalBoot } from '../../../corosync/tools/journal.ts';
import { SECOND_MS, MINUTE_MS } from '../../../kernel/time.ts';
import { isSameRing } from '../opinion.ts';
import { statesInBoot, type NodePhase } from './boot-states.ts';
import type { NodeCursor, NodeStatus } from './cursor.ts';
import type { EventDraft } from './event.ts';
import { covers, spanOf, stepAt } from './spans.ts';

/** What a node that answers has to say about the time since the cursor. */
export interface NodeAccount {
  /** With the start of the present boot. */
  readonly cursor: NodeCursor;
  readonly status: NodeStatus;
  readonly boots: readonly JournalBoot[];
  /** Times at which Umpire has read the node. A node that merely runs logs nothing. */
  readonly readAt: readonly number[];
}

export interface NodeContext {
  /** The time of the cursor. */
  readonly since: number;
  readonly nodeIds: readonly number[];
  readonly recorded: readonly EventDraft[];
}

/** A boot whose times are Umpire's. */
interface PlacedBoot extends JournalBoot {
  readonly start: number;
}

/** A slow reading dates a boot late, so that its first answers would seem to come from the boot before. */
const LATE_BOOT_MS = 5 * SECOND_MS;

const UNKNOWN = { kind: 'unknown' } as const;

/** A device logs a lost connection within 13 s, and Linux writes a changed page to the disk within 35 s. */
const ON_DISK_MS = MINUTE_MS;
/** After a shorter break, the device may have connected again without a word. */
const SURELY_LOGGED_MS = 20 * SECOND_MS;

/**
 * By when a node was dead whose journal ends while it had the vote. Had it lived on without the vote or without quorum, it would have
 * logged that.
 * @returns infinity if the record does not say
 */
const latestDeath = (lastSign: number, recorded: readonly EventDraft[]): number => {
  const spansOf = (kind: EventDraft['kind']) =>
    recorded.filter((event) => event.kind === kind && event.source === 'check').map(spanOf);
  // While no node answers, only the arbiter can have shown the vote to be missing, and then for all nodes.
  const byArbiter = spansOf('no_vote').flatMap((noVote) =>
    spansOf('unchecked').flatMap((unchecked) => {
      const from = Math.max(noVote.from, unchecked.from, lastSign);
      return from + SURELY_LOGGED_MS <= Math.min(noVote.to, unchecked.to) ? from + ON_DISK_MS : [];
    }),
  );
  // An earlier correction has replaced those events with this bound. A nearer one was a guess, made without the node's journal.
  const byEarlierRound = recorded.flatMap(({ kind, fromLatest, to }) =>
    kind === 'no_quorum' && fromLatest !== null && fromLatest >= lastSign + ON_DISK_MS && fromLatest !== to
      ? fromLatest
      : [],
  );
  return Math.min(...byArbiter, ...byEarlierRound);
};

/** The start of a boot is only known to a second or two, but what a reading shows was over when it arrived. */
const beforeReading = (at: number, { to }: NodeStatus): number => Math.min(at, to - 1);

/** A boot that Umpire has never seen is placed by the node's clock, corrected by how wrong that is now, if it then fits between the others. */
const placed = ({ cursor: { bootStarts }, status, boots }: NodeAccount, since: number): (PlacedBoot | null)[] => {
  const present = boots.find(({ id }) => id === status.bootId);
  const clockErrorMs = present ? present.startByNodeMs - (bootStarts[present.id] ?? NaN) : NaN;
  const all = boots.map((boot) => {
    const start = bootStarts[boot.id] ?? boot.startByNodeMs - clockErrorMs;
    const timeOf = (atMs: number): number =>
      boot === present && atMs <= status.uptimeMs ? beforeReading(start + atMs, status) : start + atMs;
    const entries = boot.entries?.map((entry) => ({ ...entry, atMs: timeOf(entry.atMs) })) ?? null;
    return { ...boot, start, entries, firstMs: start + boot.firstMs, lastMs: start + boot.lastMs };
  });
  return all.map((boot, index) => {
    const [earlier, later] = [all.slice(0, index), all.slice(index + 1)];
    const fits =
      boot.firstMs >= since &&
      earlier.every(({ id, lastMs }) => !(id in bootStarts) || lastMs <= boot.firstMs) &&
      later.every(({ firstMs }) => boot.lastMs <= firstMs);
    return boot.id in bootStarts || fits ? boot : null;
  });
};

const statesOf = (boot: PlacedBoot, account: NodeAccount, { since, nodeIds, recorded }: NodeContext): NodePhase[] => {
  const { cursor, status } = account;
  const isFirst = boot.id === cursor.bootId;
  const from = Math.max(since, boot.firstMs);
  // The journal has been rotated since the cursor. What remains can be used only if all was well when it begins.
  const hasLostItsStart = isFirst && from > since && covers(recorded.map(spanOf), from);
  if (boot.entries === null || hasLostItsStart) return [{ from, ...UNKNOWN }];
  const reading = { at: beforeReading(boot.start + status.uptimeMs, status), hasVote: status.hasVote };
  const end = boot.id === status.bootId ? reading : { at: boot.lastMs };
  const states = statesInBoot({ from, members: isFirst ? nodeIds : null, entries: boot.entries, end });
  return isComplete(boot, states, cursor, status) ? states : [{ from, ...UNKNOWN }];
};

/** The last lines before a power cut may never reach the disk, so its time has only bounds. */
const afterBoot = (
  boot: PlacedBoot,
  last: NodePhase,
  next: PlacedBoot | null,
  { readAt }: NodeAccount,
  { recorded }: NodeContext,
): NodePhase => {
  const from = Math.max(boot.lastMs, last.from);
  if (next === null || last.kind === 'unknown') return { from, ...UNKNOWN };
  if (last.kind === 'down') return { from, kind: 'down', cause: boot.wasShutDown ? 'shut_down' : 'crashed' };
  const lastSign = Math.max(from, ...readAt.filter((at) => at < next.firstMs - LATE_BOOT_MS));
  const latest = Math.min(next.firstMs, last.hasVote ? latestDeath(lastSign + 1, recorded) : Infinity);
  // What it logged last has held for a moment at least, so an absence that had just ended stays an event of its own.
  return { from: lastSign + 1, kind: 'down', cause: 'crashed', latest, hadLostQuorum: !last.isQuorate };
};

/** Without a journal, a new boot id still proves that the node was down just before that boot. */
const provenByBootId = ({ cursor, status }: NodeAccount, since: number): NodePhase[] => {
  const start = cursor.bootStarts[status.bootId] ?? since;
  if (status.bootId === cursor.bootId || start - SECOND_MS <= since) return [];
  return [
    { from: start - SECOND_MS, kind: 'down', cause: null },
    { from: start, ...UNKNOWN },
  ];
};

/** What a node has been doing since the cursor, oldest first. The time before the first state is unknown. */
export const statesOfNode = (account: NodeAccount, surroundings: NodeContext): NodePhase[] => {
  const { since, nodeIds } = surroundings;
  if (account.status.mark === account.cursor.mark)
    return [{ from: since, kind: 'running', members: nodeIds, isQuorate: true, hasVote: true }];
  const boots = placed(account, since);
  if (boots.at(-1)?.id !== account.status.bootId) return provenByBootId(account, since);
  return boots.flatMap((boot, index) => {
    const states = boot ? statesOf(boot, account, surroundings) : [];
    const [last, next] = [states.at(-1), boots[index + 1]];
    return boot && last && next !== undefined
      ? [...states, afterBoot(boot, last, next, account, surroundings)]
      : states;
  });
};

/** The start of a boot, and with it each time in its journal, is known only this exactly. */
const ERROR_MS = 3 * SECOND_MS;

const hasRing = ({ id, entries }: JournalBoot, cursor: NodeCursor, { ringId }: NodeStatus): boolean => {
  const rings = (entries ?? []).flatMap((entry) => (entry.kind === 'ring' ? entry.ringId : []));
  const known = [...(id === cursor.bootId ? [cursor.ringId] : []), ...rings];
  return known.some((ring) => ring !== null && ringId !== null && isSameRing(ring, ringId));
};

/** The journal is read after corosync, so it may have gone on. */
const hasMembersAndQuorum = (states: readonly NodePhase[], { from, members, isQuorate }: NodeStatus): boolean => {
  const since = stepAt(states, from - ERROR_MS)?.from ?? 0;
  return states.some(
    (state) =>
      state.from >= since &&
      state.kind === 'running' &&
      state.isQuorate === isQuorate &&
      (state.formed ?? state.members).length === members.length,
  );
};

/** A device does not log that it lacks the vote at once, so only the opposite proves that a line is missing. */
const hasVote = (last: NodePhase | undefined, status: NodeStatus): boolean =>
  last?.kind !== 'running' ||
  last.hasVote ||
  !status.hasVote ||
  status.isDeviceDown === true ||
  last.from >= status.from - ERROR_MS;

/**
 * A missing line proves nothing. So the journal of the present boot counts only if it ends in what the reading shows, and that of any
 * other only if it has corosync's lines beside systemd's.
 */
const isComplete = (
  boot: JournalBoot,
  states: readonly NodePhase[],
  cursor: NodeCursor,
  status: NodeStatus,
): boolean => {
  if (boot.id !== status.bootId) {
    const has = (wanted: string): boolean => (boot.entries ?? []).some(({ kind }) => kind === wanted);
    return boot.id === cursor.bootId || has('ring') || !has('device_start');
  }
  if (status.ringId === null) return states.some(({ kind }) => kind === 'down');
  return hasRing(boot, cursor, status) && hasMembersAndQuorum(states, status) && hasVote(states.at(-1), status);
};
