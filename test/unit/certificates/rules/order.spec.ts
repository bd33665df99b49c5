import { describe, expect, it } from 'vitest';
import { judgeOrder, type CertificateOrder } from '../../../../src/certificates/rules/order.ts';
import { defaultProfile, validityAt } from '../../../../src/certificates/rules/profile.ts';
import { serialNumber } from '../../../../src/certificates/rules/serial.ts';
import { clientCommonName, SERVER_COMMON_NAME } from '../../../../src/certificates/rules/subject.ts';
import { clusterName } from '../../../../src/kernel/names.ts';
import { DAY_MS, instant, plus } from '../../../../src/kernel/time.ts';
import { must } from '../x509/authority.ts';

const NOW = instant(Date.UTC(2026, 10, 22));
const issuer = must(validityAt(defaultProfile('ca'), NOW, null));
const client = defaultProfile('client');
const order: CertificateOrder = {
  serial: must(serialNumber(new Uint8Array(16).fill(1))),
  commonName: clientCommonName(must(clusterName('lab1'))),
  validity: must(validityAt(client, NOW, issuer)),
  key: { spki: new Uint8Array(91), family: 'ec', keyId: '00'.repeat(20) },
};
const codes = (changed: Partial<CertificateOrder>, profile = client): readonly string[] =>
  judgeOrder({ ...order, ...changed }, profile, issuer).map(({ code }) => code);

describe('judgeOrder', () => {
  it('accepts an order that fits its profile', () => {
    expect(codes({})).toEqual([]);
  });

  it('refuses a validity one second longer than the profile allows (invariant 16)', () => {
    const { notBefore } = order.validity;
    const longest = { notBefore, notAfter: plus(notBefore, client.lifetimeMs) };
    expect(codes({ validity: longest })).toEqual([]);
    expect(codes({ validity: { notBefore, notAfter: plus(longest.notAfter, 1_000) } })).toEqual([
      'order_validity_too_long',
    ]);
  });

  it('refuses a validity that ends before it begins', () => {
    const { notBefore, notAfter } = order.validity;
    expect(codes({ validity: { notBefore: notAfter, notAfter: notBefore } })).toContain('order_validity_empty');
  });

  it('refuses a validity that exceeds the CA’s at either end (invariant 18)', () => {
    const { notBefore, notAfter } = issuer;
    const early = { notBefore: plus(notBefore, -1_000), notAfter: plus(notBefore, DAY_MS) };
    const late = { notBefore: plus(notAfter, -DAY_MS), notAfter: plus(notAfter, 1_000) };
    expect(codes({ validity: early })).toEqual(['order_outlives_issuer']);
    expect(codes({ validity: late })).toEqual(['order_outlives_issuer']);
  });

  it('refuses a client with the server’s name, and a server with any other', () => {
    expect(codes({ commonName: SERVER_COMMON_NAME })).toEqual(['order_name_refused']);
    expect(codes({}, defaultProfile('server'))).toEqual(['order_name_refused']);
    expect(codes({ commonName: SERVER_COMMON_NAME }, defaultProfile('server'))).toEqual([]);
  });

  it('reports all problems at once', () => {
    const validity = { notBefore: plus(issuer.notBefore, -DAY_MS), notAfter: plus(issuer.notAfter, DAY_MS) };
    expect(codes({ validity, commonName: SERVER_COMMON_NAME })).toEqual([
      'order_validity_too_long',
      'order_outlives_issuer',
      'order_name_refused',
    ]);
  });

  it('checks a self-signed CA against its profile only', () => {
    const ca = defaultProfile('ca');
    const validity = must(validityAt(ca, NOW, null));
    expect(judgeOrder({ ...order, validity }, ca, null)).toEqual([]);
  });
});
