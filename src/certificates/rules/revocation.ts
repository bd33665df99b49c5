import { error, type Finding } from '../../kernel/finding.ts';
import { MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { SerialNumber } from './serial.ts';
import { type Validity, wholeSecond } from './profile.ts';

/**
 * The reasons for a revocation, with their codes in RFC 5280, 5.3.1. As the RFC recommends, `unspecified` has no code. Reasons for CAs and
 * `certificateHold`, which can be lifted again, are not supported.
 */
export const REVOCATION_REASONS = {
  unspecified: null,
  keyCompromise: 1,
  affiliationChanged: 3,
  superseded: 4,
  cessationOfOperation: 5,
  privilegeWithdrawn: 9,
} as const;
export type RevocationReason = keyof typeof REVOCATION_REASONS;

/** The reason for a code of RFC 5280; `unspecified` for no code or an unsupported one. */
export const reasonOf = (code: number | null): RevocationReason =>
  (Object.keys(REVOCATION_REASONS) as RevocationReason[]).find((reason) => REVOCATION_REASONS[reason] === code) ??
  'unspecified';

export interface RevokedEntry {
  readonly serial: SerialNumber;
  readonly revokedAt: Instant;
  readonly reason: RevocationReason;
}

/** A revocation list for a CA to sign. */
export interface RevocationListOrder {
  /** From 1, increased for each list of the CA. */
  readonly number: number;
  readonly thisUpdate: Instant;
  readonly nextUpdate: Instant;
  readonly entries: readonly RevokedEntry[];
}

/** Jobs only run if the clocks of service and arbiter differ by at most 30 s, so no list or entry is in the arbiter's future. */
const BACKDATE_MS = MINUTE_MS;

/** The time to write for a list or an entry that is made now. */
export const revocationTime = (now: Instant): Instant => wholeSecond(plus(now, -BACKDATE_MS));

/**
 * `thisUpdate` of a new list. NSS only accepts a list that is at least a second newer than the one it has (SEC_ERROR_OLD_CRL, measured
 * with NSS 3.87).
 * @param before `thisUpdate` of the CA's previous list, or null
 */
export const nextThisUpdate = (now: Instant, before: Instant | null): Instant => {
  const wanted = revocationTime(now);
  return before !== null && before >= wanted ? plus(before, SECOND_MS) : wanted;
};

/**
 * Checks a list before it is signed: each serial once, no revocation after the list begins, and no end after the CA's own. Lists are valid
 * as long as their CA, so that none has to be renewed just because time passes.
 */
export const judgeList = (order: RevocationListOrder, issuer: Validity): readonly Finding[] => {
  const findings: Finding[] = [];
  const refuse = (why: string) =>
    findings.push(error('revocation_list_refused', 'revocationList', { number: order.number, detail: why }));
  if (!Number.isSafeInteger(order.number) || order.number < 1) refuse('The number of the list must be at least 1.');
  if (order.thisUpdate >= order.nextUpdate) refuse('The list would expire before it becomes valid.');
  if (order.nextUpdate > issuer.notAfter) refuse('The list would be valid for longer than its CA.');
  if (new Set(order.entries.map(({ serial }) => serial)).size !== order.entries.length)
    refuse('The list contains a certificate twice.');
  if (order.entries.some(({ revokedAt }) => revokedAt > order.thisUpdate))
    refuse('The list contains a revocation that is later than the list.');
  return findings;
};
