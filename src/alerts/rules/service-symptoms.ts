import type { Instant } from '../../kernel/time.ts';
import { isUrgent, type RenewalReason } from '../../renewal/rules/reasons.ts';
import { bad, type Symptom } from './symptom.ts';

export interface DiskUse {
  /** The directories whose disk is running out of space. */
  readonly low: readonly string[];
  /** What each of Umpire's directories holds, largest first: `/var/backups/umpire: 26.0 GiB, /var/lib/umpire: 1.9 GiB`. */
  readonly usage: string;
  /** How much is free on the fullest of those disks: `900 MiB`. */
  readonly free: string;
  /** Whether the space of a disk could not be read. */
  readonly isBlind: boolean;
}

export const diskSymptom = ({ low, usage, free, isBlind }: DiskUse, now: Instant): Symptom => ({
  rule: 'disk_low',
  verdict: low.length > 0 ? 'bad' : isBlind ? 'unclear' : 'fine',
  since: now,
  // Without figures, because recipients get an update whenever it changes.
  summary: `Umpire is running out of disk space for ${low.join(' and ')}.`,
  findings: [],
  details: { disk: { directories: low, usage, free } },
});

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
