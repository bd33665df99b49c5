import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import { DAY_MS, iso, type Instant } from '../../../../kernel/time.ts';

/** A host of the instance, with the validity of the certificate that it serves with. */
export interface ServingHost {
  readonly address: string;
  readonly notBefore: Instant | null;
  readonly notAfter: Instant | null;
}

/** A cluster that goes from former hosts of its instance to the present one. */
export interface Departure {
  readonly cluster: string;
  /** The arbiter's address and the option for its customer, as commands take them. */
  readonly qnetd: string;
  readonly from: readonly ServingHost[];
  /** null while it does not serve yet. */
  readonly to: ServingHost | null;
  readonly oldHostIsOff: boolean;
  readonly now: Instant;
}

/** Long enough to repair a node for which a job has frozen. */
const MARGIN_MS = 7 * DAY_MS;

/** Certificates are renewed with a third of their life left, so one that is renewed in time never comes this close to its end. */
const endsSoon = ({ notBefore, notAfter }: ServingHost, now: Instant): boolean =>
  notBefore !== null && notAfter !== null && notAfter - now < Math.min(MARGIN_MS, (notAfter - notBefore) / 6);

/**
 * corosync-qdevice accepts an expired server certificate, even one that its database refuses. So both certificates have to last until
 * corosync.conf has followed.
 */
export const departureFindings = ({ cluster, qnetd, from, to, oldHostIsOff, now }: Departure): Finding[] => {
  if (!to) return [error('arbiter_not_prepared', cluster, { reason: 'new-host', qnetd })];
  const ending = from.filter((host) => endsSoon(host, now));
  return [
    ...ending.map((host) => oldCertificateEnds(cluster, host, oldHostIsOff)),
    ...(endsSoon(to, now) ? [error('new_host_certificate_ends', to.address, { validUntil: endOf(to), qnetd })] : []),
  ];
};

const endOf = ({ notAfter }: ServingHost): string => (notAfter === null ? 'unknown' : iso(notAfter));

const oldCertificateEnds = (cluster: string, host: ServingHost, isOff: boolean): Finding =>
  (isOff ? warning : error)('old_host_certificate_ends', host.address, { validUntil: endOf(host), cluster, isOff });

export const oldHostUnconfirmed = (address: string, cause: string): Finding =>
  error('old_host_unconfirmed', address, { detail: cause });
