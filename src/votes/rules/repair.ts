import type { Repair } from '../../kernel/findings/votes.ts';
import { quoted } from '../../kernel/shell-word.ts';
import type { Inventory } from './views.ts';
import type { VoteState } from './vote-state.ts';

/**
 * What brings all devices of a cluster back to its qnetd. A frozen job blocks every other job on its cluster, and finishes the hand-over
 * itself.
 */
export const repairOf = ({ clusterName, path = clusterName, hasJob }: Inventory): Repair => ({
  repairCommand: `umpire ${hasJob ? 'retry' : 'reconcile'} ${quoted(path)}`,
  hasJob: Boolean(hasJob),
});

export const hasRepairCommand = ({ findings }: VoteState): boolean =>
  findings.some(({ params }) => 'repairCommand' in params);
