import type { Validity } from './profile.ts';
import { DAY_MS } from '../../kernel/time.ts';
import { Nickname } from '../../corosync/qnetd/nss.ts';

/**
 * Who issued a certificate: `ours`, this service; `stock`, `corosync-qnetd-certutil`, which makes certificates valid for a hundred years;
 * `foreign`, anybody else.
 */
export const ORIGINS = ['ours', 'stock', 'foreign'] as const;
export type CertificateOrigin = (typeof ORIGINS)[number];

export type SightedPurpose = 'ca' | 'server' | 'client' | 'unknown';

export interface SightedTraits {
  readonly isKnown: boolean;
  /** The issuer's name as in the certificate. */
  readonly issuer: string;
  readonly validity: Validity | null;
}

/** `crt_validity` of corosync-qnetd-certutil.sh (3.0.3): 1200 months. */
const STOCK_DAYS = 99 * 365;
const STOCK_ISSUER = 'CN=QNet CA';

export const originOf = ({ isKnown, issuer, validity }: SightedTraits): CertificateOrigin => {
  if (isKnown) return 'ours';
  const lives = validity === null ? 0 : validity.notAfter - validity.notBefore;
  return issuer === STOCK_ISSUER && lives >= STOCK_DAYS * DAY_MS ? 'stock' : 'foreign';
};

/** What a certificate is used for. The daemons find theirs by nickname. */
export const purposeOf = (nickname: string, isCa: boolean): SightedPurpose => {
  if (isCa) return 'ca';
  if (nickname === Nickname.qnetdCert) return 'server';
  return nickname === Nickname.clusterCert ? 'client' : 'unknown';
};
