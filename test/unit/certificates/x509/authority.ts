import type { CertificateOrder, SubjectKey } from '../../../../src/certificates/rules/order.ts';
import {
  defaultProfile,
  validityAt,
  type CertificateKind,
  type Profile,
} from '../../../../src/certificates/rules/profile.ts';
import { clientCommonName, SERVER_COMMON_NAME } from '../../../../src/certificates/rules/subject.ts';
import type { Result } from '../../../../src/kernel/finding.ts';
import { clusterName } from '../../../../src/kernel/names.ts';
import { instant, type Instant } from '../../../../src/kernel/time.ts';
import {
  createCa,
  openIssuer,
  orderCa,
  type IssuedCertificate,
  type Issuer,
} from '../../../../src/certificates/x509/issue.ts';
import { generateKeys, type KeyKind } from '../../../../src/certificates/x509/keys.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { localSigner, type Signer } from '../../../../src/certificates/x509/signer.ts';

/** Returns the value, or throws an error that lists the findings. */
export const must = <T>(result: Result<T>): T => {
  if (!result.ok) throw new Error(result.findings.map(({ code, message }) => `${code}: ${message}`).join('; '));
  return result.value;
};

export interface TestAuthority {
  readonly now: Instant;
  readonly signer: Signer;
  readonly ca: IssuedCertificate;
  readonly issuer: Issuer;
  profile(kind: CertificateKind): Profile;
}

/** A CA with a new key, created as the service does it. Uses the real time, because openssl and certutil do. */
export const makeAuthority = async (kind: KeyKind, now: Instant = instant(Date.now())): Promise<TestAuthority> => {
  const signer = must(localSigner((await generateKeys(kind)).privateKeyPem));
  const profile = defaultProfile('ca');
  const generation = { instanceId: randomUUIDv7(), generation: 1 };
  const order = must(orderCa(generation, profile, signer, { now, serial: randomSerialNumber() }));
  const ca = must(await createCa(order, profile, signer));
  return { now, signer, ca, issuer: must(openIssuer(ca.der, signer)), profile: defaultProfile };
};

/** A certificate order for the cluster `lab1`, or for the server. */
export const orderFor = (authority: TestAuthority, kind: 'server' | 'client', key: SubjectKey): CertificateOrder => ({
  serial: randomSerialNumber(),
  commonName: kind === 'server' ? SERVER_COMMON_NAME : clientCommonName(must(clusterName('lab1'))),
  validity: must(validityAt(authority.profile(kind), authority.now, authority.issuer.validity)),
  key,
});
