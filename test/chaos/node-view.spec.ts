import { describe, expect, it } from 'vitest';
import { hasOneVote, longestWithoutQuorumMs, parseView, violationsIn, type NodeView } from './node-view.ts';

const cmap = (...statuses: string[]): string =>
  statuses.map((status, index) => `runtime.members.${index + 1}.status (str) = ${status}\n`).join('');
const BOTH_LISTED = `Quorate:          Yes
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW site-1 (local)
         2          1    A,V,NMW site-2
         0          1            Qdevice
`;
const DEVICE = 'QNetd host:\t\t10.77.0.2:5410\nPoll timer running:\tYes (cast vote)\nState:\t\t\tConnected\n';
const printed = (members: string, device = DEVICE): string => [members, BOTH_LISTED, members, device].join('===\n');

describe('The view of a node', () => {
  it('has its members, its quorum and its qnetd', () => {
    expect(parseView('a', printed(cmap('joined', 'joined')))).toEqual({
      node: 'a',
      members: [1, 2],
      isSettled: true,
      isQuorate: true,
      qnetd: '10.77.0.2:5410',
      hasVote: true,
    });
  });

  it('is not settled while corosync-quorumtool lists a node that has left, or corosync hangs', () => {
    expect(parseView('a', printed(cmap('joined', 'left')))).toMatchObject({ members: [1], isSettled: false });
    expect(parseView('a', 'hangs\n===\n===\nhangs\n===\n').isSettled).toBe(false);
  });

  it('has no qnetd while its device is only trying to connect', () => {
    expect(parseView('a', printed('', DEVICE.replace('Connected', 'Connect failed'))).qnetd).toBeNull();
  });
});

const view = (node: string, members: number[], changes: Partial<NodeView> = {}): NodeView => ({
  node,
  members,
  isSettled: true,
  isQuorate: true,
  qnetd: 'A',
  hasVote: true,
  ...changes,
});

describe('A violation', () => {
  it('is two quorate halves', () => {
    expect(violationsIn([view('a', [1]), view('b', [2, 3]), view('c', [2, 3])])).toEqual([
      'two quorate halves: {1} and {2, 3}',
    ]);
  });

  it('is devices at two qnetds, even in a whole cluster', () => {
    expect(violationsIn([view('a', [1, 2]), view('b', [1, 2], { qnetd: 'B' })])).toEqual([
      'two qnetds: a at A, b at B',
    ]);
  });

  it.each([
    ['has no quorum', view('b', [2], { isQuorate: false, qnetd: null })],
    ['still waits for its device', view('b', [2], { isSettled: false })],
    ['has not noticed the split yet', view('b', [1, 2])],
  ])('is not a second half that %s', (_, other) => {
    expect(violationsIn([view('a', [1]), other])).toEqual([]);
  });
});

describe('Two quorate halves have one vote', () => {
  it('if their qnetd has withdrawn it from one of them', () => {
    expect(hasOneVote([view('a', [1]), view('b', [2], { hasVote: false })])).toBe(true);
  });

  it.each([
    ['both devices cast it', {}],
    ['the other device is at another qnetd', { hasVote: false, qnetd: 'B' }],
    ['the other device is dead', { hasVote: false, qnetd: null }],
  ])('but not if %s', (_, changes) => {
    expect(hasOneVote([view('a', [1]), view('b', [2], changes)])).toBe(false);
  });
});

describe('The longest time without quorum', () => {
  const dead = view('b', [], { isQuorate: false });
  const history = [
    { at: 0, views: [view('a', [1, 2], { isSettled: false }), view('b', [1, 2], { isSettled: false })] },
    { at: 1_000, views: [view('a', [1], { isSettled: false }), dead] },
    { at: 3_000, views: [view('a', [1], { isQuorate: false }), dead] },
    { at: 4_000, views: [view('a', [1]), dead] },
    { at: 9_000, views: [view('a', [1], { isQuorate: false }), dead] },
  ];

  it('includes the wait for the device, and a loss that still lasts', () => {
    expect([1_000, 10_000, 60_000].map((end) => longestWithoutQuorumMs(history, end))).toEqual([0, 3_000, 51_000]);
  });
});
