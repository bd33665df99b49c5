import type { Output } from '../../lab/command.ts';
import type { Device } from './device.ts';
import { output } from './machine.ts';
import type { Node } from './node.ts';

const NO_DEVICE =
  "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory\n";

const timeOn = ({ clockAheadMs }: Node, at: number): string => new Date(at + clockAheadMs).toISOString().slice(0, 19);

const stateOf = (node: Node, { client, hasFailed }: Device): string => {
  if (client === null) return hasFailed ? 'Connect failed' : 'Connecting';
  const { since, heartbeatAt } = client;
  return [
    'Connected',
    'TLS active:\t\tYes (client certificate sent)',
    `Connected since:\t${timeOn(node, since)}`,
    ...(heartbeatAt > since ? [`Echo reply received:\t${timeOn(node, heartbeatAt)}`] : []),
  ].join('\n');
};

/** votequorum lists only the nodes that it has met. */
const quorumNodesOf = (node: Node, { corosync: { shown, hasMetPeer } }: Device): string =>
  node.site.nodes
    .filter((one) => one === node || hasMetPeer)
    .map(({ id }, index) => `    ${index}\tNode ID = ${id}, State = ${shown.members.includes(id) ? 'member' : 'dead'}`)
    .join('\n');

/** `corosync-qdevice-tool -sv` */
export const printDevice = (node: Node): Output => {
  const { device, site } = node;
  if (device === null) return output('', 3, NO_DEVICE);
  const { corosync, hasPolled, isWaiting } = device;
  const vote = device.casts ? ' (cast vote)' : '';
  return output(`Qdevice information
-------------------
Model:\t\t\tNet
Node ID:\t\t${node.id}
HB interval:\t\t10000ms
Sync HB interval:\t30000ms
Configuration version:\t3
Configured node list:
    0\tNode ID = 1
    1\tNode ID = 2
Heuristics:\t\tDisabled
Ring ID:\t\t${corosync.ring.id}
Membership node list:\t${corosync.ring.members.join(', ')}
Quorate:\t\t${corosync.isQuorate ? 'Yes' : 'No'}
Quorum node list:
${quorumNodesOf(node, device)}
Expected votes:\t\t${device.expectedVotes}
Last poll call:\t\t${hasPolled ? timeOn(node, Date.now()) + vote : 'Never'}

Qdevice-net information
----------------------
Cluster name:\t\t${site.clusterName}
QNetd host:\t\t${site.arbiter.address}:${device.port}
Connect timeout:\t8000ms
HB interval:\t\t8000ms
VQ vote timer interval:\t5000ms
TLS:\t\t\t${site.isStock ? 'Supported' : 'Required'}
Algorithm:\t\tFifty-Fifty split
Tie-breaker:\t\tNode with lowest node ID
KAP Tie-breaker:\tEnabled
Poll timer running:\t${hasPolled && !isWaiting ? `Yes${vote}` : 'No'}
State:\t\t\t${stateOf(node, device)}
`);
};
