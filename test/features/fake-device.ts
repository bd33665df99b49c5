import { STOCK_INSTANCE } from '../../src/corosync/qnetd/instance-place.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { told, type FakeCluster, type FakeNode } from './fake-cluster.ts';

/* `umpire-device` and its systemd drop-in on a fake node. */

export const handOverFiles = ({ handOver }: FakeNode): string[] => [
  ...(handOver.isHeld ? ['/etc/corosync/qdevice/umpire-hold\n'] : []),
  ...(handOver.side === null ? [] : ['/etc/corosync/qdevice/umpire-side\n']),
];

/** As with systemd, starting a held device succeeds and does nothing. */
export const startDevice = (node: FakeNode): void => {
  if (node.runsDevice || node.handOver.isHeld) return;
  const port = node.handOver.side?.split(' ')[1];
  node.instance = port === '5403' ? STOCK_INSTANCE.key : (port ?? node.named);
  node.runsDevice = true;
};

export const obey = (cluster: FakeCluster, node: FakeNode, args: readonly string[]): ToolOutput => {
  const [claim = '', order, numberText, ...words] = args;
  const { handOver } = node;
  const number = Number(numberText);
  const isAdmitted =
    order === 'claim' ? number > handOver.number : number >= handOver.number && claim === handOver.claim;
  if (!isAdmitted) return told(`superseded ${handOver.number}\n`);
  Object.assign(handOver, { number, claim });
  if (order === 'hold') return hold(cluster, node, Number(words[0]));
  if (order === 'release') return release(node, words);
  const held = handOver.isHeld ? 'yes' : 'no';
  return told(`number ${number}\nheld ${held}\ndatabase ${node.database ?? '-'}\nside ${handOver.side ?? '-'}\n`);
};

const hold = (cluster: FakeCluster, node: FakeNode, members: number): ToolOutput => {
  node.handOver.isHeld = true;
  if (cluster.online !== members)
    return { exitCode: 70, stdout: '', stderr: 'umpire: membership_differs: corosync does not see all nodes\n' };
  node.runsDevice = false;
  return told('');
};

const release = (node: FakeNode, [host, port, database = '', tls]: readonly string[]): ToolOutput => {
  if (database === `${node.database}.before`)
    Object.assign(node, { database: node.databaseBefore, databaseBefore: null });
  else if (/^nssdb\.umpire-[^.]+$/.test(database) && database !== node.database)
    Object.assign(node, { database, databaseBefore: node.database, hasCertificates: true });
  if (host !== '-') node.handOver.side = `${host} ${port} ${tls}`;
  node.handOver.isHeld = false;
  startDevice(node);
  return told('');
};
