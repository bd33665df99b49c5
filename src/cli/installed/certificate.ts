import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { wrongUsage } from '../exit.ts';

export interface ServerCertificate {
  readonly certificate: X509Certificate;
  /** The chain and the key. In one file, a renewal replaces both at once. */
  readonly pem: string;
}

const CERTIFICATES = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

export const chainIn = (file: string): X509Certificate[] => {
  const blocks = readFileSync(file, 'utf8').match(CERTIFICATES) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    throw wrongUsage(`A certificate in ${file} is damaged.`);
  }
};

const keyIn = (file: string): KeyObject => {
  const key = readFileSync(file);
  try {
    // Without a passphrase, OpenSSL may ask for one.
    return createPrivateKey({ key, passphrase: '' });
  } catch {
    throw wrongUsage(`${file} has no private key in PEM, or it needs a passphrase.`);
  }
};

export const readCertificate = (certFile: string, keyFile: string): ServerCertificate => {
  const chain = chainIn(certFile);
  const [certificate] = chain;
  if (!certificate)
    throw wrongUsage(`${certFile} has no certificate in PEM. Name the certificate first, then the key.`);
  const key = keyIn(keyFile);
  if (!certificate.checkPrivateKey(key))
    throw wrongUsage(`The key in ${keyFile} does not belong to the first certificate in ${certFile}.`);
  if (Date.parse(certificate.validTo) < Date.now())
    throw wrongUsage(`This certificate has expired: ${certificate.validTo}.`);
  return { certificate, pem: [...chain, key.export({ type: 'pkcs8', format: 'pem' })].join('') };
};

/** The first name that is no wildcard. */
export const nameIn = ({ subjectAltName = '' }: X509Certificate): string | undefined =>
  /(?:^|, )(?:DNS|IP Address):([\w.-]+)(?:,|$)/.exec(subjectAltName)?.[1];

/** As in browsers, only the alternative names count. */
export const isValidFor = (certificate: X509Certificate, hostname: string): boolean => {
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  return (isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host, { subject: 'never' })) !== undefined;
};
