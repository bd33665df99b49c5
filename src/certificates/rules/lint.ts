import { error, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { sameBytes } from './bytes.ts';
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

interface Lint {
  readonly code: Extract<FindingCode, `lint_${string}`>;
  readonly holds: (certificate: LintCase) => boolean;
}

const isOneCommonName = (name: NameReading, text: string): boolean =>
  name.attributes.length === 1 && name.attributes[0]?.oid === COMMON_NAME && name.attributes[0].text === text;

const sameList = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((item, i) => item === b[i]);

const sameValidity = (a: Validity, b: Validity): boolean => a.notBefore === b.notBefore && a.notAfter === b.notAfter;

/** What must be true of every certificate before it is handed out. `profile.ts` gives the reasons. */
const lints: readonly Lint[] = [
  { code: 'lint_version', holds: ({ reading }) => reading.version === 3 },
  {
    code: 'lint_serial',
    holds: ({ reading, order }) => reading.serial === order.serial,
  },
  {
    code: 'lint_signature_algorithm',
    holds: ({ reading, issuer }) =>
      reading.signatureAlgorithm === issuer.signatureAlgorithm &&
      reading.outerSignatureAlgorithm === issuer.signatureAlgorithm,
  },
  {
    code: 'lint_issuer',
    holds: ({ reading, issuer }) => sameBytes(reading.issuer.der, issuer.nameDer),
  },
  {
    code: 'lint_subject',
    holds: ({ reading, witness, order }) =>
      isOneCommonName(reading.subject, order.commonName) && witness.subject === `CN=${order.commonName}`,
  },
  {
    code: 'lint_validity',
    holds: ({ reading, witness, order }) =>
      sameValidity(reading.validity, order.validity) && sameValidity(witness.validity, order.validity),
  },
  {
    code: 'lint_public_key',
    holds: ({ reading, order }) => sameBytes(reading.spki, order.key.spki),
  },
  {
    code: 'lint_key_usage',
    holds: ({ reading: { extensions }, order, profile }) =>
      extensions.keyUsage?.critical === true &&
      sameList(extensions.keyUsage.usages, keyUsages(profile.kind, order.key.family)),
  },
  {
    code: 'lint_extended_key_usage',
    holds: ({ reading: { extensions }, profile }) =>
      profile.extendedKeyUsage === null
        ? extensions.extendedKeyUsage === null
        : sameList(extensions.extendedKeyUsage?.purposes ?? [], [profile.extendedKeyUsage]),
  },
  {
    code: 'lint_basic_constraints',
    holds: ({ reading: { extensions }, profile }) => {
      const constraints = extensions.basicConstraints;
      if (profile.kind !== 'ca') return constraints === null;
      return constraints?.critical === true && constraints.isCa && constraints.pathLength === 0;
    },
  },
  {
    code: 'lint_subject_key_id',
    holds: ({ reading, order }) => reading.extensions.subjectKeyId?.keyId === order.key.keyId,
  },
  {
    code: 'lint_authority_key_id',
    holds: ({ reading: { extensions }, profile, issuer }) =>
      profile.kind === 'ca'
        ? extensions.authorityKeyId === null
        : extensions.authorityKeyId?.keyId === issuer.subjectKeyId,
  },
  {
    // A SAN would override the CN in NSS (CERT_VerifyCertName), and an unknown critical extension is refused.
    code: 'lint_other_extensions',
    holds: ({ reading }) => reading.extensions.others.length === 0,
  },
];

/**
 * Compares a certificate with its order and its profile.
 * @returns one finding for each difference
 */
export const lintCertificate = (certificate: LintCase): readonly Finding[] => {
  const { commonName, serial } = certificate.order;
  const failed = lints.filter(({ holds }) => !holds(certificate));
  return failed.map(({ code }) => error(code, commonName, { serial }));
};
