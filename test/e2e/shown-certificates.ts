import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';

const TRY = await readFile(new URL('../../src/corosync/scripts/try-certificate.sh', import.meta.url), 'utf8');
const NODES_DATABASE = '/etc/corosync/qdevice/net/nssdb';
const ARBITERS_DATABASE = '/etc/corosync/qnetd/nssdb';

/** A certificate in the NSS database from which its daemon presents it. */
export interface Shown {
  readonly host: string;
  readonly serial: string;
  /** Milliseconds since 1970. */
  readonly endsAt: number;
}

/** What each node of these clusters, and the arbiter, would present in a handshake now. */
export const shownIn = (lab: Lab, clusters: readonly string[]): Promise<Shown[]> =>
  Promise.all([
    shownBy(lab.arbiter, ARBITERS_DATABASE, 'QNetd Cert'),
    ...nodesOf(lab, clusters).map(({ node }) => shownBy(node, NODES_DATABASE, 'Cluster Cert')),
  ]);

const shownBy = async (host: LabHost, database: string, nickname: string): Promise<Shown> => {
  const { stdout } = await host.run(`certutil -L -n '${nickname}' -d sql:${database} -a`);
  const { serialNumber, validTo } = new X509Certificate(stdout);
  return { host: host.name, serial: serialNumber, endsAt: Date.parse(validTo) };
};

/**
 * Makes a node present a certificate to the running qnetd, and verify qnetd's.
 * @returns `accepted` if both were accepted
 */
export const handshakeOf = async (
  lab: Lab,
  node: LabHost,
  cluster: string,
  database = NODES_DATABASE,
): Promise<string> =>
  (await node.run(['sh', '-s', '--', database, lab.arbiter.address, '5403', cluster], { input: TRY })).stdout.trim();

/** The result of a handshake from each node of these clusters. */
export const handshakesOf = async (lab: Lab, clusters: readonly string[]): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries(
    await Promise.all(
      nodesOf(lab, clusters).map(async ({ name, node }) => [node.name, await handshakeOf(lab, node, name)] as const),
    ),
  );

const nodesOf = (lab: Lab, clusters: readonly string[]) =>
  clusters.flatMap((name) => lab.cluster(name).nodes.map((node) => ({ name, node })));
