import type { Instant } from '../../kernel/time.ts';
import type { DecidedFailure, Knowledge } from './prediction/loss.ts';
import { EVIDENCE_LASTS_MS, isProtected, predict, type Prediction } from './prediction/predict.ts';
import { isRestart, rankOf } from './prediction/reasons.ts';
import { warningsAbout, type Warning } from './prediction/warnings.ts';

/** `exposed`: a guest is known not to be protected. `not_applicable`: the cluster is not Proxmox VE. */
export const GUEST_VERDICTS = ['protected', 'exposed', 'unknown', 'not_applicable'] as const;
export type GuestVerdict = (typeof GUEST_VERDICTS)[number];

/** Only guests that are needed count. */
export interface GuestCounts {
  readonly total: number;
  /** They start by themselves, also with outdated data. */
  readonly restarting: number;
  readonly protected: number;
  readonly unknown: number;
  /** Those that are protected because a person has confirmed it. */
  readonly confirmed?: number;
}

export interface Tally {
  readonly verdict: GuestVerdict;
  readonly counts: GuestCounts;
}

/** What one failure, or the worst of several, would do to the guests of a cluster. */
export interface Protection extends Tally {
  readonly predictions: readonly Prediction[];
  readonly warnings: readonly Warning[];
}

export const NO_GUESTS: GuestCounts = { total: 0, restarting: 0, protected: 0, unknown: 0 };

const countsOf = (needed: readonly Prediction[], confirmed: readonly number[] = []): GuestCounts => ({
  total: needed.length,
  restarting: needed.filter(({ outcome }) => isRestart(outcome)).length,
  protected: needed.filter(isProtected).length,
  unknown: needed.filter(({ outcome }) => outcome === 'unknown').length,
  confirmed: needed.filter((one) => isProtected(one) && confirmed.includes(one.guest.id)).length,
});

const verdictOn = (counts: GuestCounts, isInDoubt: boolean): GuestVerdict => {
  if (counts.protected + counts.unknown < counts.total) return 'exposed';
  return counts.unknown > 0 || isInDoubt ? 'unknown' : 'protected';
};

const worstForEachGuest = (predictions: readonly Prediction[]): Prediction[] =>
  [...Map.groupBy(predictions, ({ guest }) => guest.id).values()]
    .flatMap((own) =>
      own.toSorted((a, b) => rankOf(b.outcome) - rankOf(a.outcome) || b.reasons.length - a.reasons.length).slice(0, 1),
    )
    .toSorted((a, b) => a.guest.id - b.guest.id);

export const protectionOf = (
  knowledge: Knowledge,
  failures: readonly DecidedFailure[],
  notNeeded: readonly number[],
  now: Instant,
): Protection => {
  const each = failures.map((failure) => predict(knowledge, failure, now));
  const predictions = worstForEachGuest(each.flat());
  const all = each.flatMap((own) => warningsAbout(own, knowledge));
  const warnings = [...new Map(all.map((warning) => [warning.code + warning.subject, warning])).values()];
  const counts = countsOf(
    predictions.filter(({ guest }) => !notNeeded.includes(guest.id)),
    knowledge.confirmed,
  );
  const isInDoubt = now - knowledge.readAt > EVIDENCE_LASTS_MS || warnings.some(({ code }) => code === 'memory_short');
  return { verdict: verdictOn(counts, isInDoubt), counts, predictions, warnings };
};

/**
 * The tally of a cluster now, from the one that was stored for the healthy cluster.
 * @param keepsQuorum whether it would keep its quorum after the loss of any node; null if that is unknown
 */
export const tallyNow = (
  stored: (Tally & { readonly readAt: Instant }) | null,
  keepsQuorum: boolean | null,
  now: Instant,
): Tally => {
  if (!stored) return { verdict: 'unknown', counts: NO_GUESTS };
  const { verdict, counts, readAt } = stored;
  if (keepsQuorum === false && counts.total > 0)
    return { verdict: 'exposed', counts: { ...NO_GUESTS, total: counts.total } };
  if (keepsQuorum !== null && now - readAt <= EVIDENCE_LASTS_MS) return { verdict, counts };
  const doubted = { ...NO_GUESTS, total: counts.total, unknown: counts.unknown + counts.restarting };
  return { verdict: verdictOn(doubted, true), counts: doubted };
};
