import { describe, expect, it } from 'vitest';
import { UMPIRE_ALONE } from '../../../../src/corosync/scripts.ts';
import { all, command, corosync, prints, type Step } from './refusals/table.ts';
import { changeCorosync, runCorosync, type RunningCorosync } from './sandbox/corosync.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const SET_VOTES = 'corosync-cmapctl -s quorum.device.votes u32';
const LOWERS_QUORUM = { isAlone: true, commands: [`${SET_VOTES} 0`, 'corosync-quorumtool -e 1'] };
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

/** What the periodic check does, after a person has let the first node run alone and something has happened since. */
const checkAfter = async (nodes: number, event: Step): Promise<{ isAlone: boolean; commands: string[] }> => {
  using host = new Sandbox();
  runCorosync(host, cluster(nodes, 1));
  host.on('corosync-quorumtool', '-e 1', changeCorosync({ nodes: 2, away: 1 }));
  expect(await command(UMPIRE_ALONE, [], 'yes\n')(host)).toMatchObject({ exitCode: 0 });
  const earlier = host.commands().length;
  await event(host);
  expect(await command(UMPIRE_ALONE, ['end', '--if-due'])(host)).toMatchObject({ exitCode: 0 });
  return { isAlone: host.exists('/run/umpire-alone'), commands: host.commands().slice(earlier) };
};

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
  it.each([
    [3, 3],
    [4, 3],
    [5, 5],
  ])('of %i nodes, that takes %i', async (nodes, needed) => {
    const withOnline = (online: number) => checkAfter(nodes, corosync(quorate(cluster(nodes, online, 2))));
    expect(await withOnline(needed - 1)).toEqual(STAYS);
    expect(await withOnline(needed)).toEqual(ENDS);
  });
});
