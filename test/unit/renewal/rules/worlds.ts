import * as fc from 'fast-check';
import { validityAt } from '../../../../src/certificates/rules/profile.ts';
import { renewalPolicy, windowBounds, type RenewalPolicy } from '../../../../src/renewal/rules/policy.ts';
import type { CaState, OnRecord, RenewalInput } from '../../../../src/renewal/rules/reasons.ts';
import { DAY_MS, instant, plus, type Instant } from '../../../../src/kernel/time.ts';

export const NOW = instant(Date.UTC(2026, 10, 22, 10));
export const IN_USE: CaState = {
  state: 'in-use',
  since: plus(NOW, -100 * DAY_MS),
  notAfter: instant(Date.UTC(2100, 0)),
};
const GOOD_KEY = { kind: 'ec', curve: 'prime256v1', pointIsUncompressed: true } as const;

export const policyOf = (validityMinutes: number, renewBeforeMinutes: number | null = null): RenewalPolicy => {
  const made = renewalPolicy('client', { validityMinutes, renewBeforeMinutes });
  if (!made.ok) throw new Error(made.findings[0]?.message);
  return made.value;
};

/** A certificate as the service would issue it now under this policy. */
export const issuedNow = (policy: RenewalPolicy, now: Instant, serial: string): OnRecord => {
  const validity = validityAt(policy.profile, now, null);
  if (!validity.ok) throw new Error('no validity');
  return {
    ...validity.value,
    serial,
    purpose: policy.kind,
    host: '10.77.1.1',
    subject: 'CN=c1',
    issuedAt: now,
    revokedAt: null,
    key: GOOD_KEY,
  };
};

export const inputOf = (
  certificate: OnRecord,
  policy: RenewalPolicy,
  rest: Partial<Omit<RenewalInput, 'certificate' | 'policy'>> = {},
): RenewalInput => ({
  certificate,
  policy,
  policySince: null,
  ca: IN_USE,
  expectedSubject: 'CN=c1',
  connected: true,
  ...rest,
});

export const serials = fc
  .uint8Array({ minLength: 16, maxLength: 19 })
  .map((bytes) => Buffer.from([1 + ((bytes[0] ?? 0) % 0x7f), ...bytes.subarray(1)]).toString('hex'));
export const moments = fc.integer({ min: Date.UTC(2020, 0), max: Date.UTC(2060, 0) }).map(instant);
export const policies = fc.integer({ min: 60, max: 825 * 24 * 60 }).chain((validityMinutes) => {
  const bounds = windowBounds(validityMinutes);
  return fc.option(fc.integer(bounds)).map((renewBefore) => policyOf(validityMinutes, renewBefore));
});
