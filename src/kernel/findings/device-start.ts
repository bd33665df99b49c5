import { capitalised } from '../capitalised.ts';
import { onCluster, onNode, reconcile, type Circumstances } from './actions.ts';
import { messageByReason, quoteScript, type Declarations } from './declaration.ts';
import { describeWait, HOW_TO_END_WAIT, type DeviceWait } from './device-wait.ts';

const SPLIT_BRAIN = 'Two qnetds could each give their vote to one half of the cluster.';
const RECONCILE = 'Run "umpire reconcile" when all nodes are online.';

/** For a node that no job can reach. The device may have been disabled too. */
export const START_DEVICE_AS_ROOT = 'systemctl enable --now corosync-qdevice';

export interface StoppedDevice extends Partial<DeviceWait> {
  readonly reason?: string;
  /** Another tool has set the device up, so no job starts it. */
  readonly isForeign?: boolean;
  readonly obstacle?: string;
}

export const cannotStart = ({ obstacle }: { readonly obstacle?: unknown } = {}): boolean =>
  obstacle === 'package_manager_running' || obstacle === 'device_not_installed';

export const startAdvice = ({ isForeign, obstacle, waitsFor, minutesLeft }: StoppedDevice): string => {
  if (waitsFor) return `${describeWait({ waitsFor, minutesLeft })} ${HOW_TO_END_WAIT}`;
  if (obstacle === 'package_manager_running') return 'Wait until apt or dpkg has ended there.';
  if (obstacle === 'device_not_installed') return 'Its package or its certificate is missing. Run "umpire reconcile".';
  return isForeign
    ? `Run "${START_DEVICE_AS_ROOT}" there.`
    : `Run "umpire start-device". If Umpire cannot reach the node, run "${START_DEVICE_AS_ROOT}" there. If it stops again, run "umpire reconcile": a new or reinstalled node has no certificate, and an edited device may have wrong settings.`;
};

export const DEVICE_STOPPED = {
  remedy: `If the device waits for other nodes, bring them back. While apt or dpkg is at work on the node, wait. Otherwise run \`umpire start-device\`, or \`${START_DEVICE_AS_ROOT}\` on the node if Umpire cannot reach it. If it stops again, as it does on a new or reinstalled node, run \`umpire reconcile\`.`,
  action: (circumstances: Circumstances) => {
    const { isForeign, obstacle, waitsFor } = circumstances.params ?? {};
    if (waitsFor || obstacle === 'package_manager_running') return null;
    if (obstacle === 'device_not_installed') return reconcile(circumstances);
    return (isForeign ? onNode(START_DEVICE_AS_ROOT) : onCluster('start-device'))(circumstances);
  },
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
      'no-package': (subject) => `The package corosync-qdevice is not installed on ${subject}. ${RECONCILE}`,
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
