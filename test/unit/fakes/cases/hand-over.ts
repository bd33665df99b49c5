import { SCRIPTS, UMPIRE_DEVICE } from '../../../../src/corosync/scripts.ts';
import { ARBITER_ADDRESS } from '../../../features/fake-cluster.ts';
import { call, DEGRADED, NEW, OLD, ONBOARDED, onNode, type NodeCase, type NodeState } from '../case.ts';

const PREVIOUS = `${ARBITER_ADDRESS} 5403 required`;
const NEXT = `${ARBITER_ADDRESS} 5410 required`;

const prepare = (side: string) =>
  call(SCRIPTS.prepareDevice, side.split(' ').filter(Boolean), {
    PAYLOAD_PROGRAM: `#!/bin/sh\n${UMPIRE_DEVICE.text.trimEnd()}`,
    PAYLOAD_NOTE: 'A note',
  });
const claim = (number: number) => call(SCRIPTS.claimDevice, [number, 'claim', number]);
const hold = (number: number, { by = 1, votes = 2, nodes = 2 } = {}) =>
  call(SCRIPTS.holdDevice, [votes, by, 'hold', number, nodes]);
const release = (number: number, port: number | '-', database: string) => {
  const words = port === '-' ? ['-', '-', database] : [ARBITER_ADDRESS, port, database, 'required'];
  return call(SCRIPTS.releaseDevice, [1, 'release', number, ...words]);
};

const CLAIMED = [prepare(PREVIOUS), claim(1)];
export const HELD = [...CLAIMED, hold(2)];

const files = (number: number, others: Partial<NodeState['handOver']> = {}): NodeState['handOver'] => ({
  number,
  claim: number === 0 ? '-' : '1',
  isHeld: false,
  side: PREVIOUS,
  ...others,
});
export const NO_FILES = files(0, { side: null });

const given = ONBOARDED;

export const HAND_OVER: readonly NodeCase[] = [
  ...onNode(prepare(PREVIOUS), {
    'stores the side': { given, changes: { handOver: files(0) } },
    'keeps the side that is stored': { given, earlier: [prepare(NEXT)] },
    'stores none unless it is given one': { given, call: prepare('') },
  }),
  ...onNode(claim(1), {
    'prints the status, once for each number': {
      given,
      earlier: [prepare(PREVIOUS)],
      prints: `number 1\nheld no\ndatabase ${OLD}\nside ${PREVIOUS}\n`,
      changes: { handOver: files(1) },
      again: { prints: 'superseded 1\n' },
    },
    'takes a held node over': {
      given,
      earlier: HELD,
      call: claim(5),
      prints: `number 5\nheld yes\ndatabase ${OLD}\nside ${PREVIOUS}\n`,
      changes: { handOver: files(5, { claim: '5', isHeld: true }) },
      again: { prints: 'superseded 5\n' },
    },
  }),
  ...onNode(hold(2), {
    'ends the device': { given, earlier: CLAIMED, changes: { device: null, handOver: files(2, { isHeld: true }) } },
    'ignores a late order': { given, earlier: [...CLAIMED, release(3, '-', '-')], prints: 'superseded 3\n' },
    'ignores the order of another claim': {
      given,
      earlier: CLAIMED,
      call: hold(2, { by: 2 }),
      prints: 'superseded 1\n',
    },
    'refuses below the quorum': {
      given: DEGRADED,
      earlier: CLAIMED,
      call: hold(2, { votes: 1 }),
      refuses: 'votes_missing',
    },
    'leaves the device running, but held, if the node is too busy': {
      given,
      earlier: CLAIMED,
      call: { ...hold(2), payload: { PAYLOAD_SECONDS: '1' } },
      injected: (host) => host.on('sync', '*', 'sleep 1'),
      refuses: 'hand_over_too_slow',
      changes: { handOver: files(2, { isHeld: true }) },
    },
    'leaves the device running if a node is away': {
      nodeCount: 4,
      given: DEGRADED,
      earlier: CLAIMED,
      call: hold(2, { votes: 3, nodes: 4 }),
      refuses: 'membership_differs',
      changes: { handOver: files(2, { isHeld: true }) },
    },
  }),
  ...onNode(release(3, 5410, NEW), {
    'starts the device for the new side': {
      given,
      earlier: HELD,
      changes: { device: '5410', database: NEW, databaseBefore: OLD, handOver: files(3, { side: NEXT }) },
    },
    'can keep the side and the database': {
      given,
      earlier: HELD,
      call: release(3, '-', '-'),
      changes: { device: 'stock', handOver: files(3) },
    },
    'goes back to the previous side': {
      given,
      earlier: [...HELD, release(3, 5410, NEW), hold(4)],
      call: release(5, 5403, `${NEW}.before`),
      changes: { device: 'stock', database: OLD, databaseBefore: null, handOver: files(5) },
    },
    'restarts a device that runs for the other side': {
      given,
      earlier: CLAIMED,
      call: release(3, 5410, '-'),
      changes: { device: '5410', restarts: 1, handOver: files(3, { side: NEXT }) },
    },
    'leaves a device alone that runs for this side': {
      given,
      earlier: CLAIMED,
      call: release(3, 5403, `${NEW}.before`),
      changes: { handOver: files(3) },
    },
    'ignores a late order': { given, earlier: [...CLAIMED, hold(4)], prints: 'superseded 4\n' },
  }),
  ...onNode(call(SCRIPTS.finishDevice), {
    'forgets the side': { given, earlier: CLAIMED, changes: { handOver: files(1, { side: null }) } },
    'can keep the side': { given, earlier: CLAIMED, call: call(SCRIPTS.finishDevice, ['keep-side']) },
  }),
  ...onNode(call(SCRIPTS.removeDeviceControl), {
    'forgets everything': { given, earlier: HELD, changes: { handOver: NO_FILES } },
  }),
];
