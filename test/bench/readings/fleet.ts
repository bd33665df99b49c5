import { hash } from 'node:crypto';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { printQdeviceStatus } from '../../unit/corosync/tools/print-qdevice-tool.ts';
import { printQnetdList, printQnetdStatus } from '../../unit/corosync/tools/print-qnetd-tool.ts';
import { printQuorumStatus } from '../../unit/corosync/tools/print-quorumtool.ts';
import { CLUSTER, withStatus, world } from '../../unit/votes/rules/worlds.ts';

/** What a two-node cluster and its arbiter print, in the conditions that the benchmarks know. */
export type Condition = 'well' | 'one-disconnected' | 'without-arbiter';

/** Which cluster is without the arbiter in which minute. */
type Fortune = (cluster: number, minute: number) => Condition;

/** Each minute, one cluster in fifty changes its condition, and the previous ones recover. */
export const mostDays: Fortune = (cluster, minute) => (cluster % 50 === minute % 50 ? 'without-arbiter' : 'well');

export const NODES_OF_ONE = 2;

const FORMAT = { hexadecimalIds: false, decimalRingId: false, quorateIsExitCode1: false };
const WORLDS = {
  well: world({ nodeCount: 2 }),
  'one-disconnected': world({ nodeCount: 2, disconnected: [2] }),
  'without-arbiter': world({ nodeCount: 2, arbiter: 'down' }),
};

const told = (stdout: string): ToolOutput => ({ exitCode: 0, stdout, stderr: '' });
const twoDigits = (value: number): string => String(value).padStart(2, '0');

export const nameOf = (cluster: number): string => `cluster-${cluster}`;
/** Loopback addresses, so that no connection can leave the machine. */
export const addressOf = (cluster: number, node: number): string =>
  `127.${Math.floor(cluster / 250)}.${cluster % 250}.${node}`;

/** Rewrites the test cluster's output for another cluster. */
const renamed = (text: string, cluster: number): string =>
  text
    .replaceAll('10.77.1.', `127.${Math.floor(cluster / 250)}.${cluster % 250}.`)
    .replaceAll(`"${CLUSTER}"`, `"${nameOf(cluster)}"`)
    .replaceAll(`\t${CLUSTER}\n`, `\t${nameOf(cluster)}\n`);

const texts = new Map<string, { readonly quorum: string; readonly device: string }>();

const textsOf = (condition: Condition, node: number) => {
  const key = `${condition} ${node}`;
  const view = WORLDS[condition].nodes[node - 1];
  if (!view || !('quorum' in view) || view.quorum.kind !== 'known' || view.device.kind !== 'known')
    throw new Error('no such node');
  const made = texts.get(key) ?? {
    quorum: printQuorumStatus(view.quorum.value, FORMAT),
    device: printQdeviceStatus(view.device.value),
  };
  texts.set(key, made);
  return made;
};

/** A device without a connection tries again after a random pause, so each reading may find it in either state. */
const hasJustFailed = (...seed: readonly number[]): boolean => hash('sha256', seed.join()) < '8';

/**
 * A node's output at a given time, with the timestamps that the tools print.
 * @param qnetd the address and the port that its device dials
 */
export const nodeTools = (cluster: number, node: number, condition: Condition, second: number, qnetd: string) => {
  const { quorum, device: template } = textsOf(condition, node);
  const connecting = template.replace('10.77.0.2:5403', qnetd);
  const device = hasJustFailed(cluster, node, second) ? connecting.replace('Connecting', 'Connect failed') : connecting;
  const clock = `${twoDigits(Math.floor(second / 3600) % 24)}:${twoDigits(Math.floor(second / 60) % 60)}:${twoDigits(second % 60)}`;
  return {
    quorum: told(renamed(quorum, cluster).replace(/^Date:.*$/m, `Date:             Sat Nov 22 ${clock} 2025`)),
    device: told(
      renamed(device, cluster).replaceAll(
        /^(Last poll call:|Echo reply received:)(\t+)\S+/gm,
        `$1$22025-11-22T${clock}`,
      ),
    ),
  };
};

const qnetdIn = (condition: Condition) => {
  const { arbiter } = withStatus({})(WORLDS[condition]);
  if (arbiter?.status?.kind !== 'known' || arbiter.reading.kind !== 'known') throw new Error('no arbiter here');
  const own = arbiter.reading.value.filter(({ name }) => name === CLUSTER);
  return { status: arbiter.status.value, listed: printQnetdList(own), clients: own[0]?.clients.length ?? 0 };
};
const QNETDS = { well: qnetdIn('well'), 'one-disconnected': qnetdIn('one-disconnected') };

/** The output of these clusters' qnetd; clusters that have lost it are not connected. */
export const arbiterTools = (clusters: readonly { readonly cluster: number; readonly condition: Condition }[]) => {
  const connected = clusters.flatMap(({ cluster, condition }) =>
    condition === 'without-arbiter' ? [] : { cluster, ...QNETDS[condition] },
  );
  const status = {
    ...QNETDS.well.status,
    connectedClusters: connected.length,
    connectedClients: connected.reduce((sum, { clients }) => sum + clients, 0),
  };
  return {
    status: told(printQnetdStatus(status)),
    clients: told(connected.map(({ cluster, listed }) => renamed(listed, cluster)).join('')),
  };
};
