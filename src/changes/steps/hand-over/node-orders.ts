import { SCRIPTS, UMPIRE_DEVICE } from '../../../corosync/scripts.ts';
import { readDeviceStatus, readSupersedingNumber } from '../../../corosync/tools/umpire-device.ts';
import { HostRefusal, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { error } from '../../../kernel/finding.ts';
import type { OrderAnswer, Order, Side } from './rules/protocol.ts';
import { sideOf, type QnetdAddress, type Sides } from './rules/sides.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { runScript } from '../run-script.ts';

/* The orders of a hand-over as commands of `umpire-device` (corosync/scripts/umpire-device.sh). */

export interface HandedNode {
  readonly hostId: string;
  readonly subject: string;
  /** How many nodes of its cluster, and how many of their votes, must be online. */
  readonly members: number;
  readonly votes: number;
  /** The name of the NSS database that was built for it; null if it keeps the one it has. */
  readonly stage: string | null;
  /** What its device did before. */
  readonly was: 'voting' | 'running' | 'stopped';
}

/** A side without an address keeps the one that the node has. */
type Addresses = Readonly<Record<Side, QnetdAddress | null>>;

/** Tells `umpire-device` to leave the database or the address as it is. */
const KEEP = '-';
/** Longer than corosync waits for a device after a node has died. */
const RELEASE_MS = 40_000;
/** A node that needs longer to get as far as killing its device would not start the new one in the 5 s that the vote lasts. */
const KILL_WITHIN_SECONDS = 1;

/** @param keepsUsing the qnetd that the device is to use until its release, whatever corosync.conf says */
export const prepareNode = async (
  host: HostSession,
  node: HandedNode,
  sides: Addresses,
  keepsUsing: QnetdAddress | null,
): Promise<void> => {
  await host.change(SCRIPTS.prepareDevice, {
    args: keepsUsing ? [keepsUsing.host, String(keepsUsing.port), keepsUsing.tls] : [],
    payload: { PAYLOAD_PROGRAM: `#!/bin/sh\n${UMPIRE_DEVICE.text.trimEnd()}`, PAYLOAD_NOTE: noteFor(node, sides) },
  });
};

/** @param onlyIfQuick whether a node that is too busy to keep its vote refuses a hold */
export const sendOrder = async (
  host: HostSession,
  node: HandedNode,
  sides: Addresses,
  order: Order,
  onlyIfQuick = false,
): Promise<OrderAnswer> => {
  const printed = await (order.kind === 'hold' ? hold(host, node, order, onlyIfQuick) : run(host, node, sides, order));
  const number = readSupersedingNumber(printed);
  if (number !== null) return { kind: 'superseded', number };
  if (order.kind !== 'claim') return { kind: 'done' };
  const status = readDeviceStatus(printed);
  if (!status) throw new HostRefusal(error('command_failed', node.subject, { reason: 'no-status' }));
  return { kind: 'done', side: sideOf(status, sides, node.stage) };
};

const wordsOf = ({ claim, kind, number }: Order): string[] => [String(claim), kind, String(number)];

const hold = (host: HostSession, node: HandedNode, order: Order, onlyIfQuick: boolean): Promise<string> => {
  // Without a known side, the devices are held already.
  const hasVote = node.was === 'voting' && order.side !== null;
  return host.change(SCRIPTS.holdDevice, {
    args: [String(node.votes), ...wordsOf(order), String(node.members)],
    payload: onlyIfQuick && hasVote ? { PAYLOAD_SECONDS: String(KILL_WITHIN_SECONDS) } : {},
  });
};

const run = async (host: HostSession, node: HandedNode, sides: Addresses, order: Order): Promise<string> => {
  const { kind, side } = order;
  const args = wordsOf(order);
  if (kind === 'claim') return host.change(SCRIPTS.claimDevice, { args });
  if (side === null) throw new Error('a release needs a side');
  try {
    const words = releaseWords(node, sides, side);
    return await host.change(SCRIPTS.releaseDevice, { args: [...args, ...words], timeoutMs: RELEASE_MS });
  } catch (thrown) {
    // A device that was broken before may not start again.
    const isDown = thrown instanceof HostRefusal && thrown.finding.code === 'qdevice_not_started';
    if (isDown && side === 'previous' && node.was !== 'voting') return '';
    throw thrown;
  }
};

const releaseWords = ({ stage }: HandedNode, sides: Addresses, side: Side): string[] => {
  const database = stage === null ? KEEP : side === 'next' ? stage : `${stage}.before`;
  const address = sides[side];
  return address ? [address.host, String(address.port), database, address.tls] : [KEEP, KEEP, database];
};

const noteFor = (node: HandedNode, sides: Addresses): string => {
  const release = (side: Side): string => `umpire-device release M ${releaseWords(node, sides, side).join(' ')}`;
  return [
    '',
    'Umpire has begun a hand-over on this cluster. Finish it by hand only if Umpire does not come back.',
    'Take the highest number that `umpire-device status` shows on any node. N is that plus 1000, and M is N plus 1.',
    '1. On every node:',
    `     umpire-device hold N ${node.members}`,
    '2. Only if that has succeeded on all of them, make the same choice on every node.',
    `   To finish:  ${release('next')}`,
    ...(sides.previous ? [`   To go back: ${release('previous')}`] : []),
    '3. Put that host and port into corosync.conf, raise its config_version, and reload corosync.',
    '4. On every node:',
    '     rm /etc/corosync/qdevice/umpire-side /etc/corosync/qdevice/umpire-note',
  ].join('\n');
};

interface Input {
  readonly node: HandedNode;
  readonly sides: Sides;
  /** Whether an earlier hand-over was not finished here. Its side then outlasts an undo. */
  readonly hadSide: boolean;
}

/** Installs `umpire-device`. From here on, the device gets its address from the hand-over, and not from corosync.conf. */
export const prepareDevice = hostStep({
  name: 'prepare-device',
  title: 'Prepare the node for a hand-over',
  undoTitle: 'Let corosync.conf decide where the device connects',

  do: ({ host, input: { node, sides } }: HostStepWork<Input>) => prepareNode(host(), node, sides, sides.previous),

  undo: runScript<Input>(SCRIPTS.finishDevice, ({ input }) => (input.hadSide ? ['keep-side'] : [])),
});

/** Lets corosync.conf decide the device's address again, now that it has the right one. */
export const finishDevice = hostStep({
  name: 'finish-device',
  title: 'Let corosync.conf decide where the device connects',
  undoTitle: 'Let the hand-over decide it again',

  do: runScript(SCRIPTS.finishDevice),

  /** The file is restored before the devices go back. */
  undo: ({ host, input: { node, sides } }: HostStepWork<Input>) => prepareNode(host(), node, sides, sides.next),
});

/** Removes what an unfinished hand-over has left, after someone took the device out of corosync.conf and all devices have stopped. */
export const clearHandOver = hostStep({
  name: 'clear-hand-over',
  title: 'Remove what an unfinished hand-over has left',

  do: runScript(SCRIPTS.removeDeviceControl),

  undo: null,
});
