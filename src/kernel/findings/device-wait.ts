import { messageByReason, type Declarations } from './declaration.ts';

/** Why a node keeps its device off on purpose (device-wait.sh). */
export interface DeviceWait {
  readonly waitsFor: 'nodes' | 'arbiter' | 'lone-node';
  /** Only for `nodes`. */
  readonly minutesLeft?: number;
}

export const describeWait = ({ waitsFor, minutesLeft }: DeviceWait): string =>
  ({
    nodes: `It has booted, and waits up to ${minutesLeft} min more for the other nodes, which may have newer data.`,
    arbiter: 'It has booted without the other nodes, and waits until the arbiter has answered for 30 seconds.',
    'lone-node': 'It waits to join another node, which was running alone and may still be.',
  })[waitsFor];

export const HOW_TO_END_WAIT =
  'Only if somebody has seen that the missing nodes are switched off, add --other-nodes-are-off to "umpire start-device".';

export const DEVICE_WAIT = {
  nodes_wait_at_boot: {
    message: () =>
      'From now on, a node that boots without the others waits for them for up to five minutes, because they may have newer data. The node that ran last waits 30 seconds.',
    remedy: 'Nothing to do. A reboot beside a running node is no slower.',
    see: ['explanation/last-node.md#a-node-that-boots-waits-for-the-others'],
  },
  device_waits: {
    message: messageByReason({
      unconfirmed: (subject, wait: DeviceWait) =>
        `The device on ${subject} is off on purpose. ${describeWait(wait)} ${HOW_TO_END_WAIT}`,
      running: (subject, { nodes }: { nodes: readonly string[] }) =>
        `The device on ${subject} waits for ${nodes.join(', ')}, which Umpire can reach, so that is not off. Repair the network between the nodes, or switch one side off.`,
      ended: (subject) =>
        `The device on ${subject} stops waiting. If a missing node runs after all, both sides may run the same guests.`,
    }),
    remedy:
      'Bring the missing nodes back. Only if somebody has seen that they are switched off, add `--other-nodes-are-off` to `umpire start-device`.',
    see: ['explanation/last-node.md#a-node-that-boots-waits-for-the-others'],
  },
} satisfies Declarations;
