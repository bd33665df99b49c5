import { describe, expect, it } from 'vitest';
import { UMPIRE_ALONE, UMPIRE_SUPERVISOR } from '../../../../src/corosync/node-support.ts';
import { changeCorosync, runCorosync, type RunningCorosync } from './sandbox/corosync.ts';
import { Sandbox, STATE, UPTIME } from './sandbox/sandbox.ts';

const DEVICE = 'corosync-qdevice.service';
const AT_BOOT = `/etc/systemd/system/multi-user.target.wants/${DEVICE}`;
const STORED = '/var/lib/umpire-supervisor';
const NOTE = `${STORED}/last-members`;
const OUTDATED = `${STORED}/may-be-outdated`;
const BOOTING = '/run/umpire-alone.booting';
const WAITING = '/run/umpire-alone.waiting';
const KEYS = ['quorum.device.model (str) = net', 'quorum.device.net.host (str) = 192.0.2.2'];
const ALONE: RunningCorosync = { away: 1, arbiter: 'down', keys: KEYS };
const WHOLE: RunningCorosync = { keys: KEYS };

/** Shell code that sets `t` to the seconds since the boot. Each pause of a sandbox lasts 5 or 6. */
const CLOCK = `read -r t _ </proc/uptime; t=$((\${t%.*} - ${UPTIME}))`;

const booted = (state = ALONE): Sandbox => {
  const host = new Sandbox();
  runCorosync(host, state);
  host.install('/usr/local/sbin/umpire-supervisor', UMPIRE_SUPERVISOR);
  host.install('/usr/local/sbin/umpire-alone', UMPIRE_ALONE);
  host.link(AT_BOOT, `/lib/systemd/system/${DEVICE}`);
  host.start('umpire-supervisor.service');
  host.prints('getent', 'ahosts *', '192.0.2.2 STREAM');
  // No real console or port is touched.
  host.on('tee', '*', 'cat >>/run/console; exit');
  host.on('bash', '*', 'echo "$3 $4" >/run/probed; exit');
  return host;
};

interface Scene {
  /** A condition on `t`, for `test`. */
  readonly arbiterIsAway?: string;
  /** From this second on, corosync is in that state. */
  readonly change?: readonly [number, RunningCorosync];
  readonly seconds?: number;
}

/** Runs only the wait, because the rounds would move the clock too. @returns when the device was started and stopped */
const wait = async (host: Sandbox, { arbiterIsAway, change, seconds = 400 }: Scene = {}) => {
  if (arbiterIsAway) host.on('bash', '*', `${CLOCK}; ! test ${arbiterIsAway} || exit 1`);
  if (change) host.on('sleep', '*', `${CLOCK}; if [ $t -ge ${change[0]} ]; then\n${changeCorosync(change[1])}\nfi`);
  host.on('sleep', '*', `${CLOCK}; [ $t -lt ${seconds} ] || { kill $PPID; exit; }`);
  host.on('sleep', '5', 'exit 1');
  host.on('systemctl', `start * ${DEVICE}`, `${CLOCK}; echo start $t >>/run/events`);
  host.on('systemctl', `stop * ${DEVICE}`, `${CLOCK}; [ ! -s ${STATE}/units/${DEVICE} ] || echo stop $t >>/run/events`);
  await host.shell('umpire-supervisor before-supervising && umpire-supervisor supervise');
  return (host.read('/run/events') ?? '')
    .split('\n')
    .slice(0, -1)
    .map((line) => [line.split(' ')[0], Number(line.split(' ')[1])]);
};

const at = (event: string, seconds: number) => [
  event,
  expect.toSatisfy((time: number) => time >= seconds && time <= seconds + 18, `${seconds} s, or three pauses later`),
];

describe('a node that boots without its peer (invariant 47)', () => {
  it('starts its device after five minutes, counts them down on its console, and notes that it may be outdated', async () => {
    using host = booted();
    expect(await wait(host, { seconds: 320 })).toEqual([at('start', 300)]);
    expect(host.read('/run/console')?.match(/(?<=In )\d(?= min.* run umpire-alone)/g)).toEqual([...'54321']);
    expect([host.exists(BOOTING), host.exists(OUTDATED)]).toEqual([false, true]);
  });

  it('starts it after 30 s if it was the last to run', async () => {
    using host = booted();
    host.write(NOTE, '1\n');
    expect(await wait(host, { seconds: 60 })).toEqual([at('start', 30)]);
    expect(host.exists(OUTDATED)).toBe(false);
  });

  it('waits for the nodes with which it last had quorum', async () => {
    using host = booted({ ...ALONE, nodes: 4, away: 3 });
    host.write(NOTE, '1\n2\n');
    const change = [60, { ...ALONE, nodes: 4, away: 2 }] as const;
    expect(await wait(host, { change, seconds: 120 })).toEqual([at('start', 90)]);
  });

  it('counts the 30 s anew after a break', async () => {
    using host = booted();
    host.write(NOTE, '1\n');
    expect(await wait(host, { arbiterIsAway: '$t -gt 15 -a $t -lt 40', seconds: 100 })).toEqual([at('start', 70)]);
  });

  it('stops its device again in a break, until it has had quorum', async () => {
    using host = booted();
    host.write(NOTE, '1\n');
    const events = await wait(host, { arbiterIsAway: '$t -gt 60 -a $t -lt 80', seconds: 140 });
    expect(events).toEqual([at('start', 30), at('stop', 60), at('start', 110)]);
  });

  it('neither stops it nor waits again once it has had quorum', async () => {
    using host = booted();
    host.write(NOTE, '1\n');
    const change = [45, { ...ALONE, arbiter: 'up' }] as const;
    expect(await wait(host, { change, arbiterIsAway: '$t -gt 60' })).toEqual([at('start', 30)]);
    runCorosync(host, ALONE);
    await host.shell('umpire-supervisor before-supervising');
    expect(host.exists(BOOTING)).toBe(false);
  });

  it('starts it as soon as its peer joins, also without the arbiter', async () => {
    using host = booted();
    expect(await wait(host, { change: [20, WHOLE], arbiterIsAway: 'yes' })).toEqual([at('start', 20)]);
    expect(host.exists(OUTDATED)).toBe(false);
  });

  it('tries the qnetd of a hand-over', async () => {
    using host = booted();
    host.write(NOTE, '1\n');
    host.write('/etc/corosync/qdevice/umpire-side', 'new.example 5410 required\n');
    host.write(`${STORED}/addresses`, '192.0.2.7 new.example\n');
    await wait(host, { seconds: 10 });
    expect(host.read('/run/probed')).toBe('192.0.2.7 5410\n');
  });

  it('leaves a disabled device to a person', async () => {
    using host = booted();
    host.remove(AT_BOOT);
    expect([await wait(host), host.exists(BOOTING)]).toEqual([[], false]);
  });

  it('goes on waiting for a lone node that it has met before the boot', async () => {
    using host = booted();
    host.start(DEVICE);
    host.prints('journalctl', '*', 'Configured tie-breaker differs in cluster.');
    await host.shell('umpire-alone check; rm /run/umpire-alone.*; umpire-supervisor before-supervising');
    expect(host.exists(WAITING)).toBe(true);
  });

  it.each([
    ['no', true],
    ['yes', false],
  ])('stops waiting at its console only after a confirmation: %s', async (answer, waits) => {
    using host = booted();
    for (const file of [BOOTING, WAITING, `${STORED}/lone-node`]) host.write(file);
    host.on('systemctl', `start * ${DEVICE}`, changeCorosync({ ...ALONE, arbiter: 'up' }));
    expect((await host.shell('umpire-alone', `${answer}\n`)).stdout).toMatch(/running alone[^]*DANGER/);
    await host.shell('umpire-supervisor before-supervising');
    expect([host.exists(BOOTING), host.exists(WAITING), !host.isActive(DEVICE)]).toEqual([waits, waits, waits]);
    expect(host.exists('/run/umpire-alone')).toBe(false);
  });
});

describe('the note of the last members (invariant 47)', () => {
  it.each<[string, RunningCorosync, string | null]>([
    ['is written while the node has quorum without the others', { away: 1 }, '1\n'],
    ['stays as it is without quorum', ALONE, '1\n3\n'],
    ['is removed when all have joined', WHOLE, null],
  ])('%s', async (_, state, note) => {
    using host = booted(state);
    host.write(NOTE, '1\n3\n');
    host.write(OUTDATED);
    host.on('sleep', '5', 'mkdir /run/round 2>/dev/null || exit 1');
    await host.shell('umpire-supervisor after-install && umpire-supervisor supervise');
    expect([host.read(NOTE), host.exists(OUTDATED)]).toEqual([note, note !== null]);
  });

  it('is written when a node leaves a cluster that has been whole for long, which costs no process before', async () => {
    using host = booted(WHOLE);
    const ring = '/var/lib/corosync/ringid_1';
    host.write(ring);
    host.on('corosync-cmapctl', 'runtime.members. *', 'echo >>/run/asked');
    const leave = `touch -d tomorrow ${ring}\n${changeCorosync({ away: 1 })}`;
    host.on('sleep', '5', `echo >>/run/rounds; case $(grep -c '' /run/rounds) in 6) ${leave}\n;; 7) exit 1 ;; esac`);
    await host.shell('umpire-supervisor after-install && umpire-supervisor supervise');
    expect([host.read(NOTE), host.read('/run/asked')]).toEqual(['1\n', '\n'.repeat(3)]);
  });
});

describe('HA on a node that waits (invariant 47)', () => {
  const endsAt = (seconds: number, state: RunningCorosync) =>
    `${CLOCK}; if [ $t -ge ${seconds} ]; then rm -f ${BOOTING}\n${changeCorosync(state)}\nfi`;

  it.each<[string, string, number, boolean]>([
    ['at once if the peer runs', endsAt(0, WHOLE), 0, false],
    ['10 s after a later join', endsAt(40, WHOLE), 50, true],
    ['with the device if the node goes on without its peer', endsAt(40, ALONE), 40, false],
    ['at once if the supervisor ends', `: >${STATE}/units/umpire-supervisor.service`, 0, false],
    ['after ten minutes in any case', ':', 600, false],
  ])('starts %s', async (_, event, seconds, settles) => {
    using host = booted();
    host.write(BOOTING);
    for (const pause of ['0.2', '1']) host.on('sleep', pause, event);
    host.on('sleep', '10', ': >/run/settled');
    const { stdout } = await host.shell(`umpire-supervisor before-ha; ${CLOCK}; echo $t`);
    expect([['HA', Number(stdout)], host.exists('/run/settled')]).toEqual([at('HA', seconds), settles]);
  });
});
