import { error, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { sameBytes } from './der.ts';
import { COMMON_NAME, type CertificateReading, type NameReading } from './certificate-reading.ts';
import type { CertificateOrder } from './order.ts';
import { keyUsages, type Profile, type Validity } from './profile.ts';

/**
 * How a second, independent parser (OpenSSL's) reads the name and the times of the same certificate, whose encodings can be ambiguous.
 */
export interface Witness {
  /** One line for each attribute, for example `CN=lab1`. */
  readonly subject: string;
  readonly validity: Validity;
}

/** The CA that should be the issuer. For a self-signed CA, this is the certificate itself. */
export interface ExpectedIssuer {
  readonly nameDer: Uint8Array;
  readonly subjectKeyId: string;
  /** Object identifier of the algorithm it signs with. */
  readonly signatureAlgorithm: string;
}

/** A certificate as two parsers read it, with its order. */
export interface LintCase {
  readonly reading: CertificateReading;
  readonly witness: Witness;
  readonly order: CertificateOrder;
  readonly profile: Profile;
  readonly issuer: ExpectedIssuer;
}

type Lint = readonly [code: Extract<FindingCode, `lint_${string}`>, holds: boolean];

const isOneCommonName = (name: NameReading, text: string): boolean =>
  name.attributes.length === 1 && name.attributes[0]?.oid === COMMON_NAME && name.attributes[0].text === text;

const sameList = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((item, i) => item === b[i]);

const sameValidity = (a: Validity, b: Validity): boolean => a.notBefore === b.notBefore && a.notAfter === b.notAfter;

/**
 * Compares a certificate with its order and its profile before it is handed out. `profile.ts` gives the reasons.
 * @returns one finding for each difference
 */
export const lintCertificate = ({ reading, witness, order, profile, issuer }: LintCase): readonly Finding[] => {
  const { commonName, serial, validity, key } = order;
  const { keyUsage, extendedKeyUsage, basicConstraints, subjectKeyId, authorityKeyId, others } = reading.extensions;
  const isCa = profile.kind === 'ca';
  const algorithms = [reading.signatureAlgorithm, reading.outerSignatureAlgorithm];
  const hasItsPurpose =
    profile.extendedKeyUsage === null
      ? extendedKeyUsage === null
      : sameList(extendedKeyUsage?.purposes ?? [], [profile.extendedKeyUsage]);
  const isCaWithoutSubordinates =
    basicConstraints?.critical === true && basicConstraints.isCa && basicConstraints.pathLength === 0;
  const lints: readonly Lint[] = [
    ['lint_version', reading.version === 3],
    ['lint_serial', reading.serial === serial],
    ['lint_signature_algorithm', algorithms.every((algorithm) => algorithm === issuer.signatureAlgorithm)],
    ['lint_issuer', sameBytes(reading.issuer.der, issuer.nameDer)],
    ['lint_subject', isOneCommonName(reading.subject, commonName) && witness.subject === `CN=${commonName}`],
    ['lint_validity', sameValidity(reading.validity, validity) && sameValidity(witness.validity, validity)],
    ['lint_public_key', sameBytes(reading.spki, key.spki)],
    ['lint_key_usage', keyUsage?.critical === true && sameList(keyUsage.usages, keyUsages(profile.kind, key.family))],
    ['lint_extended_key_usage', hasItsPurpose],
    ['lint_basic_constraints', isCa ? isCaWithoutSubordinates : basicConstraints === null],
    ['lint_subject_key_id', subjectKeyId?.keyId === key.keyId],
    ['lint_authority_key_id', isCa ? authorityKeyId === null : authorityKeyId?.keyId === issuer.subjectKeyId],
    // A SAN would override the CN in NSS (CERT_VerifyCertName), and an unknown critical extension is refused.
    ['lint_other_extensions', others.length === 0],
  ];
  return lints.filter(([, holds]) => !holds).map(([code]) => error(code, commonName, { serial }));
};
