import { nameOf, type ReconcilingSituation } from './membership.ts';
import { renameFindings } from './rename.ts';
import type { Gate } from '../../../rules/gates/gate.ts';
import { INSTANCE_RULES, nameFindings } from '../../../rules/gates/instance-rules.ts';
import { seenNodes, type ArbiterFound, type SeenNode } from '../../../rules/gates/situation.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';

/** Conditions for reconciling a cluster, in addition to the gates of every change. */
export const RECONCILE_RULES: readonly Gate<[situation: ReconcilingSituation]>[] = [
  {
    because: 'the qnetd must be fit to serve the cluster, and have room for one that is new there',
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

export const isClientOf = (
  { facts: { device } }: SeenNode,
  { address, port }: Pick<ArbiterFound, 'address' | 'port'>,
): boolean =>
  device.kind === 'known' &&
  device.value.net.state === 'connected' &&
  device.value.net.host === address &&
  device.value.net.port === port;

export const stillConnected = ({ dead, connected }: ReconcilingSituation): Finding[] =>
  dead
    .filter(({ nodeId }) => connected.includes(nodeId))
    .map((node) => error('dead_node_online', nameOf(node), { seenBy: 'arbiter' }));
