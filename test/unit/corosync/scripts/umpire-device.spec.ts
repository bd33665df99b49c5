import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { UMPIRE_DEVICE } from '../../../../src/corosync/scripts.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const NEW = ['10.0.0.2', '5410', 'nssdb.umpire-new'];
const OLD = ['10.0.0.1', '5403', 'nssdb.umpire-new.before', 'on'];

const path = (name: string): string => `${host.directory}/${name}`;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  for (const name of ['old', 'new']) await mkdir(path(`home/net/nssdb.umpire-${name}`), { recursive: true });
  await symlink('nssdb.umpire-old', path('home/net/nssdb'));
  await writeFile(path('pid'), '7\n');
  await writeFile(
    path('members'),
    'runtime.members.1.status (str) = joined\nruntime.members.2.status (str) = joined\n',
  );
  const isHeld = `$([ -e ${path('home/umpire-hold')} ] && echo ' while held')`;
  await host.program(
    'systemctl',
    `case "$*" in show*) exec cat ${path('pid')} ;; *KILL*) echo 0 >${path('pid')} ;; esac
     [ "$1" != kill ] || shift 2; echo "$1${isHeld}" >>${path('log')}`,
  );
  // The token comes round at every third look.
  await host.program(
    'corosync-cmapctl',
    `echo "$*" >>${path('log')}
     case $* in *token*) echo $(($(grep -c token ${path('log')}) / 3)) ;; -p*) cat >>${path('log')} ;; *) cat ${path('members')} ;; esac`,
  );
  await host.program('corosync-qdevice-tool', 'exit 3');
  await host.program('chrt', `echo "$1 $2 $3" >>${path('priority')}; exit 1`);
});

/** @param claim null for a person */
const program = (claim: number | null): string =>
  UMPIRE_DEVICE.text
    .replace(/^PATH=.*$/m, claim === null ? '' : `UMPIRE_CLAIM=${claim}`)
    .replace('home=/etc/corosync/qdevice', `home=${path('home')}`)
    .replace('/run/umpire-device.lock', path('lock'));
const order = (claim: number | null, ...args: readonly (string | number)[]) =>
  host.runAlone(program(claim), ...args.map(String));
/** A hold as the service sends it, on a node where counting the votes takes so many seconds. */
const holdAfter = async (seconds: number, payload: string) => {
  const hold = await readFile(new URL('../../../../src/corosync/scripts/hold-device.sh', import.meta.url), 'utf8');
  return host.runAlone(
    `${payload}\ndemand_votes() { sleep ${seconds}; }\n${hold}\n${program(null)}`,
    '2',
    'hold',
    '1',
    '2',
  );
};
const status = async (): Promise<string> => (await order(null, 'status')).stdout;
const log = async (): Promise<string[]> =>
  (await readFile(path('log'), 'utf8').catch(() => '')).split('\n').slice(0, -1);

describe('umpire-device (invariant 32)', () => {
  it('stores the hold, then freezes the device, checks the membership, and only then kills it', async () => {
    expect(await order(null, 'hold', 1, 2)).toMatchObject({ exitCode: 0 });
    expect(await log()).toEqual(['STOP while held', 'runtime.members.', 'KILL while held', 'stop while held']);
  });

  it('tells a person what it has done, and prints nothing for the service', async () => {
    await order(1, 'claim', 1);
    expect(await order(1, 'hold', 2, 2)).toMatchObject({ exitCode: 0, stdout: '' });
    expect((await order(null, 'hold', 3, 2)).stdout).toMatch(/^The device is held/);
    expect((await order(null, 'release', 4, ...NEW)).stdout).toMatch(/^The device is released/);
  });

  it('lets the device run on if the node is too slow to replace it in time', async () => {
    const { exitCode, stderr } = await holdAfter(1.1, 'PAYLOAD_SECONDS=1');
    expect([exitCode, stderr]).toEqual([70, expect.stringContaining('umpire: hand_over_too_slow: ')]);
    expect(await log()).toEqual(['STOP while held', 'runtime.members.', 'CONT while held']);
  });

  it.each([
    ['within its time limit', 'PAYLOAD_SECONDS=60'],
    ['without a time limit', ''],
  ])('kills the device of a node %s', async (_, payload) => {
    expect(await holdAfter(0, payload)).toMatchObject({ exitCode: 0 });
    expect(await log()).toContain('KILL while held');
  });

  it('asks for priority between the old device and the new one, and goes on without it', async () => {
    for (const args of [['hold', 1, 2], ['release', 2, ...NEW], ['set-address']])
      expect(await order(null, ...args)).toMatchObject({ exitCode: 0 });
    expect(await readFile(path('priority'), 'utf8')).toBe('--rr --pid 1\n'.repeat(3));
  });

  it('stores database and address before it lifts the hold, and can go back, as often as it is told (invariant 10)', async () => {
    await order(null, 'hold', 1, 2);
    for (let times = 0; times < 2; times += 1) await order(null, 'release', 2, ...NEW);
    expect(await status()).toBe('number 2\nheld no\ndatabase nssdb.umpire-new\nside 10.0.0.2 5410 required\n');
    expect((await log()).at(-1)).toBe('start');
    for (let times = 0; times < 2; times += 1) await order(null, 'release', 4, ...OLD);
    expect(await status()).toBe('number 4\nheld no\ndatabase nssdb.umpire-old\nside 10.0.0.1 5403 on\n');
  });

  it('gives the device the stored address before each start', async () => {
    await order(null, 'set-address');
    expect(await log()).toEqual([]);
    await order(null, 'release', 2, ...NEW);
    await order(null, 'set-address');
    expect((await log()).slice(-3).map((line) => line.replace('quorum.device.net.', ''))).toEqual([
      'host str 10.0.0.2',
      'port str 5410',
      'tls str required',
    ]);
  });

  it('changes cmap only after corosync has received another token', async () => {
    await order(null, 'release', 2, ...NEW);
    await order(null, 'set-address');
    expect((await log()).slice(-7, -4)).toEqual(Array(3).fill('-m stats -g stats.srp.orf_token_rx'));
  });

  it.each<[string, number | null, (string | number)[]]>([
    ['a lower number', 5, ['release', 5, ...NEW]],
    ['a lower number of a person', null, ['release', 5, ...NEW]],
    ['an earlier claim, whatever its number', 4, ['release', 99, ...NEW]],
    ['a claim that is not higher', 6, ['claim', 6]],
  ])('changes nothing for %s', async (_, claim, args) => {
    await order(5, 'claim', 5);
    await order(5, 'hold', 6, 2);
    const before = [await status(), await log()];
    expect(await order(claim, ...args)).toMatchObject({ exitCode: 3, stdout: 'superseded 6\n' });
    expect([await status(), await log()]).toEqual(before);
  });

  it('refuses the service after an order of a person, until it claims the node again', async () => {
    await order(5, 'claim', 5);
    await order(null, 'hold', 6, 2);
    expect(await order(5, 'release', 7, ...NEW)).toMatchObject({ exitCode: 3 });
    expect(await order(7, 'claim', 7)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('held yes') as string,
    });
  });
});
