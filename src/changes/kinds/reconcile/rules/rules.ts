import { error, type Finding } from '../../../../kernel/finding.ts';
import { sameClusterName, type ClusterName } from '../../../../kernel/names.ts';
import { INSTANCE_RULES } from '../../../rules/gates/instance-rules.ts';
import { NO_FINDINGS, type Gate } from '../../../rules/gates/gate.ts';
import { seenNodes, type ArbiterFound, type SeenNode } from '../../../rules/gates/situation.ts';
import { nameOf } from './membership.ts';
import { renameFindings } from './rename.ts';
import type { ReconcilingSituation } from './situation.ts';

/** Conditions for reconciling a cluster, in addition to the gates of every change. */
export const RECONCILE_RULES: readonly Gate<[situation: ReconcilingSituation]>[] = [
  {
    because: 'the instance must be fit to serve the cluster, and have room for one that is new there',
    check: (situation) => {
      const findings = INSTANCE_RULES.flatMap((rule) => rule.check(situation));
      const isThere =
        !situation.isNewThere || seenNodes(situation.nodes).some((node) => isClientOf(node, situation.arbiter));
      return isThere ? findings.filter(({ code }) => code !== 'name_taken' && code !== 'arbiter_full') : findings;
    },
  },
  {
    because: 'qnetd merges clusters with the same name',
    check: ({ cluster, namesThere }) => nameFindings(cluster.name, namesThere),
  },
  {
    because: 'a node that is only cut off could get the vote while the others change their list',
    check: (situation) => stillConnected(situation),
  },
  { because: 'qnetd must never vote for one cluster under two names', check: renameFindings },
];

const isClientOf = ({ facts: { device } }: SeenNode, { address, port }: ArbiterFound): boolean =>
  device.kind === 'known' &&
  device.value.net.state === 'connected' &&
  device.value.net.host === address &&
  device.value.net.port === port;

export const stillConnected = ({ dead, connected }: ReconcilingSituation): Finding[] =>
  dead
    .filter(({ nodeId }) => connected.includes(nodeId))
    .map((node) => error('dead_node_online', nameOf(node), { seenBy: 'arbiter' }));

/** The other cluster may belong to another customer, so the message must not say more about it. */
export const nameFindings = (name: string, namesThere: readonly string[]): readonly Finding[] => {
  if (!namesThere.some((other) => sameClusterName(other as ClusterName, name as ClusterName))) return NO_FINDINGS;
  return [error('name_taken', name, { reason: 'at-target' })];
};

/** The vote of a killed device lasts for half of quorum.device.timeout, and a hand-over counts on five seconds. */
const MIN_TIMEOUT_MS = 10_000;

export const handOverObstacles = (nodes: readonly SeenNode[]): Finding[] =>
  nodes.flatMap(({ address, facts: { device } }) => {
    if (device.kind !== 'known' || device.value.heartbeatMs >= MIN_TIMEOUT_MS) return [];
    return error('device_timeout_too_short', address, { timeoutMs: device.value.heartbeatMs });
  });

export const noInstance = (
  arbiter: { readonly id: string; readonly name: string },
  { id: clusterId, customerId }: { readonly id: string; readonly customerId: string },
  isShared: boolean,
): Finding => error('instance_not_there', arbiter.name, { isShared, clusterId, arbiterId: arbiter.id, customerId });
