import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import type { GuestRecovery } from '../../../votes/rules/events/guest-recovery.ts';
import { isInUse, shouldHaRun, type Guest } from '../evidence/evidence.ts';
import { lossIn, type DecidedFailure, type Knowledge, type Loss } from './loss.ts';
import { placementsIn, type Placement } from './placement.ts';
import {
  because,
  CONFIRMABLE,
  isRestart,
  rankOf,
  REASONS,
  worstOf,
  type GuestOutcome,
  type GuestReason,
} from './reasons.ts';
import { Starts, type Start } from './start.ts';

export const EVIDENCE_LASTS_MS = 15 * MINUTE_MS;
/** More would not help the reader. */
const MOST_REASONS = 5;

/** What a failure does to one guest. */
export interface Prediction {
  readonly guest: Guest;
  readonly outcome: GuestOutcome;
  /** Empty only if it is protected. */
  readonly reasons: readonly GuestReason[];
  /** The nodes on one of which it starts, or can be started. */
  readonly targets: readonly string[];
  /** Of the replica from which it starts. */
  readonly copyAt: Instant | null;
}

const withoutStart = (guest: Guest, reasons: readonly GuestReason[]): Prediction => {
  const outcome = worstOf(reasons.map(({ code }) => REASONS[code].outcome));
  return { guest, outcome, reasons, targets: [], copyAt: null };
};

/** Best first, and among those the one with the newest data. */
const inOrder = (starts: readonly Start[]): Start[] =>
  starts.toSorted((a, b) => rankOf(a.outcome) - rankOf(b.outcome) || (b.copyAt ?? 0) - (a.copyAt ?? 0));

/** A person picks the best node. */
const byHand = (guest: Guest, best: Start): Prediction => {
  const reasons = [...best.reasons, because('not_under_ha')];
  if (!isRestart(best.outcome)) return withoutStart(guest, reasons);
  return { guest, outcome: 'by_hand', reasons, targets: [best.node], copyAt: best.copyAt };
};

/** HA may pick the worst node. */
const byHa = (guest: Guest, starts: readonly Start[], best: Start): Prediction => {
  const { outcome, reasons, copyAt } = starts.at(-1) ?? best;
  if (isRestart(outcome)) return { guest, outcome, reasons, targets: starts.map(({ node }) => node), copyAt };
  if (best.outcome === outcome) return withoutStart(guest, reasons);
  return { ...withoutStart(guest, [because('target_decides'), ...reasons]), outcome: 'unknown' };
};

const afterStop = (guest: Guest, placement: Placement | null, starts: Starts, loss: Loss): Prediction => {
  const targets = placement && 'targets' in placement ? placement.targets : loss.survivors;
  const tried = inOrder(targets.map((target) => starts.on(target, guest)));
  const [best] = tried;
  if (!best) return withoutStart(guest, [because('no_quorum')]);
  if (!placement) return byHand(guest, best);
  // List all reasons, because fixing only the first would not help.
  return 'reason' in placement ? withoutStart(guest, [placement.reason, ...best.reasons]) : byHa(guest, tried, best);
};

/** Invariant 45: a guest is said to start only on evidence. What is known to stop it still holds. */
const doubted = (prediction: Prediction, doubts: readonly GuestReason[]): Prediction =>
  doubts.length === 0 || prediction.outcome === 'stays_down'
    ? prediction
    : withoutStart(prediction.guest, [...doubts, ...prediction.reasons]);

/** What a failure would do to the guests that it stops: those on the lost nodes, and those whose storage is there. */
export const predict = (knowledge: Knowledge, failure: DecidedFailure, now: Instant): Prediction[] => {
  const loss = lossIn(knowledge, failure);
  if (loss.lost.size === 0) return [];
  const [starts, placementOf] = [new Starts(loss), placementsIn(loss)];
  const isOutdated = now - knowledge.readAt > EVIDENCE_LASTS_MS || knowledge.nodes.some(({ sources }) => !sources);
  const doubts = [
    ...(isOutdated ? [because('evidence_outdated')] : []),
    ...(failure.quorate === null ? [because('quorum_unknown')] : []),
  ];
  const predictionsFor = (guest: Guest): Prediction[] => {
    if (loss.lost.has(guest.node)) {
      const placement = guest.ha && shouldHaRun(guest) ? placementOf(guest.id, guest.ha) : null;
      return [doubted(afterStop(guest, placement, starts, loss), doubts)];
    }
    const stalls = starts.stalls(guest);
    return stalls.length > 0 ? [withoutStart(guest, stalls)] : [];
  };
  return knowledge.setup.guests
    .filter(isInUse)
    .flatMap(predictionsFor)
    .map((prediction) => ({ ...prediction, reasons: prediction.reasons.slice(0, MOST_REASONS) }));
};

export const isProtected = ({ reasons }: Pick<Prediction, 'reasons'>): boolean => reasons.length === 0;

export const isConfirmable = ({ outcome, reasons }: Pick<Prediction, 'outcome' | 'reasons'>): boolean =>
  outcome === 'unknown' && reasons.some(({ code }) => CONFIRMABLE.includes(code));

/** What starts a guest by hand. Its own node must be off, or it would run twice. */
export const actionOf = ({ guest, outcome, targets: [host] }: Prediction): GuestRecovery['action'] => {
  if (outcome !== 'by_hand' || host === undefined) return null;
  const [folder, program] = guest.type === 'vm' ? ['qemu-server', 'qm'] : ['lxc', 'pct'];
  const move = `mv /etc/pve/nodes/${guest.node}/${folder}/${guest.id}.conf /etc/pve/nodes/${host}/${folder}/`;
  // Only HA removes the lock that a backup has left. `pct unlock` fails without one.
  const steps = [move, ...(guest.isLocked ? [`${program} unlock ${guest.id}`] : []), `${program} start ${guest.id}`];
  return { host, command: steps.join(' && ') };
};
