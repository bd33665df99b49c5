import { capitalised } from '../capitalised.ts';
import { onCluster, onNode, type Circumstances } from './actions.ts';
import type { Declarations } from './declaration.ts';
import { messageByReason, quoteScript } from './sentences.ts';

const SPLIT_BRAIN = 'Two qnetds could each give their vote to one half of the cluster.';
const RECONCILE = 'Run "umpire reconcile" when all nodes are online.';

/** For a node that no job can reach. The device may have been disabled too. */
export const START_DEVICE_AS_ROOT = 'systemctl enable --now corosync-qdevice';

export interface StoppedDevice {
  readonly reason?: string;
  /** Another tool has set the device up, so no job starts it. */
  readonly isForeign?: boolean;
}

export const startAdvice = ({ isForeign }: StoppedDevice): string =>
  isForeign
    ? `Run "${START_DEVICE_AS_ROOT}" there.`
    : `Run "umpire start-device". If Umpire cannot reach the node, run "${START_DEVICE_AS_ROOT}" there. If it stops again, run "umpire reconcile": a new or reinstalled node has no certificate, and an edited device may have wrong settings.`;

export const DEVICE_STOPPED = {
  remedy: `Run \`umpire start-device\`, or \`${START_DEVICE_AS_ROOT}\` on the node if Umpire cannot reach it. If it stops again, as it does on a new or reinstalled node, run \`umpire reconcile\`.`,
  action: (circumstances: Circumstances) =>
    (circumstances.params?.['isForeign'] ? onNode(START_DEVICE_AS_ROOT) : onCluster('start-device'))(circumstances),
};

export const DEVICE_START = {
  device_start_refused: {
    script: quoteScript,
    message: messageByReason({
      'hand-over': (subject) => `A hand-over has not finished on ${subject}, so no device is started. ${RECONCILE}`,
      'other-qnetd': (subject, { used, expected }: { used: string; expected: string }) =>
        `The device of ${subject} is set to the qnetd at ${used} instead of ${expected}, so no device is started. ${SPLIT_BRAIN} ${RECONCILE}`,
      'other-arbiter': (subject, { arbiters }: { arbiters: readonly string[] }) =>
        `The cluster has not finished changing its arbiter (${arbiters.join(', ')}), and it is not certain which one ${subject} uses. No device is started. ${SPLIT_BRAIN} ${RECONCILE}`,
      'no-device': (subject) => `corosync.conf on ${subject} has no device, or cannot be read. ${RECONCILE}`,
      'no-certificate': (subject) => `The device on ${subject} cannot start without a certificate. ${RECONCILE}`,
    }),
    remedy:
      'Starting the device would not help, or could cause a split brain. Do not start it by hand. Run `umpire reconcile` when all nodes are online.',
    see: ['how-to/nodes.md#start-a-stopped-device'],
  },
  node_not_checked: {
    message: (subject: string) =>
      `${capitalised(subject)} does not answer, so its device stays as it is. Do not continue if somebody has given it quorum with umpire-alone.`,
    remedy: 'Continue unless that node runs alone. If it does, a vote for the other nodes would cause a split brain.',
  },
} satisfies Declarations;
