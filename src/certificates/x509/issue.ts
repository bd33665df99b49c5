import { createPublicKey, X509Certificate } from 'node:crypto';
import { commonNameOf, readCertificate, type CertificateReading } from '../rules/certificate-reading.ts';
import { sameBytes } from '../rules/der.ts';
import type { RevocationListReading } from '../rules/revocation-list-reading.ts';
import { lintCertificate, type ExpectedIssuer, type Witness } from '../rules/lint.ts';
import { judgeOrder, type CertificateOrder } from '../rules/order.ts';
import { validityAt, type KeyFamily, type Profile, type Validity } from '../rules/profile.ts';
import type { RevocationListOrder } from '../rules/revocation.ts';
import type { SerialNumber } from '../rules/serial.ts';
import { error, fail, hasError, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { encodePem } from '../../platform/crypto/pem.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import { CertificateTemplate } from './certificate-template.ts';
import { SIGNATURE_OIDS, SignerRefusal, type Signer } from './signer.ts';
import { isSigned, signRevocationList, type SignedRevocationList } from './revocation-list.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import { caCommonName } from '../rules/subject.ts';
import { acceptPublicKey } from './public-key.ts';

export interface IssuedCertificate {
  readonly der: Uint8Array;
  readonly pem: string;
  readonly serial: SerialNumber;
  /** SHA-256 of the DER, lower-case hexadecimal without colons. */
  readonly fingerprint: string;
  readonly validity: Validity;
}

/** How OpenSSL reads a certificate; null if it cannot. */
const witnessOf = (der: Uint8Array): Witness | null => {
  try {
    const { subject, validFromDate, validToDate } = new X509Certificate(der);
    const validity = { notBefore: instant(validFromDate.getTime()), notAfter: instant(validToDate.getTime()) };
    return { subject, validity };
  } catch {
    return null;
  }
};

/** Whether the certificate is signed with this key (SubjectPublicKeyInfo in DER). */
const isSignedBy = (der: Uint8Array, spki: Uint8Array): boolean => {
  try {
    const key = createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' });
    return new X509Certificate(der).verify(key);
  } catch {
    return false;
  }
};

/** A CA that is ready to sign: its certificate, and the signer with its key. */
export class Issuer {
  readonly validity: Validity;
  readonly #signer: Signer;
  readonly #expected: ExpectedIssuer;
  readonly #templates = new Map<string, CertificateTemplate>();
  #hasProvenItsKey = false;

  /** @param reading a certificate that `openIssuer` has checked */
  constructor(reading: CertificateReading, signer: Signer) {
    this.validity = reading.validity;
    this.#signer = signer;
    this.#expected = {
      nameDer: reading.subject.der,
      subjectKeyId: reading.extensions.subjectKeyId?.keyId ?? '',
      signatureAlgorithm: SIGNATURE_OIDS[signer.algorithm],
    };
  }

  /**
   * Signs a certificate for qnetd or for a node. The order must already be recorded. Two parsers then compare the result with the order.
   * @returns the certificate; or the findings of `judgeOrder`, of `lintCertificate` or of the signer, `order_kind_refused` or `signer_failed`
   */
  async issue(order: CertificateOrder, profile: Profile): Promise<Result<IssuedCertificate>> {
    if (profile.kind === 'ca') return fail(error('order_kind_refused', order.commonName, { reason: 'ca-by-ca' }));
    const refusals = judgeOrder(order, profile, this.validity);
    if (hasError(refusals)) return fail(...refusals);
    const template = this.#template(profile, order.key.family);
    const issued = await signAndReread(order, profile, template, { signer: this.#signer, expected: this.#expected });
    return issued.ok ? this.#withProvenKey(issued.value, order) : issued;
  }

  /** Signs the revocation list of this CA. Its number must already be recorded. Fails as `signRevocationList` does. */
  signList(order: RevocationListOrder): Promise<Result<SignedRevocationList>> {
    const { nameDer, subjectKeyId: keyId } = this.#expected;
    return signRevocationList(order, { nameDer, keyId, validity: this.validity, signer: this.#signer });
  }

  /** Whether this CA has signed the list. */
  hasSigned(list: RevocationListReading): boolean {
    return list.authorityKeyId === this.#expected.subjectKeyId && isSigned(list, this.#signer);
  }

  /**
   * For P-256, checking a signature takes three times as long as making it. So only the first signature is checked, which proves that the
   * signer has the CA's key. `certutil -V` checks every certificate on its host before it is used.
   */
  #withProvenKey(issued: IssuedCertificate, order: CertificateOrder): Result<IssuedCertificate> {
    this.#hasProvenItsKey ||= isSignedBy(issued.der, this.#signer.publicKeySpki);
    return this.#hasProvenItsKey
      ? succeed(issued)
      : fail(signerFailed(order, 'It is not signed with the key of the CA.'));
  }

  #template(profile: Profile, family: KeyFamily): CertificateTemplate {
    const name = { der: this.#expected.nameDer, keyId: this.#expected.subjectKeyId };
    return this.#templates.getOrInsertComputed(
      `${profile.kind} ${family}`,
      () => new CertificateTemplate(profile, family, { name, algorithm: this.#signer.algorithm }),
    );
  }
}

/**
 * Combines a CA's certificate with its signer.
 * @param caDer the CA's certificate from `createCa`
 * @returns the issuer; or `issuer_unusable` if the certificate does not belong to a CA or the signer has a different key
 */
export const openIssuer = (caDer: Uint8Array, signer: Signer): Result<Issuer> => {
  const read = readCertificate(caDer, 'certificateAuthority');
  if (!read.ok) return read;
  const { extensions, spki, subject } = read.value;
  const maySign =
    extensions.basicConstraints?.isCa === true && extensions.keyUsage?.usages.includes('keyCertSign') === true;
  const isNamed = commonNameOf(subject) !== null && extensions.subjectKeyId !== null;
  if (!maySign || !isNamed) return fail(unusable('Its certificate is not a CA certificate.'));
  if (!sameBytes(spki, signer.publicKeySpki)) return fail(unusable('The signing key does not match its certificate.'));
  return succeed(new Issuer(read.value, signer));
};

/**
 * Makes the order for a new CA generation, which must be recorded before `createCa` signs it.
 * @param profile of kind `ca`
 * @param now the time of the order
 */
export const orderCa = (
  { instanceId, generation }: { readonly instanceId: string; readonly generation: number },
  profile: Profile,
  signer: Signer,
  at: { readonly now: Instant; readonly serial: SerialNumber },
): Result<CertificateOrder> => {
  if (profile.kind !== 'ca') return fail(error('order_kind_refused', 'certificateAuthority', { reason: 'not-a-ca' }));
  const commonName = caCommonName(instanceId, generation);
  const validity = validityAt(profile, at.now, null);
  const key = acceptPublicKey(signer.publicKeySpki, 'certificateAuthority');
  if (!commonName.ok) return commonName;
  if (!validity.ok) return validity;
  if (!key.ok) return key;
  return succeed({ serial: at.serial, commonName: commonName.value, validity: validity.value, key: key.value });
};

/**
 * Creates the self-signed certificate of a CA.
 * @param order its key must be the signer's
 * @param profile of kind `ca`
 * @returns as `Issuer.issue`
 */
export const createCa = async (
  order: CertificateOrder,
  profile: Profile,
  signer: Signer,
): Promise<Result<IssuedCertificate>> => {
  const refusals = judgeOrder(order, profile, null);
  if (hasError(refusals)) return fail(...refusals);
  const { algorithm, publicKeySpki } = signer;
  const template = new CertificateTemplate(profile, order.key.family, { name: null, algorithm });
  const issued = await signAndReread(order, profile, template, { signer, expected: null });
  if (!issued.ok || isSignedBy(issued.value.der, publicKeySpki)) return issued;
  return fail(signerFailed(order, 'It is not signed with its own key.'));
};

interface Signing {
  readonly signer: Signer;
  /** null for a self-signed certificate. */
  readonly expected: ExpectedIssuer | null;
}

const signAndReread = async (
  order: CertificateOrder,
  profile: Profile,
  template: CertificateTemplate,
  signing: Signing,
): Promise<Result<IssuedCertificate>> => {
  const tbs = template.tbs(order);
  const signature = await signatureOf(tbs, signing.signer, order);
  if (!signature.ok) return signature;
  const der = template.certificate(tbs, signature.value);
  const problems = reread(der, order, profile, signing);
  if (problems.length > 0) return fail(...problems);
  const { serial, validity } = order;
  return succeed({ der, pem: encodePem('CERTIFICATE', der), serial, fingerprint: sha256(der), validity });
};

const signatureOf = async (tbs: Uint8Array, signer: Signer, order: CertificateOrder): Promise<Result<Uint8Array>> => {
  try {
    return succeed(await signer.sign(tbs));
  } catch (thrown) {
    if (thrown instanceof SignerRefusal && thrown.findings.length > 0) return fail(...thrown.findings);
    // Only the type of the error, because its text comes from outside, such as a vendor's library.
    return fail(signerFailed(order, `The signer failed (${thrown instanceof Error ? thrown.name : 'unknown'}).`));
  }
};

const reread = (
  der: Uint8Array,
  order: CertificateOrder,
  profile: Profile,
  { signer, expected }: Signing,
): readonly Finding[] => {
  const read = readCertificate(der, order.commonName);
  if (!read.ok) return read.findings;
  const reading = read.value;
  const witness = witnessOf(der);
  if (witness === null) return [signerFailed(order, 'OpenSSL cannot read it.')];
  const issuer = expected ?? {
    nameDer: reading.subject.der,
    subjectKeyId: order.key.keyId,
    signatureAlgorithm: SIGNATURE_OIDS[signer.algorithm],
  };
  return lintCertificate({ reading, witness, issuer, order, profile });
};

const signerFailed = ({ commonName, serial }: CertificateOrder, why: string): Finding =>
  error('signer_failed', commonName, { serial, detail: why });

const unusable = (why: string): Finding => error('issuer_unusable', 'certificateAuthority', { detail: why });
