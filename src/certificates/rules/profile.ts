import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { HOUR_MS, MINUTE_MS } from '../../kernel/time.ts';

/** `ca` signs for one qnetd instance, `server` is qnetd's own certificate, `client` is a node's. */
export type CertificateKind = 'ca' | 'server' | 'client';
export type KeyFamily = 'rsa' | 'ec';
/** The bits of RFC 5280, 4.2.1.3 that we ever set. */
export type KeyUsage = 'digitalSignature' | 'keyEncipherment' | 'keyCertSign' | 'cRLSign';

/** What users can configure for one kind of certificate. */
export interface ProfileConfig {
  readonly kind: CertificateKind;
  /** From `notBefore`, which is a little before the time of issue, to `notAfter`. */
  readonly validityMinutes: number;
}

/** Everything about a certificate that does not come from its order. */
export interface Profile {
  readonly kind: CertificateKind;
  readonly lifetimeMs: number;
  readonly backdateMs: number;
  /** Object identifier of the one extended key usage (RFC 5280, 4.2.1.12), or null for a CA. */
  readonly extendedKeyUsage: string | null;
  readonly __brand: 'Profile';
}

interface KindRules {
  readonly validityMinutes: { readonly min: number; readonly max: number; readonly usual: number };
  readonly extendedKeyUsage: string | null;
}

const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';

const HOUR = 60;
const DAY = 24 * HOUR;

/*
 * At least an hour, because a shorter validity would be spent on renewals. At most 825 days for daemons, formerly the limit of the
 * CA/Browser Forum. A CA lives longer, so that rollovers are rare.
 */
const rules: Readonly<Record<CertificateKind, KindRules>> = {
  ca: { validityMinutes: { min: 365 * DAY, max: 7_300 * DAY, usual: 3_650 * DAY }, extendedKeyUsage: null },
  server: { validityMinutes: { min: HOUR, max: 825 * DAY, usual: 825 * DAY }, extendedKeyUsage: SERVER_AUTH },
  client: { validityMinutes: { min: HOUR, max: 825 * DAY, usual: 365 * DAY }, extendedKeyUsage: CLIENT_AUTH },
};

/** Clocks differ. NSS tolerates a day before notBefore (`CERT_CheckCertValidTimes`), but OpenSSL tolerates nothing. */
const BACKDATE_MS = HOUR_MS;

/** Certificates that live less than half a day are backdated by at most this part of their validity: five minutes for an hour. */
const BACKDATED_PART = 1 / 12;

/**
 * Checks the configuration.
 * @returns the profile, or `invalid_validity` if the minutes are not a whole number within the bounds for this kind
 */
export const certificateProfile = ({ kind, validityMinutes }: ProfileConfig): Result<Profile> => {
  const { validityMinutes: bounds, extendedKeyUsage } = rules[kind];
  const { min, max } = bounds;
  if (!Number.isInteger(validityMinutes) || validityMinutes < min || validityMinutes > max)
    return fail(error('invalid_validity', kind, { validityMinutes, min, max }));
  const lifetimeMs = validityMinutes * MINUTE_MS;
  const backdateMs = Math.min(BACKDATE_MS, lifetimeMs * BACKDATED_PART);
  return succeed({ kind, lifetimeMs, backdateMs, extendedKeyUsage } as Profile);
};

/** The default validity in minutes: CA 10 years, server 825 days, client a year. */
export const usualValidityMinutes = (kind: CertificateKind): number => rules[kind].validityMinutes.usual;

export const defaultProfile = (kind: CertificateKind): Profile => {
  const made = certificateProfile({ kind, validityMinutes: usualValidityMinutes(kind) });
  if (!made.ok) throw new Error(`the usual ${kind} profile breaks its own bounds`);
  return made.value;
};

/**
 * An RSA server key may also encipher keys, which the RSA key exchange of TLS 1.2 needs. A client key only signs; without
 * digitalSignature, qnetd refuses it (NSS error -8102, measured on Debian 12).
 */
export const keyUsages = (kind: CertificateKind, family: KeyFamily): readonly KeyUsage[] => {
  if (kind === 'ca') return ['keyCertSign', 'cRLSign'];
  return kind === 'server' && family === 'rsa' ? ['digitalSignature', 'keyEncipherment'] : ['digitalSignature'];
};
