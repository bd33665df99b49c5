import { describe, expect, it } from 'vitest';
import { judgeRevocation, type RevocableCertificate } from '../../../../src/certificates/rules/judge-revocation.ts';
import { instant } from '../../../../src/kernel/time.ts';

const NOW = instant(1_000);
const good: RevocableCertificate = { purpose: 'client', state: 'installed', serial: '01', notAfter: instant(2_000) };

describe('a certificate may be revoked', () => {
  it.each(['issued', 'installed', 'superseded'])('while it is %s and valid', (state) => {
    expect(judgeRevocation({ ...good, state }, NOW)).toBeNull();
  });

  it.each([
    ['certificate_not_revocable', { ...good, purpose: 'server' as const }],
    ['certificate_not_revocable', { ...good, state: 'reserved' }],
    ['certificate_not_revocable', { ...good, state: 'discarded' }],
    ['certificate_not_revocable', { ...good, notAfter: NOW }],
    ['already_revoked', { ...good, state: 'revoked' }],
  ])('but otherwise gets a finding: %s for %o', (code, certificate) => {
    expect(judgeRevocation(certificate, NOW)?.code).toBe(code);
  });
});
