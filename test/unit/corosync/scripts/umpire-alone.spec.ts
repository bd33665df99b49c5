import { describe, expect, it } from 'vitest';
import { UMPIRE_ALONE } from '../../../../src/corosync/node-support.ts';
import { all, command, corosync, nothing, on, prints, type Step } from './refusals/table.ts';
import { runCorosync, type RunningCorosync } from './sandbox/corosync.ts';
import { Sandbox, STATE } from './sandbox/sandbox.ts';

const SET_VOTES = 'corosync-cmapctl -s quorum.device.votes u32';
const SET_NET = 'corosync-cmapctl -s quorum.device.net';
const STOP = 'systemctl stop corosync-qdevice.service';
const RESERVE = [STOP, `${SET_NET}.tie_breaker str 4294967295`, `${SET_NET}.algorithm str lms`];
const LOWERS_QUORUM = { isAlone: true, commands: [...RESERVE, `${SET_VOTES} 0`, 'corosync-quorumtool -e 1'] };
const STAYS = { isAlone: true, commands: [] };
const ENDS = { isAlone: false, commands: expect.not.arrayContaining(['corosync-quorumtool -e 1']) as string[] };

/** @param joins how often the second node has joined */
const cluster = (nodes: number, online: number, joins = 1): RunningCorosync => ({
  nodes,
  away: nodes - online,
  arbiter: 'down',
  keys: [
    'quorum.device.model (str) = net',
    `quorum.device.net.algorithm (str) = ${nodes % 2 === 0 ? 'ffsplit' : 'lms'}`,
    'runtime.members.1.join_count (u32) = 1',
    `runtime.members.2.join_count (u32) = ${joins}`,
  ],
});

/** Quorum that the nodes' own votes do not explain. */
const quorate = (state: RunningCorosync): RunningCorosync => ({ ...state, arbiter: 'up' });

const setQuorate = (answer: string): string => `sed -i '/^Quorate/s/[a-zA-Z]*$/${answer}/' ${STATE}/quorum`;

const REFUSAL = 'Configured tie-breaker differs in cluster.';
const refused = prints('journalctl', '*', REFUSAL);
const denied = prints('corosync-qdevice-tool', '*', 'Poll timer running:\tYes\nState:\t\t\tConnected');

/** What the periodic check does, after a person has let the first node run alone and something has happened since. */
const checkAfter = async (nodes: number, event: Step): Promise<{ isAlone: boolean; commands: string[] }> => {
  using host = new Sandbox();
  runCorosync(host, cluster(nodes, 1));
  host.on('corosync-quorumtool', '-e 1', setQuorate('Yes'));
  expect(await command(UMPIRE_ALONE, [], 'yes\n')(host)).toMatchObject({ exitCode: 0 });
  const earlier = host.commands().length;
  await event(host);
  expect(await command(UMPIRE_ALONE, ['check'])(host)).toMatchObject({ exitCode: 0 });
  return { isAlone: host.exists('/run/umpire-alone'), commands: host.commands().slice(earlier) };
};

it('the supervisor of 1.1.0 can still end the time alone', async () => {
  using host = new Sandbox();
  runCorosync(host, cluster(2, 2));
  host.write('/run/umpire-alone', 'an earlier membership\n');
  expect(await command(UMPIRE_ALONE, ['end', '--if-due'])(host)).toMatchObject({ exitCode: 0 });
  expect(host.exists('/run/umpire-alone')).toBe(false);
});

describe('a node that runs alone and loses quorum', () => {
  const reloaded = corosync(cluster(4, 1));

  it('lowers the quorum again if only a reload has happened', async () => {
    expect(await checkAfter(4, reloaded)).toEqual(LOWERS_QUORUM);
  });

  it.each([
    ['another node has come and gone', corosync(cluster(4, 1, 2))],
    ['corosync has restarted', all(reloaded, prints('systemctl', 'show -p InvocationID *', 'another'))],
  ])('no longer relies on the confirmation if %s', async (_, event) => {
    expect(await checkAfter(4, event)).toEqual(ENDS);
  });
});

describe('a node runs alone until the nodes have quorum without the arbiter', () => {
  /** Other nodes have joined, and corosync asks for this many votes. */
  const afterJoin = (nodes: number, online: number, quorum: number) =>
    checkAfter(
      nodes,
      all(corosync(quorate(cluster(nodes, online, 2))), (host) =>
        host.write(`${STATE}/quorum`, host.read(`${STATE}/quorum`)?.replace(/^(Quorum: +)\d+/m, `$1${quorum}`)),
      ),
    );

  it.each([
    [3, 3],
    [4, 3],
    [5, 5],
  ])('of %i nodes, that takes %i, as long as its quorum is still lowered', async (nodes, needed) => {
    expect(await afterJoin(nodes, needed - 1, needed - 1)).toEqual(STAYS);
    expect(await afterJoin(nodes, needed, needed)).toEqual(ENDS);
  });

  // Measured with three nodes: after the join, corosync expects four votes, and only the node with the reservation has them.
  it.each([
    [3, 2, 3],
    [5, 2, 4],
    [5, 4, 5],
  ])(
    'with lms, it ends if its reservation keeps the vote from nodes that have joined: %i nodes, %i online',
    async (nodes, online, quorum) => {
      expect(await afterJoin(nodes, online, quorum)).toEqual(ENDS);
    },
  );

  it('keeps its reservation if they have left again', async () => {
    expect(await afterJoin(3, 1, 3)).toEqual(STAYS);
  });
});

describe('a node that runs alone, and another at the arbiter (invariant 39)', () => {
  const HEURISTICS = 'corosync-cmapctl -s quorum.device.heuristics.mode str sync';
  const needsVote = on('corosync-cmapctl', '-s *.votes u32 1', setQuorate('No'));

  it('changes nothing while it has the reservation', async () => {
    expect(await checkAfter(2, nothing)).toEqual(STAYS);
  });

  it('asks for the vote with its configured settings if the other node was there first', async () => {
    expect(await checkAfter(2, refused)).toEqual({
      isAlone: true,
      commands: [
        ...[
          STOP,
          `${SET_VOTES} 1`,
          `${SET_NET}.algorithm str ffsplit`,
          'corosync-cmapctl -d quorum.device.net.tie_breaker',
        ],
        ...['corosync-cmapctl -s quorum.device.heuristics.exec_umpire_alone str /bin/true', HEURISTICS],
        'corosync-cmapctl -D quorum.device.heuristics.',
      ],
    });
  });

  it('gives a node that has only just reached the arbiter time to join', async () => {
    expect(await checkAfter(2, prints('journalctl', '*--until -0s', REFUSAL))).toEqual(STAYS);
  });

  it('does not ask for a vote that one node of four cannot get', async () => {
    expect(await checkAfter(4, refused)).toEqual(STAYS);
  });

  it.each([
    ['the other node keeps the vote', all(refused, needsVote)],
    ['the other node has a reservation too', denied],
  ])('gives up if %s', async (_, event) => {
    expect(await checkAfter(2, event)).toEqual(ENDS);
  });
});

describe('a node without quorum that qnetd refuses (invariant 39)', () => {
  const DEVICE = 'corosync-qdevice.service';

  /** Whether its device runs after the periodic check that follows each event. */
  const runsAfter = async (...events: Step[]): Promise<boolean[]> => {
    using host = new Sandbox();
    runCorosync(host, cluster(2, 1));
    host.link(`/etc/systemd/system/multi-user.target.wants/${DEVICE}`, `/lib/systemd/system/${DEVICE}`);
    host.start(DEVICE);
    const runs: boolean[] = [];
    for (const event of events) {
      await event(host);
      expect(await command(UMPIRE_ALONE, ['check'])(host)).toMatchObject({ exitCode: 0 });
      runs.push(host.isActive(DEVICE));
    }
    return runs;
  };

  it('keeps its device off until it has seen another node', async () => {
    const joined = corosync(cluster(2, 2, 2));
    expect(await runsAfter(nothing, refused, prints('journalctl', '*', ''), joined)).toEqual([
      true,
      false,
      false,
      true,
    ]);
  });

  it('keeps it off although corosync restarts, or another node joins that has no vote either', async () => {
    const restarted = prints('systemctl', 'show -p InvocationID *', 'another');
    const withAnother = corosync(cluster(4, 2, 2));
    expect(await runsAfter(refused, all(prints('journalctl', '*', ''), restarted), withAnother)).toEqual([
      false,
      false,
      false,
    ]);
  });

  it('does not believe what another account has logged under the name of the device', async () => {
    expect(await runsAfter(all(refused, prints('journalctl', `*-u ${DEVICE}*`, '')))).toEqual([true]);
  });

  it('keeps trying while that may be due to a dead connection', async () => {
    expect(await runsAfter(prints('journalctl', '*--until -0s', REFUSAL))).toEqual([true]);
  });
});
