import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { orNull } from '../../kernel/or-null.ts';
import { unusable, type SettingsResult } from './settings.ts';
import type { ListenAddress } from './tunnel-config.ts';
import type { Environment } from './variables.ts';

/** Not 443, which is for the tunnels. */
const DEFAULT_PORT = 8443;

export interface TlsConfig {
  readonly certFile: string;
  readonly keyFile: string;
  readonly listen: ListenAddress;
}

export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

/** @returns a text if there is a problem */
export const readKeyPair = ({ certFile, keyFile }: TlsConfig): KeyPair | string => {
  const cert = orNull(() => readFileSync(certFile, 'utf8'));
  if (cert === null) return `UMPIRE_TLS_CERT_FILE cannot be read by Umpire's user: ${certFile}`;
  const key = orNull(() => readFileSync(keyFile, 'utf8'));
  if (key === null) return `UMPIRE_TLS_KEY_FILE cannot be read by Umpire's user: ${keyFile}`;
  const certificate = orNull(() => new X509Certificate(cert));
  if (certificate === null) return 'UMPIRE_TLS_CERT_FILE must have a certificate in PEM';
  const isItsKey = orNull(() => certificate.checkPrivateKey(createPrivateKey(key)));
  return isItsKey
    ? { cert, key }
    : 'UMPIRE_TLS_KEY_FILE must have the key of the certificate, in PEM and without a passphrase';
};

export const readTls = (values: Environment): SettingsResult<{ tls: TlsConfig | null }> => {
  const { UMPIRE_TLS_CERT_FILE: certFile, UMPIRE_TLS_KEY_FILE: keyFile, UMPIRE_TLS_LISTEN: place } = values;
  if (certFile === undefined)
    return keyFile === undefined && place === undefined
      ? { ok: true, tls: null }
      : unusable('UMPIRE_TLS_CERT_FILE must be set when UMPIRE_TLS_KEY_FILE or UMPIRE_TLS_LISTEN is');
  const tls = { certFile, keyFile: keyFile ?? certFile, listen: place ?? { port: DEFAULT_PORT } };
  const pair = readKeyPair(tls);
  return typeof pair === 'string' ? unusable(pair) : { ok: true, tls };
};
