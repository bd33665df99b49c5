import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  certificateProfile,
  keyUsages,
  defaultProfile,
  type CertificateKind,
} from '../../../../src/certificates/rules/profile.ts';
import { HOUR_MS, MINUTE_MS } from '../../../../src/kernel/time.ts';

const KINDS: readonly CertificateKind[] = ['ca', 'server', 'client'];
const DAY = 24 * 60;
const bounds = { ca: [365 * DAY, 7_300 * DAY], server: [60, 825 * DAY], client: [60, 825 * DAY] } as const;

describe('certificateProfile', () => {
  it.each(KINDS)('accepts the shortest and the longest validity for a %s', (kind) => {
    for (const validityMinutes of bounds[kind]) {
      expect(certificateProfile({ kind, validityMinutes })).toMatchObject({
        ok: true,
        value: { kind, lifetimeMs: validityMinutes * MINUTE_MS },
      });
    }
  });

  it.each(KINDS)('refuses a %s validity that is out of bounds, and reports the bounds', async (kind) => {
    const [min, max] = bounds[kind];
    const outside = fc.oneof(fc.integer({ max: min - 1 }), fc.integer({ min: max + 1 }));
    await fc.assert(
      fc.property(outside, (validityMinutes) => {
        const refused = certificateProfile({ kind, validityMinutes });
        expect(refused).toMatchObject({
          ok: false,
          findings: [{ code: 'invalid_validity', subject: kind, params: { min, max } }],
        });
      }),
    );
  });

  it.each([720.5, Number.NaN, Number.POSITIVE_INFINITY])('refuses %d minutes', (validityMinutes) => {
    expect(certificateProfile({ kind: 'client', validityMinutes }).ok).toBe(false);
  });

  it('backdates by an hour, but by at most a twelfth of the validity', () => {
    const backdated = (validityMinutes: number) => {
      const made = certificateProfile({ kind: 'client', validityMinutes });
      return made.ok && made.value.backdateMs;
    };
    expect(backdated(365 * DAY)).toBe(HOUR_MS);
    expect(backdated(12 * 60)).toBe(HOUR_MS);
    expect(backdated(60)).toBe(5 * MINUTE_MS);
  });

  it('lets a CA live longer than what it signs', () => {
    expect(defaultProfile('ca').lifetimeMs).toBeGreaterThan(defaultProfile('server').lifetimeMs);
    expect(defaultProfile('ca').lifetimeMs).toBeGreaterThan(defaultProfile('client').lifetimeMs);
  });
});

describe('keyUsages', () => {
  it('lets a client only sign, without which qnetd refuses it', () => {
    expect(keyUsages('client', 'rsa')).toEqual(['digitalSignature']);
    expect(keyUsages('client', 'ec')).toEqual(['digitalSignature']);
  });
});
