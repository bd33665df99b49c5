import { seenArbiter, seenNodes, type ArbiterFound, type NodeFound } from './situation.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';

/** Checks a claim that an arbiter is dead. Returns an error if it answers this service or the devices of these nodes. */
export const notGone = (arbiter: ArbiterFound, nodes: readonly NodeFound[] = []): Finding | null => {
  const isConnected = seenNodes(nodes).some(
    ({ facts: { device } }) => device.kind === 'known' && device.value.net.state === 'connected',
  );
  if (!isConnected && seenArbiter(arbiter) === null) return null;
  return error('arbiter_not_gone', arbiter.name, { answersNodes: isConnected });
};

/** A warning about an arbiter on which nothing was done. */
export const arbiterLeftBehind = ({ name, place }: ArbiterFound): Finding =>
  warning('arbiter_left_behind', name, { database: place.database });
