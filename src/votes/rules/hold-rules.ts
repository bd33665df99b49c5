import { repairOf } from './repair.ts';
import { withObstacle, type NodeRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** No hand-over keeps the node's device from starting. Only Umpire may lift a hold, because only it knows which qnetd the others use. */
export const deviceIsNotHeld: NodeRule = ({ inventory }, node) => {
  const { name, address, hold, device } = node;
  if (hold === null) return null;
  const held = { subject: address, called: name };
  if (hold === 'brief') return voteWarning('device_in_hand_over', held);
  return voteError('device_held', held, {
    ...repairOf(inventory),
    ...withObstacle(node),
    isStopped: device.kind === 'down',
  });
};
