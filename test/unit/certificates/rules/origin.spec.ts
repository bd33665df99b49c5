import { describe, expect, it } from 'vitest';
import { originOf, purposeOf } from '../../../../src/certificates/rules/origin.ts';
import { instant } from '../../../../src/kernel/time.ts';

const YEAR_MS = 365.25 * 86_400_000;
const lives = (years: number) => ({ notBefore: instant(0), notAfter: instant(Math.round(years * YEAR_MS)) });

describe('the origin of a certificate', () => {
  it.each([
    ['ours', { isKnown: true, issuer: 'CN=QNet CA', validity: lives(100) }],
    ['stock', { isKnown: false, issuer: 'CN=QNet CA', validity: lives(100) }],
    ['foreign', { isKnown: false, issuer: 'CN=QNet CA', validity: lives(10) }],
    ['foreign', { isKnown: false, issuer: 'CN=Somebody', validity: lives(100) }],
    ['foreign', { isKnown: false, issuer: '', validity: null }],
  ])('is %s for %o', (origin, traits) => {
    expect(originOf(traits)).toBe(origin);
  });

  it('comes with a purpose, which follows from the nickname unless it is a CA', () => {
    expect(purposeOf('QNetd Cert', false)).toBe('server');
    expect(purposeOf('Cluster Cert', false)).toBe('client');
    expect(purposeOf('Cluster Cert', true)).toBe('ca');
    expect(purposeOf('umpire-revoked-01', false)).toBe('unknown');
  });
});
