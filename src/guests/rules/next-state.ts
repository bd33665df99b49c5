import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { HOUR_MS, instant, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { validConfirmations, type Confirmation } from './confirmations.ts';
import { titleOf, type GuestEvidence, type Figures, type NodeReport, type Guest } from './evidence/evidence.ts';
import type { ReportProblem } from './evidence/facts.ts';
import { evidenceFrom } from './evidence/read-report.ts';
import type { DecidedFailure, Knowledge } from './prediction/loss.ts';
import { EVIDENCE_LASTS_MS, isProtected, type Prediction } from './prediction/predict.ts';
import { protectionOf, type Tally } from './protection.ts';
import { downGuestsIn, recoveryOf, type DownGuest } from './recovery.ts';
import { because, type GuestReason, type ReasonCode } from './prediction/reasons.ts';

/** A guest that was protected, and no longer is. */
interface Lapse {
  readonly guestId: number;
  readonly title: string;
  readonly since: Instant;
  readonly reason: GuestReason;
}

interface Lapses {
  /** The guests that have been protected at some time, and are still under HA. */
  readonly onceProtected: readonly number[];
  readonly open: readonly Lapse[];
}

const NO_LAPSES: Lapses = { onceProtected: [], open: [] };

/** They concern the whole cluster, and other alerts report them. */
const REPORTED_ELSEWHERE: readonly ReasonCode[] = ['no_quorum', 'ha_disarmed', 'ha_frozen'];

/**
 * Taking a guest out of HA or stopping it is deliberate. A guest that has never been protected is only listed.
 * @param predictions for the guests that are needed
 */
const lapsesAfter = (
  before: Lapses,
  guests: readonly Guest[],
  predictions: readonly Prediction[],
  now: Instant,
): Lapses => {
  const underHa = new Set(guests.filter(({ ha }) => ha !== null).map(({ id }) => id));
  const protectedNow = predictions.filter(isProtected).map(({ guest }) => guest.id);
  const onceProtected = new Set([...before.onceProtected.filter((id) => underHa.has(id)), ...protectedNow]);
  const earlier = new Map(before.open.map((lapse) => [lapse.guestId, lapse]));
  const open = predictions.flatMap(({ guest, reasons }): Lapse[] => {
    const own = reasons.filter(({ code }) => !REPORTED_ELSEWHERE.includes(code));
    const known = earlier.get(guest.id);
    // Without quorum nothing else is evaluated, so a lapse has not ended.
    const lasts = own.length > 0 || (known !== undefined && reasons[0]?.code === 'no_quorum');
    if (!lasts || !onceProtected.has(guest.id) || own.some(({ code }) => code === 'not_under_ha')) return [];
    const reason = own[0] ?? known?.reason ?? because('no_quorum');
    return [{ guestId: guest.id, title: titleOf(guest), since: known?.since ?? now, reason }];
  });
  return { onceProtected: [...onceProtected].toSorted((a, b) => a - b), open };
};

/** This leaves time for two more attempts before the evidence is too old. */
export const EVERY_MS = 10 * MINUTE_MS;
const AGAIN_MS = 2 * MINUTE_MS;
/** HA needs about three minutes to recover a guest. The loop adds up to 20 seconds. */
const AFTER_FAILURE = { everyMs: 45_000, forMs: 30 * MINUTE_MS };
/** For this long after a node is back, the start of a guest counts as its recovery. */
const FOLLOWED_MS = HOUR_MS;

/** Why the last reading gave no new evidence. `refused`: the gate of a restricted node has no permit for the script. */
export type ReadingProblem = ReportProblem | 'node_absent' | 'refused';

/** All that is stored about the guests of a cluster, apart from the evidence. */
export interface State {
  /** When all nodes last confirmed the evidence. */
  readonly readAt: Instant | null;
  readonly triedAt: Instant;
  readonly dueAt: Instant;
  readonly problem: ReadingProblem | null;
  readonly figures: Figures;
  /** For the cluster with all its votes. */
  readonly tally: Tally | null;
  readonly notNeeded: readonly number[];
  readonly confirmations: readonly Confirmation[];
  readonly lapses: Lapses;
  readonly down: readonly DownGuest[];
  /** The start of the oldest failure after which guests are still awaited. Its end may yet be corrected to an earlier time. */
  readonly followedSince: Instant | null;
}

export const firstState = (at: Instant): State => ({
  readAt: null,
  triedAt: at,
  dueAt: at,
  problem: null,
  figures: { freeMemory: [], replicas: [] },
  tally: null,
  notNeeded: [],
  confirmations: [],
  lapses: NO_LAPSES,
  down: [],
  followedSince: null,
});

export const knowledgeOf = (state: State | null, evidence: GuestEvidence | null): Knowledge | null =>
  state?.readAt && evidence
    ? {
        ...evidence,
        ...state.figures,
        readAt: state.readAt,
        confirmed: state.confirmations.map(({ guestId }) => guestId),
      }
    : null;

/** The events that a reading may add to are those that had not ended by then. */
export const eventsNeededSince = ({ readAt, followedSince, triedAt }: State): Instant =>
  instant(Math.min(readAt ?? triedAt, followedSince ?? Infinity));

/** What one attempt to read all nodes of a cluster has brought. */
export interface Reading {
  readonly at: Instant;
  /** One for each node. */
  readonly results: readonly (NodeReport | ReadingProblem)[];
  /** The loss of each node of the healthy cluster. */
  readonly failures: readonly DecidedFailure[];
  /** The nodes for which somebody has requested HA's maintenance mode. */
  readonly drained: readonly string[];
  /** The reboot locks that were held during the events. */
  readonly locks?: readonly KnownLock[];
}

/** Evaluates the evidence. The mark of a guest that was deleted must not pass to the next one with its id. */
export const evaluated = (state: State, knowledge: Knowledge, failures: readonly DecidedFailure[]): State => {
  const { setup, readAt } = knowledge;
  const existing = new Set(setup.guests.map(({ id }) => id));
  const notNeeded = state.notNeeded.filter((id) => existing.has(id));
  const confirmations = validConfirmations(state.confirmations, setup);
  const confirmed = confirmations.map(({ guestId }) => guestId);
  const { verdict, counts, predictions } = protectionOf({ ...knowledge, confirmed }, failures, notNeeded, readAt);
  const needed = predictions.filter(({ guest }) => !notNeeded.includes(guest.id));
  return {
    ...state,
    tally: { verdict, counts },
    notNeeded,
    confirmations,
    lapses: lapsesAfter(state.lapses, setup.guests, needed, readAt),
    down: state.down.filter(({ guestId }) => !notNeeded.includes(guestId)),
  };
};

const afterFailures = (state: State, before: Knowledge, reading: Reading, events: readonly ClusterEvent[]) => {
  const reports = reading.results.filter((result) => typeof result !== 'string');
  const setup = reports.find(({ isQuorate }) => isQuorate)?.setup;
  if (!setup) return null;
  const aftermath = { at: reading.at, setup, reports, drained: reading.drained, locks: reading.locks, events };
  const isFollowed = ({ kind, nodeName, guests, to }: ClusterEvent): boolean =>
    kind === 'node_down' && nodeName !== null && (Boolean(guests) || to === null || to > before.readAt);
  const followed = events.map((one) =>
    isFollowed(one) ? { ...one, guests: recoveryOf(one, before, aftermath) } : one,
  );
  // The return of the node must not restart the wait for a guest that HA has left down all along.
  const earlier = new Map(state.down.map((guest) => [guest.guestId, guest]));
  const down = downGuestsIn({ ...aftermath, events: followed })
    .filter(({ guestId }) => !state.notNeeded.includes(guestId))
    .map((guest) => ({ ...guest, since: earlier.get(guest.guestId)?.since ?? guest.since }));
  const isAwaited = ({ guests, to }: ClusterEvent): boolean =>
    (guests ?? []).some(({ id, state: own }) => {
      const isRecent = to === null || reading.at - to < FOLLOWED_MS;
      return own === 'down' && (isRecent || down.some(({ guestId }) => guestId === id));
    });
  return { events: followed, down, followedSince: followed.find(isAwaited)?.from ?? null };
};

const problemIn = (results: Reading['results']): ReadingProblem => {
  if (results.some((result) => typeof result !== 'string' && result.isOutdated)) return 'refused';
  const hasQuorum = results.every((result) => typeof result === 'string' || result.isQuorate);
  return results.find((result) => typeof result === 'string') ?? (hasQuorum ? 'unreadable' : 'node_absent');
};

const pauseAfter = (state: State, evidence: GuestEvidence | null, events: readonly ClusterEvent[]): number => {
  const { readAt, triedAt, problem, followedSince } = state;
  const isFresh = ({ kind, from, to }: ClusterEvent): boolean =>
    kind === 'node_down' && triedAt - (to ?? from) < AFTER_FAILURE.forMs;
  if (followedSince !== null && events.some(isFresh)) return AFTER_FAILURE.everyMs;
  if (problem !== null) return readAt !== null && triedAt - readAt < EVIDENCE_LASTS_MS ? AGAIN_MS : EVERY_MS;
  // A job disarms HA for some seconds, and an upgrade freezes guests.
  const isPaused = evidence?.setup.isHaDisarmed || evidence?.setup.guests.some(({ ha }) => ha?.state === 'freeze');
  return isPaused ? AGAIN_MS : EVERY_MS;
};

/**
 * The evidence is replaced only by a reading of all nodes. So it outlasts the failure of one, when it is needed most.
 * @param events those since `eventsNeededSince`, oldest first
 * @returns the same events in the same order, with their guests
 */
export const nextState = (
  before: State,
  stored: GuestEvidence | null,
  reading: Reading,
  events: readonly ClusterEvent[],
): { readonly state: State; readonly evidence: GuestEvidence | null; readonly events: readonly ClusterEvent[] } => {
  const { at, results, failures } = reading;
  const known = knowledgeOf(before, stored);
  const { events: followed = events, ...recovery } = (known && afterFailures(before, known, reading, events)) ?? {};
  const reports = results.filter((result) => typeof result !== 'string');
  const fresh = evidenceFrom(reports, results.length);
  const problem = fresh ? null : problemIn(results);
  const tried = { ...before, ...recovery, triedAt: at, problem };
  const state = fresh
    ? evaluated(
        { ...tried, readAt: at, figures: fresh.figures },
        { ...fresh.evidence, ...fresh.figures, readAt: at },
        failures,
      )
    : tried;
  const evidence = fresh?.evidence ?? stored;
  return { state: { ...state, dueAt: plus(at, pauseAfter(state, evidence, followed)) }, evidence, events: followed };
};
