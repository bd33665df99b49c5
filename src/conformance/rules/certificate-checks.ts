import type { CertificateOrigin } from '../../certificates/rules/origin.ts';
import { lifeStage, type Validity } from '../../certificates/rules/profile.ts';
import { iso, type Instant } from '../../kernel/time.ts';
import { failed, met, metIf, unknown, removeCertificates, type CheckVerdict, type Fix } from './check.ts';

/** A certificate in an NSS database, compared with those that this service has issued. */
export interface InstalledCertificate {
  readonly nickname: string;
  readonly trust: string;
  readonly sha256: string;
  readonly subject: string;
  readonly isCa: boolean;
  readonly validity: Validity | null;
  readonly origin: CertificateOrigin;
  /** It is a trusted CA of this instance, or signed by one. */
  readonly belongs: boolean;
  /** Issued by this service and revoked since. */
  readonly revoked: boolean;
  /** On record as replaced, so that neither renewal nor alerts watch it. */
  readonly replaced: boolean;
}

export interface CertificateDatabase {
  readonly host: string;
  readonly path: string;
  /** null if the database could not be read. */
  readonly certificates: readonly InstalledCertificate[] | null;
}

const NOT_READ = { why: 'the NSS database could not be read' };

const line = ({ nickname, subject, sha256 }: InstalledCertificate): string =>
  `${nickname} (${subject}) ${sha256.slice(0, 16)}`;

/** Fails if the database contains certificates of the given kind. */
const noneOf = (
  { host, path, certificates }: CertificateDatabase,
  isBad: (certificate: InstalledCertificate) => boolean,
): CheckVerdict => {
  if (certificates === null) return unknown({ database: path, ...NOT_READ });
  const bad = certificates.filter(isBad);
  const evidence = { database: path, certificates: certificates.length, found: bad.map(line) };
  if (bad.length === 0) return met(evidence);
  const names = new Set(bad.map(({ nickname }) => nickname));
  // certutil -D deletes every certificate of this name.
  const shared = certificates.filter((one) => names.has(one.nickname) && !isBad(one));
  if (shared.length === 0) return failed(removeCertificates(host, path, [...names]), evidence);
  return failed(
    `In ${path}, valid certificates have the same name, ${shared[0]?.nickname}, so they cannot be deleted separately. Run "umpire rotate" to give ${host} a new database.`,
    evidence,
  );
};

/** Certificates that this service has blocked, and CAs that it no longer trusts, stay in the database without trust. They are not foreign. */
const isForeign = ({ origin, belongs, isCa, trust }: InstalledCertificate): boolean =>
  origin === 'foreign' || (origin === 'ours' && !belongs && (isCa ? /[CTc]/.test(trust) : trust.includes('u')));

export const noForeign = (database: CertificateDatabase): CheckVerdict => noneOf(database, isForeign);
/** NSS trusts a certificate as a CA if it has the trust flags of one, even if it does not claim to be a CA. */
const isTrustedCa = ({ isCa, trust }: InstalledCertificate): boolean => isCa || /[CTc]/.test(trust);
export const noForeignCa = (database: CertificateDatabase): CheckVerdict =>
  noneOf(database, (one) => isTrustedCa(one) && (one.origin === 'stock' || isForeign(one)));
export const noStock = (database: CertificateDatabase): CheckVerdict =>
  noneOf(database, ({ origin }) => origin === 'stock');

/** The certificate that a daemon uses was issued by this service and is valid. */
export const ownCertificate = (
  { path, certificates }: CertificateDatabase,
  nickname: string,
  fix: Fix,
  now: Instant,
): CheckVerdict => {
  if (certificates === null) return unknown({ database: path, ...NOT_READ });
  const shown = certificates.filter((one) => one.nickname === nickname);
  const good = (one: InstalledCertificate): boolean =>
    one.belongs && !one.revoked && !one.replaced && isInTime(one.validity, now);
  return metIf(shown.length > 0 && shown.every(good), fix, {
    database: path,
    shown: shown.map(line),
    origin: shown.map(({ origin, belongs }) => (belongs ? 'ours' : origin === 'ours' ? 'of another qnetd' : origin)),
    ends: shown.map(({ validity }) => (validity ? iso(validity.notAfter) : 'unreadable')),
    revoked: shown.some(({ revoked }) => revoked),
    ...(shown.some(({ replaced }) => replaced) && { replaced: true }),
  });
};

const isInTime = (validity: Validity | null, now: Instant): boolean =>
  validity !== null && ['valid', 'renewal-due'].includes(lifeStage(validity, now));
