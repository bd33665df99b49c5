import { X509Certificate } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCertificate } from '../../../../src/certificates/x509/describe-certificate.ts';
import { makeAuthority, type TestAuthority } from './authority.ts';
import { bits, der, oid, parsed, seq, type Asn1 } from './request-builder.ts';

describe('the description of a certificate found on a host', () => {
  let authority: TestAuthority;
  beforeAll(async () => {
    authority = await makeAuthority('p256');
  });

  /** This CA's certificate with a different public key. That breaks its signature, which is not checked here. */
  const withKey = (point: string): Buffer => {
    const certificate = parsed(Buffer.from(authority.ca.der));
    const tbs = (certificate.value as Asn1[])[0]?.value as Asn1[];
    const algorithm = seq(oid('1.2.840.10045.2.1'), oid('1.2.840.10045.3.1.7'));
    tbs[6] = seq(algorithm, bits(Buffer.from(point, 'hex')));
    return der(certificate);
  };

  it('names its key', () => {
    const key = new X509Certificate(authority.ca.der).publicKey.export({ type: 'spki', format: 'der' });
    expect(describeCertificate(authority.ca.der)).toMatchObject({ key: 'EC prime256v1' });
    expect(describeCertificate(withKey(key.subarray(-65).toString('hex')))).toMatchObject({ key: 'EC prime256v1' });
  });

  it('omits a key that is the point at infinity, which crashes some versions of Node when inspected', () => {
    const { subject } = describeCertificate(authority.ca.der);
    expect(describeCertificate(withKey('00'))).toMatchObject({ subject, key: '', keySha256: null });
  });
});
