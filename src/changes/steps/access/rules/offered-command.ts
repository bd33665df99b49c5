import type { WhyLeft } from '../../../../kernel/findings/departure.ts';
import { onFormerNode } from '../../../../kernel/guarded-commands.ts';

export interface LeftNode {
  readonly address: string;
  readonly machineId: string | null;
}

/** The command that removes what stays on a node. There is none while Umpire still needs that way in (invariant 40). */
export const offeredCommand = ({ machineId }: LeftNode, { reason }: WhyLeft, command: string): { command?: string } => {
  if (reason === 'needed' || reason === 'leftovers') return {};
  return { command: reason === 'not-a-member' ? onFormerNode(machineId, command) : command };
};
