import { onHosts } from '../../kernel/action.ts';
import { stateCommand, type StateFault } from '../../kernel/findings/state-directory.ts';
import type { CauseCode } from './cause.ts';
import { findingsOf, namesOf, nodesIn, ofNodes, type CauseRule } from './cluster-facts.ts';

const CAUSE_OF: Readonly<Record<StateFault['fault'], CauseCode>> = {
  read_only: 'node_disk_read_only',
  disk_full: 'node_disk_full',
  no_inodes: 'node_disk_full',
  missing: 'state_directory_unusable',
  not_writable: 'state_directory_unusable',
};

/** Comes before the daemons that have stopped, because they would stop again. Nodes with the same fault are one cause. */
export const unwritableDisks: CauseRule = (facts) => {
  const alike = Map.groupBy(findingsOf(facts, 'state_not_writable'), ({ params }) => JSON.stringify(params));
  return [...alike.values()].flatMap((findings) => {
    const found = findings[0]?.params as StateFault;
    const nodes = nodesIn(facts, findings);
    const action = onHosts(namesOf(nodes), stateCommand(found));
    return ofNodes(facts, CAUSE_OF[found.fault], nodes, { action, detail: found.directory });
  });
};
