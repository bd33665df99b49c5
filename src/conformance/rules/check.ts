import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { CONFORMANCE, type CheckCode } from '../../kernel/findings/conformance.ts';
import type { Fix } from './fixes.ts';

/** `unknown`: the host could not be read, or its output was not understood. That never counts as `met` (invariant 21). */
export const CHECK_RESULTS = ['met', 'failed', 'unknown'] as const;
export type CheckResult = (typeof CHECK_RESULTS)[number];

/** The values on which a result is based: an argument list, a user id, a line. Never a secret. */
export type CheckEvidence = Readonly<Record<string, string | number | boolean | null | readonly string[]>>;

export type CheckVerdict =
  | { readonly result: 'met' | 'unknown'; readonly evidence: CheckEvidence }
  | { readonly result: 'failed'; readonly evidence: CheckEvidence; readonly mend: string; readonly action?: Action };

export const met = (evidence: CheckEvidence): CheckVerdict => ({ result: 'met', evidence });
export const unknown = (evidence: CheckEvidence): CheckVerdict => ({ result: 'unknown', evidence });
/** For a host or daemon that could not be reached, which has an alert of its own. */
export const unreached = ({ code, message }: Finding): CheckVerdict => unknown({ finding: code, message });
export const failed = (fix: Fix, evidence: CheckEvidence): CheckVerdict =>
  typeof fix === 'string' ? { result: 'failed', mend: fix, evidence } : { result: 'failed', ...fix, evidence };
export const metIf = (holds: boolean, fix: Fix, evidence: CheckEvidence): CheckVerdict =>
  holds ? met(evidence) : failed(fix, evidence);

/** A rule that hosts must meet. */
export interface Check<Seen> {
  /** Its title is in the catalogue. */
  readonly code: CheckCode;
  readonly check: (seen: Seen) => CheckVerdict;
}

/** The result of a check. */
export interface CheckedNow {
  readonly code: FindingCode;
  readonly title: string;
  readonly result: CheckResult;
  /** The host or the qnetd instance. */
  readonly subject: string;
  readonly evidence: CheckEvidence;
  /** How to fix it; null unless the check has failed. */
  readonly mend: string | null;
  /** If the fix is one command of Umpire. */
  readonly action: Action | null;
}

/** Whether it is unknown only because the host could not be reached. */
export const isUnreached = ({ result, evidence }: Pick<CheckedNow, 'result' | 'evidence'>): boolean =>
  result === 'unknown' && 'finding' in evidence;

export type Probed<Seen> = { readonly seen: Seen } | { readonly unreachable: Finding };

/** Runs all checks for one host or instance. If it could not be reached, every result is unknown. */
export const runChecks = <Seen>(
  checks: readonly Check<Seen>[],
  subject: string,
  probed: Probed<Seen>,
): readonly CheckedNow[] =>
  checks.map(({ code, check }) => {
    const { title } = CONFORMANCE[code];
    const verdict = 'seen' in probed ? check(probed.seen) : unreached(probed.unreachable);
    const mend = verdict.result === 'failed' ? clipped(verdict.mend, MAX_FIX_LENGTH) : null;
    const action = verdict.result === 'failed' ? (verdict.action ?? null) : null;
    return { code, title, result: verdict.result, subject, evidence: bounded(verdict.evidence), mend, action };
  });

const MAX_TEXT = 300;
const MAX_ITEMS = 20;
/** Enough for a firewall with the addresses of a thousand nodes. */
const MAX_FIX_LENGTH = 40_000;

/** The output of a host cannot be trusted, so this removes control characters and limits the length. */
const bounded = (evidence: CheckEvidence): CheckEvidence =>
  Object.fromEntries(
    Object.entries(evidence).map(([name, value]) => [
      name,
      typeof value === 'string' ? printable(value) : isList(value) ? limited(value) : value,
    ]),
  );

const isList = (value: CheckEvidence[string]): value is readonly string[] => Array.isArray(value);

const limited = (items: readonly string[]): readonly string[] => {
  const more = items.length - MAX_ITEMS;
  const first = items.slice(0, MAX_ITEMS).map(printable);
  return more > 0 ? [...first, `… and ${more} more`] : first;
};

export const clipped = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;
const printable = (text: string): string => clipped(text.replaceAll(/[\p{Cc}\u2028\u2029]/gu, '\uFFFD'), MAX_TEXT);
