import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lastCallAt, fractionOf, renewalDueAt, spreadFrom, spreadOf } from '../../../../src/renewal/rules/due.ts';
import { lifeOf, windowFor } from '../../../../src/renewal/rules/policy.ts';
import { DAY_MS, instant, plus } from '../../../../src/kernel/time.ts';
import { issuedNow, moments, NOW, policies, policyOf, serials } from './worlds.ts';

describe('the renewal time', () => {
  it('is never after the start of the window, which leaves the whole window for retries (invariant 17)', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, (policy, at, serial) => {
        const certificate = issuedNow(policy, at, serial);
        const due = renewalDueAt(policy, certificate);
        expect(due).toBeLessThanOrEqual(certificate.notAfter - windowFor(policy, certificate));
        expect(due).toBeLessThan(lastCallAt(policy, certificate));
        expect(lastCallAt(policy, certificate)).toBeLessThan(certificate.notAfter);
      }),
    );
  });

  it('is spread over at most a tenth of the validity, and is always after the time of issue', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, (policy, at, serial) => {
        const certificate = issuedNow(policy, at, serial);
        const spread = spreadOf(policy, certificate);
        expect(spread).toBeLessThanOrEqual(lifeOf(certificate) / 10 + 1);
        const due = renewalDueAt(policy, certificate);
        expect(certificate.notAfter - windowFor(policy, certificate) - due).toBeLessThanOrEqual(spread + 1);
        // A new certificate is never due; otherwise renewal would loop.
        expect(due).toBeGreaterThan(certificate.issuedAt);
      }),
    );
  });

  it('is spread evenly for a thousand certificates that were issued at once', async () => {
    const policy = policyOf(365 * 24 * 60);
    const tenths = Array.from({ length: 10 }, () => 0);
    for (const serial of await fc.sample(serials, { numRuns: 1_000, seed: 7 })) {
      const certificate = issuedNow(policy, NOW, serial);
      const window = certificate.notAfter - windowFor(policy, certificate);
      const part = (window - renewalDueAt(policy, certificate)) / spreadOf(policy, certificate);
      const tenth = Math.min(9, Math.floor(part * 10));
      tenths[tenth] = (tenths[tenth] ?? 0) + 1;
    }
    for (const count of tenths) {
      expect(count).toBeGreaterThan(50);
      expect(count).toBeLessThan(160);
    }
  });

  it('is spread over a day, or an eighth of a short window, if the reason affects all certificates at once', async () => {
    await fc.assert(
      fc.property(policies, moments, serials, (policy, since, serial) => {
        const certificate = issuedNow(policy, NOW, serial);
        const from = spreadFrom(since, policy, certificate) - since;
        expect(from).toBeGreaterThanOrEqual(0);
        expect(from).toBeLessThanOrEqual(Math.min(DAY_MS, windowFor(policy, certificate) / 8) + 1);
      }),
    );
  });

  it('uses a fraction from 0 to below 1, even for a foreign serial', async () => {
    await fc.assert(
      fc.property(fc.oneof(serials, fc.string(), fc.constantFrom('0', 'f', 'ffffffffffffffff', '')), (serial) => {
        expect(fractionOf(serial)).toBeGreaterThanOrEqual(0);
        expect(fractionOf(serial)).toBeLessThan(1);
      }),
    );
  });

  it('of a one-year certificate is at 57 to 67 percent of its validity', async () => {
    const policy = policyOf(365 * 24 * 60);
    await fc.assert(
      fc.property(serials, (serial) => {
        const certificate = issuedNow(policy, NOW, serial);
        const part = (renewalDueAt(policy, certificate) - certificate.notBefore) / lifeOf(certificate);
        expect(part).toBeGreaterThan(0.566);
        expect(part).toBeLessThan(0.667);
      }),
    );
  });

  it('is at two thirds of the validity if the policy’s window is too long for the certificate', () => {
    const short = issuedNow(policyOf(60), NOW, '0'.repeat(32));
    const due = renewalDueAt(policyOf(365 * 24 * 60), short);
    expect(due).toBeGreaterThan(NOW);
    expect(due).toBeLessThan(plus(instant(short.notAfter), -19 * 60_000));
  });
});
