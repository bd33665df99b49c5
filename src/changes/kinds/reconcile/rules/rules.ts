import { NO_FINDINGS, type Gate } from '../../../rules/gates/gate.ts';
import { INSTANCE_RULES, nameFindings } from '../../../rules/gates/instance-rules.ts';
import { seenNodes, type ArbiterFound, type SeenNode } from '../../../rules/gates/situation.ts';
import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import type { RenameStep } from '../../../../kernel/findings/changed-cluster.ts';
import { nameOf, type ReconcilingSituation } from './membership.ts';

/** The nodes on which corosync still runs under another name than the file has. It takes a new name only when it starts. */
export const notRenamed = ({ nodes, cluster }: ReconcilingSituation): readonly SeenNode[] =>
  seenNodes(nodes).filter(({ facts }) => facts.runningName !== null && facts.runningName !== cluster.name);

/**
 * The next thing to do in a rename. qnetd takes two names for two clusters, so only one name may have certificates at a time. The vote goes
 * over to the new name when one node is left, because a node counts only the vote of its own device.
 */
const renameFindings = (situation: ReconcilingSituation): readonly Finding[] => {
  const { cluster, nodes, config } = situation;
  const behind = notRenamed(situation);
  const [first] = behind;
  if (!first) return NO_FINDINGS;
  const addresses = behind.map(({ address }) => address);
  const names = { name: cluster.name, runningName: first.facts.runningName ?? '' };
  const finding = (make: typeof error, next: RenameStep): Finding[] => [
    make('rename_pending', first.address, { addresses, ...names, next }),
  ];
  if (config.view.quorum.device === null) return finding(error, 'restart-each');
  if (behind.length === 1) return finding(warning, 'restart-last');
  if (nodes.length === 2) return finding(error, 'restart-first');
  return finding(error, cluster.onboarded ? 'offboard' : 'revert-name');
};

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
