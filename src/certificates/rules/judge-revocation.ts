import { error, info, type Finding } from '../../kernel/finding.ts';
import { iso, type Instant } from '../../kernel/time.ts';

export interface RevocableCertificate {
  readonly purpose: 'server' | 'client';
  readonly state: string;
  readonly serial: string;
  readonly notAfter: Instant | null;
}

/** Certificates in these states were never signed, or were removed again. */
const NOT_IN_USE: readonly string[] = ['reserved', 'discarded'];

/** The first reason why a certificate cannot be revoked, or null. */
export const judgeRevocation = (
  { purpose, state, serial, notAfter }: RevocableCertificate,
  now: Instant,
): Finding | null => {
  if (purpose !== 'client') return error('certificate_not_revocable', serial, { reason: 'server-certificate' });
  if (state === 'revoked') return info('already_revoked', serial);
  if (NOT_IN_USE.includes(state)) return error('certificate_not_revocable', serial, { reason: 'unusable', state });
  return notAfter !== null && notAfter <= now
    ? error('certificate_not_revocable', serial, { reason: 'expired', notAfter: iso(notAfter) })
    : null;
};
