import { once } from 'node:events';
import { createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import { UMPIRE_SUPERVISOR } from '../../../../src/corosync/node-support.ts';
import { changeCorosync, runCorosync } from './sandbox/corosync.ts';
import { Sandbox, STATE } from './sandbox/sandbox.ts';

const DEVICE = 'corosync-qdevice.service';
const CALLS = '/run/calls';
const WATCHED = [
  'corosync-quorumtool',
  'corosync-qdevice-tool',
  'systemctl',
  'getent',
  'sort',
  'nsenter',
  'umpire-alone',
];
const RUNTIME = '/run/umpire-supervisor';
const HOSTS = `${RUNTIME}/hosts`;
const ADDRESSES = '/var/lib/umpire-supervisor/addresses';
const PROCESS = '/proc/5000002';
const RECONNECT = `echo 'ino: 78' >${PROCESS}/fdinfo/9`;
const DISCONNECT = `rm ${PROCESS}/fd/9; echo 'State: Connect failed' >/run/device-state`;

interface Scene {
  readonly dials?: string;
  readonly rounds?: number;
  /** Shell code that runs before the first round. */
  readonly first?: string;
  /** Shell code that runs before the third round. */
  readonly later?: string;
}

/** @returns for each round, the programs that the supervisor has asked */
const supervise = async (host: Sandbox, scene: Scene): Promise<string[]> => {
  const { dials = 'votes.example', rounds = 4, first = ':', later = ':' } = scene;
  runCorosync(host, { keys: ['quorum.device.model (str) = net', `quorum.device.net.host (str) = ${dials}`] });
  expect(`/proc/${host.start(DEVICE)}`).toBe(PROCESS);
  await using socket = createServer().listen(host.path('/run/socket'));
  await once(socket, 'listening');
  host.link(`${PROCESS}/fd/9`, '/run/socket');
  host.write(`${PROCESS}/fdinfo/9`, 'pos:\t0\nflags:\t04002\nmnt_id:\t9\nino:\t77\n');
  host.write(`${PROCESS}/comm`, 'corosync-qdevic\n');
  for (const file of ['hosts', 'nsswitch.conf']) {
    host.write(`/etc/${file}`, '# Of the node');
    host.link(`${PROCESS}/root/etc/${file}`, `${RUNTIME}/${file}`);
  }
  host.write('/run/device-state', 'State: Connected\n');
  host.on('corosync-qdevice-tool', '*', 'cat /run/device-state; exit');
  host.on('umpire-alone', '*', 'exit');
  host.write('/run/answer', '192.0.2.2 STREAM\n');
  host.on('getent', '*', 'cat /run/answer; exit');
  host.install('/usr/local/sbin/umpire-supervisor', UMPIRE_SUPERVISOR);
  await host.shell('umpire-supervisor after-install');
  for (const program of WATCHED) host.on(program, '*', `printf '${program} ' >>${CALLS}`);
  const changes = `case $(grep -c '' ${CALLS}) in 1) ${first}\n;; 3) ${later}\n;; ${rounds + 1}) exit 1 ;; esac`;
  host.on('sleep', '5', `echo >>${CALLS}; ${changes}`);
  await host.shell('umpire-supervisor supervise');
  return (host.read(CALLS) ?? '').split('\n').slice(1, rounds + 1);
};

const roundsOf = async (scene: Scene): Promise<string[]> => {
  using host = new Sandbox();
  return await supervise(host, scene);
};

describe('the supervisor, while the device stays connected', () => {
  it('asks no daemon after its first round, and looks the name up once a minute', async () => {
    const [, ...rest] = await roundsOf({ rounds: 14 });
    expect(rest).toEqual([...Array.from({ length: 11 }, () => ''), 'getent ', '']);
  });

  it('asks nothing at all if the device dials an address', async () => {
    const [, ...rest] = await roundsOf({ dials: '192.0.2.2', rounds: 14 });
    expect(rest).toEqual(Array.from({ length: 13 }, () => ''));
  });

  it.each([
    ['the name has moved', "echo '192.0.2.4 STREAM' >/run/answer", HOSTS, '192.0.2.4 votes.example'],
    ['/etc/hosts was edited', "echo '192.0.2.9 other' >>/etc/hosts", HOSTS, '192.0.2.9 other'],
    ['nsswitch.conf was edited', "echo 'hosts: dns' >/etc/nsswitch.conf", `${RUNTIME}/nsswitch.conf`, 'files dns'],
    ['its own file was emptied', `: >${HOSTS}`, HOSTS, '192.0.2.2 votes.example'],
    ['the stored address was deleted', `rm ${ADDRESSES}`, ADDRESSES, '192.0.2.2 votes.example'],
  ])('updates the files within a minute if %s', async (_, change, file, text) => {
    using host = new Sandbox();
    await supervise(host, { rounds: 13, later: change });
    expect(host.read(file)).toContain(text);
  });

  it('tries every minute to store an address while the disk is full', async () => {
    using host = new Sandbox();
    host.on('sync', '*', `[ ! -e /run/full ] || [ "$(grep -c '' ${CALLS})" -gt 30 ] || exit 1`);
    await supervise(host, { rounds: 37, later: ": >/run/full; echo '192.0.2.4 STREAM' >/run/answer" });
    expect(host.read(ADDRESSES)).toBe('192.0.2.4 votes.example\n');
  });

  it('mounts a file again in the next round', async () => {
    const [, second, third] = await roundsOf({ later: `rm ${PROCESS}/root/etc/hosts` });
    expect([second, third]).toEqual(['', 'nsenter ']);
  });

  it('asks in every round if the kernel does not show the inodes of sockets', async () => {
    const rounds = await roundsOf({ first: `echo 'pos: 0' >${PROCESS}/fdinfo/9` });
    expect(rounds).toEqual(rounds.map(() => expect.stringContaining('corosync-quorumtool')));
  });
});

describe('the supervisor reacts in the next round', () => {
  const stranded = changeCorosync({ away: 1, arbiter: 'down' });

  it.each([
    ['the device loses the arbiter', DISCONNECT, 'getent'],
    ['the device is in its next attempt', `${RECONNECT}; echo 'State: Connecting' >/run/device-state`, 'getent'],
    ['the node also loses quorum', `${DISCONNECT}\n${stranded}`, 'umpire-alone'],
    ['the device ends', `rm -r ${PROCESS} ${STATE}/units/${DEVICE}; : >/run/device-state`, 'quorumtool systemctl'],
    ['the node waits for one that runs alone', ': >/run/umpire-alone.waiting', 'umpire-alone'],
    ['the node runs alone without quorum', `: >/run/umpire-alone\n${stranded}`, 'umpire-alone'],
  ])('and in each one after it, when %s', async (_, change, program) => {
    const [, ...rest] = await roundsOf({ later: change });
    expect(rest).toEqual(['', expect.stringContaining(program), expect.stringContaining(program)]);
  });

  it('and only in that one, when the device has connected again', async () => {
    const [, ...rest] = await roundsOf({ later: RECONNECT });
    expect(rest).toEqual(['', expect.stringContaining('corosync-qdevice-tool'), '']);
  });

  it('without waiting for a device that dials an address and has no vote', async () => {
    const [, , ...rest] = await roundsOf({ dials: '192.0.2.2', later: `${DISCONNECT}\n${stranded}` });
    expect(rest).toEqual(rest.map(() => 'corosync-quorumtool corosync-quorumtool umpire-alone systemctl '));
  });
});
