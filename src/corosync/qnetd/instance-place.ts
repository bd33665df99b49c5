import { DatabaseDirectory, QNETD_OWNER } from './nss.ts';

/*
 * The units and paths of the qnetd instances on an arbiter. Debian's own service is shared by customers. All others are instances of one
 * template unit, and their names contain the port, so that they are easy to find with `ss` and `ps`. The same names are in
 * src/corosync/scripts/qnetd-instance.sh.
 */

export interface InstancePlace {
  /** The argument for scripts: `stock`, or the port. */
  readonly key: string;
  readonly unit: string;
  /** Where corosync-qnetd-tool reaches it. */
  readonly socket: string;
  /** The path of the NSS database that qnetd opens, which is a link to the current one. */
  readonly database: string;
  /** The group that can read the database; null for the group of its directory, because systemd chooses the user (DynamicUser=). */
  readonly group: string | null;
}

/** Debian's corosync-qnetd.service. */
export const STOCK_INSTANCE: InstancePlace = {
  key: 'stock',
  unit: 'corosync-qnetd.service',
  socket: '/run/corosync-qnetd/corosync-qnetd.sock',
  database: DatabaseDirectory.qnetd,
  group: QNETD_OWNER,
};

export interface InstanceIdentity {
  /** null for the instance that customers share. */
  readonly customerId: string | null;
  readonly port: number;
}

export const placeOf = ({ customerId, port }: InstanceIdentity): InstancePlace =>
  customerId === null
    ? STOCK_INSTANCE
    : {
        key: String(port),
        unit: `umpire-qnetd@${port}.service`,
        socket: `/run/umpire-qnetd/${port}/qnetd.sock`,
        database: `/var/lib/umpire-qnetd/${port}/nssdb`,
        group: null,
      };

/**
 * Chooses the port for a customer's new instance.
 * @param range the first and the last allowed port
 * @param taken the ports of the arbiter's existing instances
 * @returns the lowest free port, or null
 */
export const freePort = ([first, last]: readonly [number, number], taken: readonly number[]): number | null => {
  const used = new Set(taken);
  for (let port = first; port <= last; port += 1) if (!used.has(port)) return port;
  return null;
};
