import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { printQuorumStatus } from '../tools/print-quorumtool.ts';
import { world } from '../../votes/rules/worlds.ts';
import type { QuorumStatus } from '../../../../src/corosync/tools/quorumtool.ts';
import { ScriptHost } from './change-script.ts';

const FORMAT = { hexadecimalIds: false, decimalRingId: false, quorateIsExitCode1: false };
const OURS = ['cluster-1', '5', 'ours'] as const;
const PASSED = { exitCode: 0, stdout: 'passed\n', stderr: '' };

const host = forEachTest(() => ScriptHost.make());

const change = (...args: readonly string[]) => host.run('echo passed "$@"', ...args);
const uptime = async () => Number((await host.run('cut -d. -f1 /proc/uptime', ...OURS)).stdout);

describe('before a script changes a host', () => {
  it('its own arguments are passed through', async () => {
    expect(await change(...OURS, 'a b', 'c')).toEqual({ exitCode: 0, stdout: 'passed a b c\n', stderr: '' });
  });

  it('a runner with a lower fencing number than the host has seen is refused (invariants 6 and 11)', async () => {
    expect(await change('cluster-1', '5', 'ours')).toEqual(PASSED);
    expect(await change('cluster-1', '4', 'ours')).toMatchObject({
      exitCode: 70,
      stdout: '',
      stderr: expect.stringContaining('umpire: fenced: a newer runner (5)') as string,
    });
    expect(await change('cluster-1', '5', 'ours')).toEqual(PASSED);
    expect(await host.remembered('cluster-1.fence')).toBe('5\n');
  });

  it('a fencing number that cannot be stored is refused, and the previous one is kept', async () => {
    expect(await change('cluster-1', '5', 'ours')).toEqual(PASSED);
    // A directory in place of the temporary file makes the write fail for any user.
    await host.run('mkdir "$1"', ...OURS, `${host.directory}/umpire/new`);
    expect(await change('cluster-1', '6', 'ours')).toMatchObject({
      exitCode: 70,
      stdout: '',
      stderr: expect.stringContaining('umpire: run_not_written:') as string,
    });
    expect(await host.remembered('cluster-1.fence')).toBe('5\n');
  });

  it('changes run one at a time, regardless of subject and caller', async () => {
    const slow = host.run('echo begun; sleep 1; echo >"$1"', ...OURS, `${host.directory}/slow`);
    await expect.poll(() => host.remembered('change')).not.toBeNull();
    const second = await host.run('cat "$1"', 'arbiter-2', '1', 'ours', `${host.directory}/slow`);
    expect(second).toEqual({ exitCode: 0, stdout: '\n', stderr: '' });
    expect((await slow).exitCode).toBe(0);
  });
});

describe('a fencing number from the future', () => {
  const inMinutes = (minutes: number): string => String(Date.now() + minutes * 60_000);
  const FENCED = { exitCode: 70, stdout: '', stderr: expect.stringContaining('umpire: fenced:') as string };

  it.each([inMinutes(60), '999999999999999'])('is not stored by a call without a signature', async (fence) => {
    expect(await host.runAsRoutine('echo passed', 'cluster-1', fence, 'ours')).toMatchObject(FENCED);
    expect(await host.remembered('cluster-1.fence')).toBeNull();
    expect(await host.runAsRoutine('echo passed', 'cluster-1', inMinutes(1), 'ours')).toEqual(PASSED);
  });

  it('blocks nothing if an earlier version has stored it, and older runners are refused again', async () => {
    await change('cluster-1', '999999999999999', 'ours');
    expect(await change('cluster-1', inMinutes(0), 'ours')).toEqual(PASSED);
    expect(await change('cluster-1', inMinutes(-1), 'ours')).toMatchObject(FENCED);
  });

  it('still fences off an older runner if only the clock of the host is behind (invariant 11)', async () => {
    expect(await change('cluster-1', inMinutes(600), 'ours')).toEqual(PASSED);
    expect(await change('cluster-1', inMinutes(599), 'ours')).toMatchObject(FENCED);
  });
});

describe('another installation of the service', () => {
  it('is refused while ours has changed the host less than two minutes ago, whatever it is about (invariant 6)', async () => {
    await change(...OURS);
    expect(await change('cluster-2', '99', 'theirs')).toMatchObject({
      exitCode: 70,
      stdout: '',
      stderr: expect.stringContaining('umpire: other_umpire: another installation of Umpire (ours)') as string,
    });
    expect(await host.remembered('cluster-2.fence')).toBeNull();
    expect(await host.remembered('change')).toMatch(/^ours cluster-1 \d+\n$/);
  });

  it('may follow after two minutes of silence, and not a second before', async () => {
    const now = await uptime();
    await host.remember('change', `ours cluster-1 ${now - 110}\n`);
    expect((await change('cluster-1', '9', 'theirs')).exitCode).toBe(70);
    await host.remember('change', `ours cluster-1 ${now - 120}\n`);
    expect(await change('cluster-1', '9', 'theirs')).toEqual(PASSED);
    expect(await host.remembered('change')).toMatch(/^theirs /);
  });

  it('cannot be made up by a call without a signature, to keep ours out', async () => {
    expect((await host.runAsRoutine('', 'cluster-1', '5', 'theirs')).stderr).toContain('umpire: other_umpire:');
    expect(await change(...OURS)).toEqual(PASSED);
  });

  it('does not block its own processes or later jobs', async () => {
    await change(...OURS);
    expect(await change('cluster-2', '1', 'ours')).toEqual(PASSED);
  });
});

describe('demand_votes, the final check on the node,', () => {
  const status = (): QuorumStatus => {
    const view = world({ nodeCount: 4 }).nodes[0];
    if (!view || !('quorum' in view) || view.quorum.kind !== 'known') throw new Error('no view in this world');
    return view.quorum.value;
  };
  const seeing = async (changed: Partial<QuorumStatus>, ...demands: readonly string[]) => {
    await host.prints(printQuorumStatus({ ...status(), ...changed }, FORMAT));
    return host.run('demand_votes "$@"; echo passed', ...OURS, ...demands);
  };
  const REFUSED = {
    exitCode: 70,
    stdout: '',
    stderr: expect.stringContaining('umpire: votes_missing: ') as string,
  };
  const three = () => ({ members: status().members.slice(0, 3), nodeCount: 3, totalVotes: 4 });
  const two = () => ({ members: status().members.slice(0, 2), nodeCount: 2, totalVotes: 3 });

  it('allows a complete cluster', async () => {
    expect(await seeing({}, '3', '4')).toEqual(PASSED);
  });

  it('lets a step through that needs fewer nodes than there are, but not one that needs them all', async () => {
    expect(await seeing(three(), '3')).toEqual(PASSED);
    expect(await seeing(three(), '3', '4')).toMatchObject(REFUSED);
  });

  it('counts the votes without the device’s (invariant 4)', async () => {
    expect(await seeing(two(), '2')).toMatchObject(REFUSED);
  });

  it('requires the votes that the step will need, even if fewer are enough for quorum now', async () => {
    expect(await seeing({ quorum: 2 }, '5')).toMatchObject(REFUSED);
  });

  it('does not count a node that corosync-quorumtool still lists while corosync waits for the device', async () => {
    await host.prints(printQuorumStatus(status(), FORMAT), 2);
    expect(await host.run('demand_votes 3; echo passed', ...OURS)).toMatchObject(REFUSED);
  });

  it('refuses if corosync itself blocks activity', async () => {
    const flags = status().flags.filter((flag) => flag !== 'Quorate');
    expect(await seeing({ activityBlocked: true, flags }, '3')).toMatchObject(REFUSED);
    expect(await seeing({ quorate: false }, '3')).toMatchObject(REFUSED);
  });

  it.each([
    ['nothing', 'true'],
    ['an error', 'echo Cannot initialize CMAP service >&2; exit 1'],
    ['something else', 'echo Quorate: Yes'],
  ])('treats %s from the tool as no votes', async (_, line) => {
    await host.quorumtool(line);
    expect(await host.run('demand_votes 1; echo passed', ...OURS)).toMatchObject(REFUSED);
  });

  it('waits five seconds for a corosync that hangs, and names it (invariant 28)', async () => {
    // A script that waited for its end would refuse with another code.
    await host.quorumtool('sleep 20');
    const ended = await host.run('demand_votes 1; echo passed', ...OURS);
    expect(ended).toMatchObject({ exitCode: 70, stdout: '' });
    expect(ended.stderr).toContain('umpire: corosync_hung: ');
  });
});
