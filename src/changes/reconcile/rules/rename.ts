import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { NO_FINDINGS } from '../../rules/gates/gate.ts';
import { seenNodes, type SeenNode } from '../../rules/gates/situation.ts';
import type { ReconcilingSituation } from './situation.ts';

/** The nodes on which corosync still runs under another name than the file has. It takes a new name only when it starts. */
export const notRenamed = ({ nodes, cluster }: ReconcilingSituation): readonly SeenNode[] =>
  seenNodes(nodes).filter(({ facts }) => facts.runningName !== null && facts.runningName !== cluster.name);

const RESTART = 'systemctl stop corosync-qdevice && systemctl restart corosync';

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
  const state = `corosync.conf names the cluster "${cluster.name}", but corosync on ${addresses.join(', ')} still runs as "${first.facts.runningName ?? ''}".`;
  const finding = (make: typeof error, advice: string): Finding[] => [
    make('rename_pending', first.address, `${state} ${advice}, then run "umpire reconcile" again.`, { addresses }),
  ];
  if (config.view.quorum.device === null) return finding(error, 'Restart corosync there, one node at a time');
  if (behind.length === 1) return finding(warning, `When this job is done, run "${RESTART}" there`);
  if (nodes.length === 2) return finding(error, `Run "${RESTART}" on ${first.address}`);
  if (!cluster.onboarded) return finding(error, 'Write the running name back into the file, reload it');
  return finding(error, 'Run "umpire offboard", restart corosync there, one node at a time');
};
