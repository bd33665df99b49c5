import { HOUR_MS, MINUTE_MS, plus, earliestOf, type Instant } from '../../kernel/time.ts';
import { isUnreached, type CheckedNow, type CheckResult } from './check.ts';
import { dueAfter, outcomeOf, type Due, type CheckOutcome } from './due.ts';

/** A check result with its history. */
export interface StoredCheck extends CheckedNow, Due {
  /** Since when the check has had this result. */
  readonly since: Instant;
  /** The last result that was not unknown; null if there was none. */
  readonly known: { readonly result: Exclude<CheckResult, 'unknown'>; readonly since: Instant } | null;
  /** How many times in a row the host was reached but the result was unknown. */
  readonly unjudged: number;
}

export const CONFORMANCE_STATES = ['conformant', 'not-conformant', 'unknown'] as const;
export type ConformanceState = (typeof CONFORMANCE_STATES)[number];

/**
 * One failed check makes the subject non-conformant; otherwise one unknown check makes it unknown (invariant 21).
 * A check that is only due does neither.
 */
export const conformanceState = (checks: readonly Pick<StoredCheck, 'result' | 'isDue'>[]): ConformanceState => {
  const outcomes = checks.map(outcomeOf);
  if (outcomes.includes('failed')) return 'not-conformant';
  return outcomes.length === 0 || outcomes.includes('unknown') ? 'unknown' : 'conformant';
};

/** `from` is null for a new check. */
export interface CheckChange {
  readonly code: string;
  readonly subject: string;
  readonly from: CheckOutcome | null;
  readonly to: CheckOutcome;
}

const keyOf = ({ code, subject }: Pick<CheckedNow, 'code' | 'subject'>): string => `${code}\n${subject}`;

/** Combines new results with the history of the previous ones. */
export const keepChecks = (
  now: Instant,
  checks: readonly CheckedNow[],
  before: readonly StoredCheck[],
): { readonly kept: readonly StoredCheck[]; readonly changes: readonly CheckChange[] } => {
  const past = new Map(before.map((check) => [keyOf(check), check]));
  const kept = checks.map((check): StoredCheck => {
    const last = past.get(keyOf(check));
    const evaluated = { ...check, ...dueAfter(check, last) };
    const since = last && outcomeOf(last) === outcomeOf(evaluated) ? last.since : now;
    const current = { ...evaluated, since };
    if (check.result === 'unknown') {
      const unjudged = (last?.unjudged ?? 0) + (isUnreached(check) ? 0 : 1);
      return { ...current, known: last?.known ?? null, unjudged };
    }
    // A failure does not date back to the time in which the check was only due.
    const isSame = last?.known?.result === check.result && last.isDue === current.isDue;
    return { ...current, known: { result: check.result, since: isSame ? last.known.since : now }, unjudged: 0 };
  });
  const changes = kept.flatMap((check): CheckChange[] => {
    const last = past.get(keyOf(check));
    const [from, to] = [last ? outcomeOf(last) : null, outcomeOf(check)];
    return from === to ? [] : [{ code: check.code, subject: check.subject, from, to }];
  });
  return { kept, changes };
};

/** One unknown result may be due to a change on the host at that moment. After two in a row, a person must look into it. */
const UNKNOWN_RESULTS_TO_REPORT = 2;

/** Unknown now, and met before. */
const wasMet = ({ result, known }: StoredCheck): boolean => result === 'unknown' && known?.result === 'met';

/** It was met before, but can no longer be checked. The same change may have broken it. */
export const isNoLongerCheckable = (check: StoredCheck): boolean =>
  wasMet(check) && check.unjudged >= UNKNOWN_RESULTS_TO_REPORT;

/** It was met before, and is unknown for the first time. Another check shows whether that lasts. */
export const needsRecheck = (check: StoredCheck): boolean => wasMet(check) && check.unjudged === 1;

/** Longer than the reboot of a node may take, during which a check can fail without a fault. */
export const CONFIRM_AFTER_MS = 11 * MINUTE_MS;

/** When the checks that have only just failed are due to be confirmed; null if there is none. */
export const confirmationAt = (checks: readonly StoredCheck[], now: Instant): Instant | null => {
  const times = checks
    .filter((check) => outcomeOf(check) === 'failed')
    .map(({ since }) => plus(since, CONFIRM_AFTER_MS));
  return earliestOf(times.filter((at) => at > now));
};

export const EVERY_MS = 6 * HOUR_MS;
/** Spreads checks that began at the same time, for example when the service started. */
const SPREAD_MS = 30 * MINUTE_MS;
const SOON_MS = HOUR_MS;

/**
 * When a subject must be checked again.
 * @param id its UUID, whose last digits are random
 * @param isSoon whether to check it sooner, because some results are unknown
 */
export const nextCheckAt = (id: string, isSoon: boolean, now: Instant): Instant => {
  const share = Number.parseInt(id.slice(-4), 16) / 0xffff;
  const early = Number.isFinite(share) ? share * SPREAD_MS : 0;
  return plus(now, isSoon ? SOON_MS : EVERY_MS - early);
};
