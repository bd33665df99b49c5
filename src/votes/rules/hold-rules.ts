import { repairOf } from './repair.ts';
import type { NodeRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** No hand-over keeps the node's device from starting. Only Umpire may lift a hold, because only it knows which qnetd the others use. */
export const deviceIsNotHeld: NodeRule = ({ inventory }, { name, address, hold, device }) => {
  if (hold === null) return null;
  if (hold === 'brief') return voteWarning('device_in_hand_over', { subject: address, called: name });
  const { command, advice } = repairOf(inventory);
  const effect =
    device.kind === 'down' ? 'the node gets no vote from the arbiter' : 'it will not start again once it stops';
  return voteError(
    'device_held',
    address,
    `The quorum device on ${name} is still held by a hand-over that did not finish, so ${effect}. Starting it with systemctl does nothing. ${advice}`,
    { repairCommand: command },
  );
};
