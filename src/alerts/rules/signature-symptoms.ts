import type { Instant } from '../../kernel/time.ts';
import { isUrgent, type RenewalReason } from '../../renewal/rules/reasons.ts';
import { bad, type Symptom } from './symptom.ts';

/** A renewal that waits for the signature. */
export interface WaitingRenewal {
  readonly reason: RenewalReason | null;
  /** From then on, no schedule would delay it either. */
  readonly lastCallAt: Instant | null;
}

/** @param waiting null if no signature is needed */
export const signatureSymptoms = (waiting: readonly WaitingRenewal[] | null, now: Instant): Symptom[] => {
  const isOverdue = ({ reason, lastCallAt }: WaitingRenewal): boolean =>
    (reason !== null && isUrgent(reason)) || (lastCallAt !== null && lastCallAt <= now);
  const symptom = { since: now, findings: [], details: {} };
  return [
    {
      ...symptom,
      rule: 'signature_needed',
      verdict: bad(waiting !== null),
      summary: 'The allow-list of this version of Umpire is not signed for restricted nodes.',
    },
    {
      ...symptom,
      rule: 'signature_overdue',
      verdict: bad(waiting?.some(isOverdue) ?? false),
      summary: 'Certificates of restricted clusters must be renewed now, but the allow-list is not signed.',
    },
  ];
};
