import { hash, X509Certificate } from 'node:crypto';
import type { Validity } from '../rules/profile.ts';
import { instant } from '../../kernel/time.ts';
import { decodePem } from '../../platform/crypto/pem.ts';
import { parsePublicKey } from './public-key.ts';
import { readCertificate } from '../rules/certificate-reading.ts';
import type { PublicKeyReading } from '../rules/request-rules.ts';

/** The properties of any certificate. Nothing here is verified. */
export interface CertificateDescription {
  /** The hash of the DER, in lower-case hexadecimal. */
  readonly sha256: string;
  readonly subject: string;
  readonly issuer: string;
  /** Lower-case hexadecimal. */
  readonly serial: string;
  /** Kind and size: `RSA 2048`, `EC prime256v1`; empty if unknown. */
  readonly key: string;
  /** SHA-256 of the SubjectPublicKeyInfo; null if it cannot be read. */
  readonly keySha256: string | null;
  readonly isCa: boolean;
  readonly validity: Validity | null;
}

const MAX_NAME_LENGTH = 400;

export const describePem = (pem: string): CertificateDescription => {
  const der = decodePem(pem, ['CERTIFICATE'], 'certificate');
  return describeCertificate(der.ok ? der.value : new Uint8Array());
};

/** If OpenSSL cannot read the certificate, only the fingerprint is set. */
export const describeCertificate = (der: Uint8Array): CertificateDescription => {
  const sha256 = hash('sha256', der, 'hex');
  try {
    const certificate = new X509Certificate(der);
    const spki = publicKeyOf(certificate);
    return {
      sha256,
      subject: oneLine(certificate.subject),
      issuer: oneLine(certificate.issuer),
      serial: certificate.serialNumber.toLowerCase().slice(0, MAX_NAME_LENGTH / 2),
      key: spki === null ? '' : kindOf(spki),
      keySha256: spki && hash('sha256', spki, 'hex'),
      isCa: certificate.ca,
      validity: validityOf(certificate),
    };
  } catch {
    return { sha256, subject: '', issuer: '', serial: '', key: '', keySha256: null, isCa: false, validity: null };
  }
};

/** Node separates the attributes by line feeds. */
const oneLine = (name: string | undefined): string =>
  (name ?? '')
    .split('\n')
    .join(', ')
    .replaceAll(/\p{Cc}/gu, '\uFFFD')
    .slice(0, MAX_NAME_LENGTH);

const validityOf = ({ validFromDate, validToDate }: X509Certificate): Validity | null => {
  const from = validFromDate.getTime();
  const to = validToDate.getTime();
  return Number.isFinite(from) && Number.isFinite(to) ? { notBefore: instant(from), notAfter: instant(to) } : null;
};

const kindOf = (spki: Buffer): string => {
  const key = parsePublicKey(spki)?.reading;
  if (key?.kind === 'rsa') return `RSA ${key.modulusBits}`;
  if (key?.kind === 'ec') return `EC ${key.curve}`;
  return key?.name.toUpperCase() ?? '';
};

/** The SubjectPublicKeyInfo in DER, or null if OpenSSL cannot read or export the key. */
const publicKeyOf = (certificate: X509Certificate): Buffer | null => {
  try {
    return certificate.publicKey.export({ type: 'spki', format: 'der' });
  } catch {
    return null;
  }
};

/** Whether this CA has signed the certificate. */
export const isIssuedBy = (der: Uint8Array, ca: Uint8Array | string): boolean => {
  try {
    const certificate = new X509Certificate(der);
    const issuer = new X509Certificate(ca);
    return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
  } catch {
    return false;
  }
};

/** The public key of a certificate; null if either cannot be read. */
export const keyOfCertificate = (pem: string): PublicKeyReading | null => {
  const der = decodePem(pem, ['CERTIFICATE'], 'certificate');
  const certificate = der.ok ? readCertificate(der.value, 'certificate') : der;
  return certificate.ok ? (parsePublicKey(certificate.value.spki)?.reading ?? null) : null;
};
