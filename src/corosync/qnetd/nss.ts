/*
 * Where qnetd and qdevice keep their NSS databases, and what the entries are called. The names are compiled into the
 * daemons or their certutil scripts (corosync-qdevice 3.0.0 to 3.0.4): `qdevices/qnet-config.h`,
 * `corosync-qnetd-certutil.sh`, `corosync-qdevice-net-certutil.sh`.
 */

/** Nicknames inside the databases. */
export const Nickname = {
  /** On both sides; CA_NICKNAME of both scripts. */
  qnetCa: 'QNet CA',
  /** On the arbiter; QNETD_DEFAULT_CERT_NICKNAME. */
  qnetdCert: 'QNetd Cert',
  /** On the node; QDEVICE_NET_DEFAULT_NSS_CLIENT_CERT_NICKNAME. */
  clusterCert: 'Cluster Cert',
} as const;

/**
 * The nickname of a generation of the CA. Each needs its own, because NSS does not allow two subjects under one nickname. The first has the name
 * that the vendor's tools use.
 * @param generation from 1
 */
export const caNickname = (generation: number): string =>
  generation === 1 ? Nickname.qnetCa : `${Nickname.qnetCa} ${generation}`;

/** For the entries by which qnetd refuses single certificates. The certificates of a cluster share a subject, so the nickname contains the serial. */
const REVOKED = 'umpire-revoked-';
export const revokedNickname = (serial: string): string => `${REVOKED}${serial}`;

/**
 * The nickname of a certificate that `certutil -L -n` printed. certutil also prints all other certificates of the same subject.
 * @returns null if the certificate has a different nickname than the requested one
 */
export const actualNickname = (asked: string, serial: string): string | null => {
  if (!asked.startsWith(REVOKED)) return asked;
  const own = revokedNickname(serial);
  return asked === REVOKED || asked === own ? own : null;
};

/** The least trust that works, measured on Debian 12 with NSS 3.87 (the scripts give `CT,,` and `CT,c,c`). certutil(1), -t. */
export const TrustFlags = {
  /** `T`: a CA that is trusted to issue client certificates, on the arbiter. */
  caOnArbiter: 'T,,',
  /** `C`: a CA that is trusted to issue server certificates, on a node. */
  caOnNode: 'C,,',
  /**
   * Both, and only while `certutil -V` runs: it checks a side's own certificate with the trust that the other side needs, so that with minimal
   * trust it rejects every valid certificate (measured with NSS 3.87). Afterwards `certutil -M -t` sets the minimal trust.
   */
  caWhileVerifying: 'CT,,',
  /** None: every certificate signed by it is refused from the next handshake on, without a restart (measured). */
  distrustedCa: ',,',
  /** `u`: the private key is in the database. certutil also sets this by itself. */
  ownCertificate: 'u,u,u',
  /** `p` alone: this certificate is distrusted, whoever signed it. Works at the next handshake. */
  blockedCertificate: 'p,,',
} as const;

/** The letter of `certutil -V -u` by which each side checks its own certificate. certutil(1). */
export const CertutilUsage = { client: 'C', server: 'V' } as const;

/** Where Debian's packages look (QNETD_DEFAULT_NSS_DB_DIR, QDEVICE_NET_DEFAULT_NSS_DB_DIR with sysconfdir /etc). */
export const DatabaseDirectory = {
  /** A plain path for `-S nss_db_dir=`: qnetd refuses the `sql:` prefix. It follows a symbolic link. */
  qnetd: '/etc/corosync/qnetd/nssdb',
  qdevice: '/etc/corosync/qdevice/net/nssdb',
} as const;

/** What certutil(1) makes in a database directory of type `sql`, NSS's default since 3.35. */
export const DATABASE_FILES = ['cert9.db', 'key4.db', 'pkcs11.txt'] as const;

/** Debian's owner of qnetd's database (corosync-qnetd.service, User=). */
export const QNETD_OWNER = 'coroqnetd';

/** QNETD_DEFAULT_HOST_PORT */
export const QNETD_PORT = 5403;

/** The id of the job that built a host's database, from what `nss_database` in report.sh prints; null if no job did. */
export const builderOf = (database: string): string | null =>
  /^link nssdb\.umpire-([0-9a-f-]{36})$/.exec(database)?.[1] ?? null;
