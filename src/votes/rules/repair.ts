import { repairAdvice } from '../../kernel/findings/votes.ts';
import { quoted } from '../../kernel/shell-word.ts';
import type { Inventory } from './views.ts';
import type { VoteState } from './vote-state.ts';

/** What brings all devices of a cluster back to its qnetd. */
export interface Repair {
  readonly command: string;
  /** A sentence with the command. */
  readonly advice: string;
}

/** A frozen job blocks every other job on its cluster, and finishes the hand-over itself. */
export const repairOf = ({ clusterName, path = clusterName, hasJob }: Inventory): Repair => {
  const command = `umpire ${hasJob ? 'retry' : 'reconcile'} ${quoted(path)}`;
  return { command, advice: repairAdvice({ repairCommand: command, hasJob: Boolean(hasJob) }) };
};

export const hasRepairCommand = ({ findings }: VoteState): boolean =>
  findings.some(({ params }) => 'repairCommand' in params);
