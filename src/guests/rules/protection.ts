import type { Instant } from '../../kernel/time.ts';
import type { DecidedFailure, Knowledge } from './prediction/loss.ts';
import { EVIDENCE_LASTS_MS, isProtected, predict, type Prediction } from './prediction/predict.ts';
import { isRestart, rankOf } from './prediction/reasons.ts';
import { titleOf, type Figures } from './evidence/evidence.ts';

/** What nothing checks when a guest starts, and what may go wrong afterwards. */
export const WARNINGS = {
  memory_short: 'The guests may not fit into the memory of the remaining node, which endangers its own guests too.',
  usb_device_missing: 'A guest would start without its USB device.',
} as const;

export interface Warning {
  readonly code: keyof typeof WARNINGS;
  /** Names and figures, without words. */
  readonly subject: string;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const gib = (mib: number): string => `${(mib / 1024).toFixed(1)} GiB`;

/** Each set of nodes must hold the guests that can start nowhere else. */
const memoryWarnings = (restarting: readonly Prediction[], { freeMemory }: Figures): Warning[] => {
  const sets = new Map(restarting.map(({ targets }) => [targets.toSorted().join(', '), new Set(targets)]));
  return [...sets].flatMap(([names, nodes]): Warning[] => {
    const confined = restarting.filter(({ targets }) => targets.every((node) => nodes.has(node)));
    const needed = sum(confined.map(({ guest }) => guest.memoryMiB ?? 0));
    const free = sum(freeMemory.filter(({ node }) => nodes.has(node)).map(({ mib }) => mib));
    return needed > free ? [{ code: 'memory_short', subject: `${names}: ${gib(needed)} > ${gib(free)}` }] : [];
  });
};

/** @param predictions those of one failure */
const warningsAbout = (predictions: readonly Prediction[], figures: Figures): Warning[] => {
  const restarting = predictions.filter(({ outcome }) => isRestart(outcome));
  const withUsb = restarting.filter(({ guest }) => guest.needs.some(({ kind, name }) => kind === 'usb' && !name));
  return [
    ...memoryWarnings(restarting, figures),
    ...withUsb.map(({ guest }): Warning => ({ code: 'usb_device_missing', subject: titleOf(guest) })),
  ];
};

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
