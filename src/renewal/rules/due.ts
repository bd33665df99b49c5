import type { Validity } from '../../certificates/rules/profile.ts';
import { DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { lifeOf, windowFor, type RenewalPolicy } from './policy.ts';

export interface Dated extends Validity {
  /** Hexadecimal and random, so it also decides when within the spread this certificate is renewed. */
  readonly serial: string;
}

/** Certificates issued together are renewed spread over this part of their validity. */
const SPREAD_PART = 1 / 10;

/**
 * A number from 0 to below 1 that is always the same for one certificate, and evenly distributed over all.
 * The first two digits of a serial are not fully random (`src/certificates/rules/serial.ts`).
 */
export const fractionOf = (serial: string): number => {
  const digits = /^[0-9a-f]+$/i.test(serial) ? serial.slice(-10) : '0';
  return parseInt(digits, 16) / 16 ** digits.length;
};

/** How long before its renewal window a certificate may be renewed at the earliest. */
export const spreadOf = (policy: RenewalPolicy, validity: Validity): number => {
  const life = lifeOf(validity);
  return Math.round(Math.min(life * SPREAD_PART, (life - windowFor(policy, validity)) / 2));
};

/**
 * When to renew: at the beginning of the renewal window or somewhat earlier, so that a fleet that was onboarded in one week is not
 * renewed in one week. Never later, because the whole window is reserved for further attempts.
 */
export const renewalDueAt = (policy: RenewalPolicy, certificate: Dated): Instant =>
  plus(
    certificate.notAfter,
    -windowFor(policy, certificate) - fractionOf(certificate.serial) * spreadOf(policy, certificate),
  );

/** In the last third of its window, a renewal no longer waits for a schedule. */
export const lastCallAt = (policy: RenewalPolicy, validity: Validity): Instant =>
  plus(validity.notAfter, -windowFor(policy, validity) / 3);

/**
 * When to replace a certificate for a reason that affects many at once, such as a changed policy: spread over a day, or less for
 * short-lived certificates.
 */
export const spreadFrom = (since: Instant, policy: RenewalPolicy, certificate: Dated): Instant =>
  plus(since, fractionOf(certificate.serial) * Math.min(DAY_MS, windowFor(policy, certificate) / 8));
