import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import type { RenameStep } from '../../../../kernel/findings/changed-cluster.ts';
import { NO_FINDINGS } from '../../../rules/gates/gate.ts';
import { seenNodes, type SeenNode } from '../../../rules/gates/situation.ts';
import type { ReconcilingSituation } from './membership.ts';

/** The nodes on which corosync still runs under another name than the file has. It takes a new name only when it starts. */
export const notRenamed = ({ nodes, cluster }: ReconcilingSituation): readonly SeenNode[] =>
  seenNodes(nodes).filter(({ facts }) => facts.runningName !== null && facts.runningName !== cluster.name);

/**
 * The next thing to do in a rename. qnetd takes two names for two clusters, so only one name may have certificates at a time. The vote goes
 * over to the new name when one node is left, because a node counts only the vote of its own device.
 */
export const renameFindings = (situation: ReconcilingSituation): readonly Finding[] => {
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
