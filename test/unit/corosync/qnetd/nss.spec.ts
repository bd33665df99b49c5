import { describe, expect, it } from 'vitest';
import { CertutilUsage, TrustFlags } from '../../../../src/corosync/qnetd/nss.ts';

describe('the trust', () => {
  it('of the CA is for clients only on the arbiter and for servers only on a node', () => {
    expect(TrustFlags.caOnArbiter).toBe('T,,');
    expect(TrustFlags.caOnNode).toBe('C,,');
  });

  it('is never given for mail or code (the second and third field)', () => {
    for (const flags of [
      TrustFlags.caOnArbiter,
      TrustFlags.caOnNode,
      TrustFlags.caWhileVerifying,
      TrustFlags.blockedCertificate,
    ]) {
      expect(flags.split(',').slice(1)).toEqual(['', '']);
    }
  });

  it('is checked by each side for its own use', () => {
    expect(CertutilUsage).toEqual({ client: 'C', server: 'V' });
  });
});
