import { error, fail, succeed, warning, type Result } from '../../kernel/finding.ts';
import { HOUR_MS, MINUTE_MS, instant, iso, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';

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

/** The time a certificate is valid, in whole seconds, both ends included (RFC 5280, 4.1.2.5). */
export interface Validity {
  readonly notBefore: Instant;
  readonly notAfter: Instant;
}

export const wholeSecond = (at: Instant): Instant => instant(Math.floor(at / SECOND_MS) * SECOND_MS);

/**
 * The validity of a certificate issued now: slightly backdated, and for the profile's lifetime. It ends with its issuer at the latest.
 * @param issuer the validity of the CA that signs, or null for a CA that signs itself
 * @returns the validity, with the warning `shortened_to_issuer` when the CA ends first;
 *   or `issuer_not_valid` when the CA is not valid now, or not yet at the certificate's beginning
 */
export const validityAt = (profile: Profile, now: Instant, issuer: Validity | null): Result<Validity> => {
  const notBefore = wholeSecond(plus(now, -profile.backdateMs));
  const notAfter = plus(notBefore, profile.lifetimeMs - SECOND_MS);
  if (issuer === null) return succeed({ notBefore, notAfter });
  if (now < issuer.notBefore || now >= issuer.notAfter) {
    return fail(
      error('issuer_not_valid', 'certificateAuthority', {
        notBefore: iso(issuer.notBefore),
        notAfter: iso(issuer.notAfter),
      }),
    );
  }
  const begun = issuer.notBefore > notBefore ? issuer.notBefore : notBefore;
  if (notAfter <= issuer.notAfter) return succeed({ notBefore: begun, notAfter });
  return succeed({ notBefore: begun, notAfter: issuer.notAfter }, [
    warning('shortened_to_issuer', 'certificateAuthority', { notAfter: iso(issuer.notAfter), wanted: iso(notAfter) }),
  ]);
};

/** When to renew: after two thirds of the validity, as cert-manager does it (`pkg/util/pki/renewaltime.go`). */
export const renewalTime = ({ notBefore, notAfter }: Validity): Instant =>
  wholeSecond(plus(notBefore, ((notAfter - notBefore) * 2) / 3));

type LifeStage = 'not-yet-valid' | 'valid' | 'renewal-due' | 'expired';

export const lifeStage = (validity: Validity, now: Instant): LifeStage => {
  if (now < validity.notBefore) return 'not-yet-valid';
  if (now > plus(validity.notAfter, SECOND_MS - 1)) return 'expired';
  return now >= renewalTime(validity) ? 'renewal-due' : 'valid';
};
