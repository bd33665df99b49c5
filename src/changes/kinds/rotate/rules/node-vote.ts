import type { QdeviceStatus } from '../../../../corosync/tools/qdevice-tool.ts';
import type { QnetdCluster } from '../../../../corosync/tools/qnetd-tool.ts';
import type { QuorumStatus } from '../../../../corosync/tools/quorumtool.ts';
import type { ToolReading } from '../../../../corosync/tools/tool.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';

/** What one node reports about its vote. */
export interface NodeSide {
  readonly quorum: ToolReading<QuorumStatus>;
  readonly device: ToolReading<QdeviceStatus>;
}

/**
 * Checks whether one node has the device's vote, according to both the node and qnetd. The other nodes do not matter: if all certificates
 * of a cluster have expired, each node gets its vote back when it is its turn.
 * @returns null if it has the vote, otherwise the reason
 */
export const nodeVoteFinding = (
  subject: string,
  cluster: string,
  { quorum, device }: NodeSide,
  arbiter: ToolReading<readonly QnetdCluster[]>,
): Finding | null => {
  if (quorum.kind !== 'known') return { ...quorum.finding, subject };
  if (device.kind !== 'known') return { ...device.finding, subject };
  if (arbiter.kind !== 'known') return arbiter.finding;
  const { nodeId, members, device: row } = quorum.value;
  const own = members.find((member) => member.local)?.device;
  if (!own || own === 'not-registered' || !own.cast || !row || row.votes === 0)
    return error('vote_not_confirmed', subject, { reason: 'not-counted' });
  if (device.value.net.state !== 'connected')
    return error('vote_not_confirmed', subject, { reason: 'not-connected', deviceState: device.value.net.state });
  const client = arbiter.value
    .find(({ name }) => name === cluster)
    ?.clients.find((candidate) => candidate.nodeId === nodeId);
  if (!client) return error('vote_not_confirmed', subject, { reason: 'not-listed' });
  if (!client.tls.certificateVerified) return error('vote_not_confirmed', subject, { reason: 'not-verified' });
  const acknowledged = client.vote?.sent === 'ack' || client.vote?.stands === 'ack';
  return acknowledged ? null : error('vote_not_confirmed', subject, { reason: 'not-acknowledged' });
};
