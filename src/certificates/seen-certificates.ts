import type { Sections } from '../corosync/facts/sections.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { readListing, type DatabaseSide } from '../corosync/nss/nss-listing.ts';
import { actualNickname } from '../corosync/qnetd/nss.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { describeCertificate, type CertificateDescription } from './x509/describe-certificate.ts';

/** A certificate found by a scan. */
export interface SeenCertificate {
  readonly nickname: string;
  readonly trust: string;
  readonly der: Uint8Array;
  readonly description: CertificateDescription;
}

const READ_MS = 30_000;

/**
 * The certificates in all NSS databases of a host, or in one of them.
 * @returns null when they could not be read
 * @throws SshFailure, HostRefusal
 */
export const readCertificates = async (
  session: HostSession,
  side: DatabaseSide,
  database?: string,
): Promise<readonly SeenCertificate[] | null> => {
  const args = database === undefined ? [] : [database];
  return seenCertificates(await session.read(SCRIPTS.gatherCertificates, { args, timeoutMs: READ_MS }), side);
};

/** Reads the output of `SCRIPTS.gatherCertificates`: each certificate once per nickname, or null when the database could not be read. */
export const seenCertificates = (sections: Sections, side: DatabaseSide): readonly SeenCertificate[] | null => {
  const listed = readListing(sections, side, (base64) => Buffer.from(base64, 'base64').toString('utf8'));
  const seen = listed?.flatMap(({ nickname: asked, trust, base64 }) => {
    const der = Buffer.from(base64, 'base64');
    const description = describeCertificate(der);
    const nickname = actualNickname(asked, description.serial);
    return nickname === null ? [] : [{ nickname, trust, der, description }];
  });
  return seen ? [...new Map(seen.map((one) => [`${one.nickname}\n${one.description.sha256}`, one])).values()] : null;
};

export const databaseUnreadable = (subject: string): Finding => error('nss_database_unreadable', subject);
