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
 * Makes each node present its certificate to the running qnetd and verify qnetd's.
 * @returns the result per node, `accepted` if both were accepted
 */
export const handshakesOf = async (lab: Lab, clusters: readonly string[]): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries(
    await Promise.all(
      nodesOf(lab, clusters).map(async ({ name, node }) => {
        const args = [NODES_DATABASE, lab.arbiter.address, '5403', name];
        const { stdout } = await node.run(['sh', '-s', '--', ...args], { input: TRY });
        return [node.name, stdout.trim()] as const;
      }),
    ),
  );

const nodesOf = (lab: Lab, clusters: readonly string[]) =>
  clusters.flatMap((name) => lab.cluster(name).nodes.map((node) => ({ name, node })));
