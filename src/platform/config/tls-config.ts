import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import type { SettingsResult } from './settings.ts';
import { listen } from './values.ts';

/** Not 443, which is for the tunnels. */
const DEFAULT_PORT = 8443;

/** Without a host, on all addresses. */
type Listen = { readonly host?: string; readonly port: number };

export interface TlsConfig {
  readonly certFile: string;
  readonly keyFile: string;
  readonly listen: Listen;
}

export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

interface Values {
  readonly UMPIRE_TLS_CERT_FILE?: string | undefined;
  readonly UMPIRE_TLS_KEY_FILE?: string | undefined;
  readonly UMPIRE_TLS_LISTEN?: Listen | undefined;
}

export const tlsListen = z.string().transform((text, context): Listen => {
  const place = /^\d{1,5}$/.test(text) ? { port: Number(text) } : listen.safeParse(text).data;
  if (place && place.port <= 65_535) return place;
  context.addIssue({ code: 'custom', message: 'must be PORT or ADDRESS:PORT, for example 8443' });
  return z.NEVER;
});

const attempt = <Result>(run: () => Result): Result | null => {
  try {
    return run();
  } catch {
    return null;
  }
};

/** @returns a text if there is a problem */
export const readKeyPair = ({ certFile, keyFile }: TlsConfig): KeyPair | string => {
  const cert = attempt(() => readFileSync(certFile, 'utf8'));
  if (cert === null) return `UMPIRE_TLS_CERT_FILE cannot be read by Umpire's user: ${certFile}`;
  const key = attempt(() => readFileSync(keyFile, 'utf8'));
  if (key === null) return `UMPIRE_TLS_KEY_FILE cannot be read by Umpire's user: ${keyFile}`;
  const certificate = attempt(() => new X509Certificate(cert));
  if (certificate === null) return 'UMPIRE_TLS_CERT_FILE must have a certificate in PEM';
  const isItsKey = attempt(() => certificate.checkPrivateKey(createPrivateKey(key)));
  return isItsKey
    ? { cert, key }
    : 'UMPIRE_TLS_KEY_FILE must have the key of the certificate, in PEM and without a passphrase';
};

export const readTls = (values: Values): SettingsResult<{ tls: TlsConfig | null }> => {
  const { UMPIRE_TLS_CERT_FILE: certFile, UMPIRE_TLS_KEY_FILE: keyFile, UMPIRE_TLS_LISTEN: place } = values;
  if (certFile === undefined)
    return keyFile === undefined && place === undefined
      ? { ok: true, tls: null }
      : { ok: false, problems: ['UMPIRE_TLS_CERT_FILE must be set when UMPIRE_TLS_KEY_FILE or UMPIRE_TLS_LISTEN is'] };
  const tls = { certFile, keyFile: keyFile ?? certFile, listen: place ?? { port: DEFAULT_PORT } };
  const pair = readKeyPair(tls);
  return typeof pair === 'string' ? { ok: false, problems: [pair] } : { ok: true, tls };
};
