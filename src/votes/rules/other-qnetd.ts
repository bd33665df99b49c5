import type { QdeviceNet } from '../../corosync/tools/qdevice-tool-net.ts';
import { valueOf, type Evidence } from './evidence.ts';
import { ownCluster, type ClusterRule } from './rule.ts';
import type { RecordedQnetd } from './views.ts';
import { voteError } from './vote-finding.ts';

export interface OtherVote {
  readonly host: string;
  readonly port: number;
  readonly isConnected: boolean;
}

/**
 * For a cluster that the recorded qnetd does not list.
 * @param devices those that run
 * @returns the qnetd that all of them ask instead, if there is one
 */
export const otherVoteOf = (
  recorded: Omit<RecordedQnetd, 'port'>,
  devices: readonly QdeviceNet[],
): OtherVote | null => {
  const [first] = devices;
  if (!first || devices.some(({ host, port }) => host !== first.host || port !== first.port)) return null;
  const { host, port, tls } = first;
  const isConnected = devices.some(({ state }) => state === 'connected');
  // Without an answer, another host may be just an earlier vote address. But Umpire always requires TLS.
  const isOtherHost = host.toLowerCase() !== recorded.host && (isConnected || tls !== 'required');
  return isOtherHost || !recorded.ports.includes(port) ? { host, port, isConnected } : null;
};

/** For findings about a stopped device, which no job starts while the others dial anything but the address on record. */
export const ifOthersDialElsewhere = ({
  inventory: { qnetd },
  nodes,
}: Evidence): { readonly othersDialElsewhere?: true } => {
  const devices = nodes.flatMap((node) => valueOf(node.device)?.net ?? []);
  const differs = qnetd && devices.some(({ host, port }) => host !== qnetd.host || port !== qnetd.port);
  return differs ? { othersDialElsewhere: true } : {};
};

/** No other provider or tool has pointed the devices at its own qnetd. */
export const usesNoOtherQnetd: ClusterRule = (evidence) => {
  const { inventory, clusters, nodes } = evidence;
  if (!inventory.qnetd || clusters.kind !== 'known' || ownCluster(evidence)) return null;
  const other = otherVoteOf(
    inventory.qnetd,
    nodes.flatMap((node) => valueOf(node.device)?.net ?? []),
  );
  return other && voteError('uses_other_qnetd', inventory.clusterName, { ...other });
};
