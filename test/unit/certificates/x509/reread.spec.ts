import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { CertificateOrder } from '../../../../src/certificates/rules/order.ts';
import { clientCommonName } from '../../../../src/certificates/rules/subject.ts';
import { clusterName } from '../../../../src/kernel/names.ts';
import { HOUR_MS, plus } from '../../../../src/kernel/time.ts';
import { CertificateTemplate } from '../../../../src/certificates/x509/certificate-template.ts';
import { generateKeys, type KeyPair } from '../../../../src/certificates/x509/keys.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { makeAuthority, must, orderFor, type TestAuthority } from './authority.ts';

/** Simulates a fault between order and certificate by substituting another certificate from the same CA. */
describe('A certificate that does not match its order', () => {
  let authority: TestAuthority;
  let node: KeyPair;
  let other: KeyPair;
  let order: CertificateOrder;
  beforeAll(async () => {
    authority = await makeAuthority('p256');
    [node, other] = [await generateKeys('p256'), await generateKeys('p256')];
    order = orderFor(authority, 'client', node.publicKey);
  });
  afterEach(() => void vi.restoreAllMocks());

  const issued = async (asked: CertificateOrder, kind: 'client' | 'server' = 'client'): Promise<Buffer> =>
    Buffer.from(must(await authority.issuer.issue(asked, authority.profile(kind))).der);
  const codesOf = async (made: Buffer, asked = order): Promise<readonly string[]> => {
    vi.spyOn(CertificateTemplate.prototype, 'certificate').mockReturnValue(made);
    const answer = await authority.issuer.issue(asked, authority.profile('client'));
    expect(answer.ok).toBe(false);
    return answer.findings.map(({ code }) => code);
  };
  const later = ({ validity }: CertificateOrder) => ({
    notBefore: plus(validity.notBefore, HOUR_MS),
    notAfter: validity.notAfter,
  });

  it.each<[string, readonly string[], () => Promise<Buffer>]>([
    [
      'another name',
      ['lint_subject'],
      () => issued({ ...order, commonName: clientCommonName(must(clusterName('lab2'))) }),
    ],
    ['another serial number', ['lint_serial'], () => issued({ ...order, serial: randomSerialNumber() })],
    ['another time', ['lint_validity'], () => issued({ ...order, validity: later(order) })],
    ['another key', ['lint_public_key', 'lint_subject_key_id'], () => issued({ ...order, key: other.publicKey })],
    [
      'the profile of a server',
      ['lint_subject', 'lint_extended_key_usage'],
      () => issued({ ...orderFor(authority, 'server', node.publicKey), serial: order.serial }, 'server'),
    ],
    ['the CA’s own certificate', ['lint_basic_constraints'], () => Promise.resolve(Buffer.from(authority.ca.der))],
    ['half of it', ['certificate_unreadable'], async () => (await issued(order)).subarray(0, 200)],
    ['a byte too many', ['certificate_unreadable'], async () => Buffer.concat([await issued(order), Buffer.of(0)])],
  ])('is never returned: %s (%j) (invariant 16)', async (_, codes, make) => {
    expect(await codesOf(await make())).toEqual(expect.arrayContaining([...codes]));
  });

  it('is never returned if only the first parser can read it', async () => {
    const rubbish = { ...node.publicKey, spki: Buffer.from('3000', 'hex') };
    const answer = await authority.issuer.issue({ ...order, key: rubbish }, authority.profile('client'));
    expect(answer).toMatchObject({ ok: false, findings: [{ code: 'signer_failed' }] });
    expect(answer.findings[0]?.message).toContain('OpenSSL');
  });
});
