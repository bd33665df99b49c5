import { spawnSync } from 'node:child_process';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ASK_STANDBY, SCRIPTS, TAKE_OVER_VOTES } from '../../../../src/corosync/scripts.ts';
import { qnetdsText } from '../../../../src/standby/rules/contents.ts';
import { makeKey, Sshd } from '../../platform/ssh/sshd.ts';
import { duplicateAddress } from './refusals/arbiter.ts';
import { change, WANTS } from './refusals/table.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const HOME = '/var/lib/umpire-standby';
const COPY = `${HOME}/copy`;
const ANSWER = `${HOME}/answers/first`;
const ASK = '/etc/umpire-guard/standby';
const FIRST_KEY = 'ssh-ed25519 AAAAfirst';

const newHost = (): Sandbox => {
  const host = new Sandbox();
  onTestFinished(() => host[Symbol.dispose]());
  return host;
};

const qnetd = (port: number) => ({ customerId: 'customer', port, firewalled: false, redirect: null });

const standbyWith = (qnetds: Parameters<typeof qnetdsText>[0] = [qnetd(5410), qnetd(5411)]): Sandbox => {
  const host = newHost();
  host.install(`${COPY}/votes`, TAKE_OVER_VOTES);
  host.write(`${COPY}/first-server`, 'first votes.example 22 silent\n');
  host.write(`${COPY}/first-addresses`, '192.0.2.1\n');
  host.write(`${COPY}/first-keys`, `${FIRST_KEY}\n`);
  host.write(`${COPY}/qnetds`, `${qnetdsText(qnetds)}\n`);
  host.write(`${HOME}/lock`);
  host.write(ANSWER, 'standby\n');
  for (const { port } of qnetds) host.link(`/var/lib/umpire-qnetd/${port}/nssdb`, 'nssdb.umpire-1');
  host.fails('ssh-keyscan');
  return host;
};

const start = (host: Sandbox) => host.shell(`${COPY}/votes start`);
const starts = (host: Sandbox): string[] =>
  host.commands().filter((command) => /^systemctl start .*qnetd/.test(command));
const expectNothingStarted = (host: Sandbox): void => {
  expect(starts(host)).toEqual([]);
  expect([...host.files().keys()].filter((path) => path.startsWith(WANTS))).toEqual([]);
};

describe('the votes of a take-over', () => {
  it('start without a database or a key file, now and at each boot (invariant 46)', async () => {
    const host = standbyWith();
    expect(await start(host)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(starts(host)).toEqual(['systemctl start umpire-qnetd@5410.service umpire-qnetd@5411.service']);
    expect(host.exists(`${WANTS}/umpire-qnetd@5411.service`)).toBe(true);
    expect(host.read('/etc/umpire-guard/address')).toBe('votes.example silent\n');
  });

  it('do not start while the sshd of the first server answers (invariants 32, 46)', async () => {
    const host = standbyWith();
    host.prints('ssh-keyscan', '*', `192.0.2.1 ${FIRST_KEY}`);
    expect(await start(host)).toMatchObject({ exitCode: 70, stderr: expect.stringContaining('still answers') });
    expectNothingStarted(host);
    expect(host.read(ANSWER)).toBe('standby\n');
  });

  it('start if another host has got that address', async () => {
    const host = standbyWith();
    host.prints('ssh-keyscan', '*', '192.0.2.1 ssh-ed25519 AAAAstranger');
    expect((await start(host)).exitCode).toBe(0);
  });

  it.each(['standby', 'took-over'])(
    'do not start while another qnetd answers, with the answer %s (invariant 32)',
    async (answer) => {
      const host = standbyWith();
      host.write(ANSWER, `${answer}\n`);
      host.on('perl', '- 5411 votes.example silent 192.0.2.1', 'echo another host answers; exit 75');
      expect(await start(host)).toMatchObject({ exitCode: 70, stderr: expect.stringContaining('still gives votes') });
      expectNothingStarted(host);
      expect(host.read(ANSWER)).toBe(`${answer}\n`);
    },
  );

  it('go on after an interruption, although the replaced server is back', async () => {
    const host = standbyWith();
    host.write(ANSWER, 'took-over\n');
    host.prints('ssh-keyscan', '*', `192.0.2.1 ${FIRST_KEY}`);
    expect((await start(host)).exitCode).toBe(0);
  });

  it('are decided under the lock that the first server asks with, and stored before anything starts (invariants 32, 46)', async () => {
    const host = standbyWith();
    host.on('ssh-keyscan', '*', `flock -n ${HOME}/lock true || : >/tmp/was-locked; exit 1`);
    host.on('ln', '*', `cat ${ANSWER} >>/tmp/answers`);
    await start(host);
    expect(host.exists('/tmp/was-locked')).toBe(true);
    expect(host.read('/tmp/answers')).toBe('took-over\ntook-over\n');
  });

  it('get their firewalls and redirects, and lose a firewall that has ended', async () => {
    const redirect = { port: 443, sources: ['198.51.100.7', '2001:db8::/32'], isEnding: false };
    const host = standbyWith([{ ...qnetd(5410), firewalled: true, redirect }, qnetd(5411)]);
    for (const port of [5410, 5411]) host.write(`/etc/umpire-firewall/${port}.nft`);
    await start(host);
    expect(starts(host)[0]).toMatch(/^systemctl start umpire-firewall@5410.service umpire-qnetd@5410/);
    expect(host.exists('/etc/umpire-firewall/5411.nft')).toBe(false);
    expect(host.read('/etc/umpire-redirect/5410.nft')).toMatch(
      /443 ip saddr \{ 198.51.100.7 \}[^]*ip6 saddr \{ 2001:db8::\/32 \}/,
    );
  });

  it('start for the others if one qnetd has no copy, or its redirect fails', async () => {
    const redirect = { port: 443, sources: ['198.51.100.7'], isEnding: false };
    const host = standbyWith([qnetd(5410), { ...qnetd(5411), redirect }, qnetd(5412)]);
    host.remove('/var/lib/umpire-qnetd/5410');
    host.fails('nft');
    const { exitCode, stderr } = await start(host);
    expect([exitCode, stderr]).toEqual([0, expect.stringMatching(/5410 had not been copied[^]*443 is not redirected/)]);
    expect(starts(host)).toEqual(['systemctl start umpire-qnetd@5411.service umpire-qnetd@5412.service']);
  });

  it('count only connections to their own ports', async () => {
    const host = standbyWith();
    const connections = ['[::ffff:192.0.2.2]:5410', '192.0.2.2:5411', '192.0.2.2:22', '192.0.2.2:54100'];
    host.prints('ss', '*', connections.map((local) => `0 0 ${local} 198.51.100.7:5410`).join('\n'));
    expect((await host.shell(`${COPY}/votes count`)).stdout).toBe('2\n');
  });
});

describe('the key of the first server on the standby', { tags: 'sshd' }, () => {
  it('gets the answer whatever it asks, and forwards no port', async () => {
    const host = standbyWith();
    const keys = '/root/.ssh/authorized_keys';
    const key = makeKey(host.path('/tmp'), 'ask', 'ed25519');
    host.write(keys);
    host.prints('getent', 'passwd *', 'root:x:0:0::/root:/bin/sh');
    await change(SCRIPTS.putCopy, ['first', 'votes.example', 22, 'digest'], {
      PAYLOAD_FIRST: `asks ${host.read('/tmp/ask.pub')}`,
    })(host);
    await using sshd = await Sshd.start(['ed25519'], [`AuthorizedKeysFile ${host.path(keys)}`]);
    const { address, port } = sshd.target;
    const options = [
      '-F',
      'none',
      '-oKexAlgorithms=curve25519-sha256',
      '-oStrictHostKeyChecking=no',
      '-oUserKnownHostsFile=/dev/null',
      '-i',
      key.path,
      `-p${port}`,
    ];
    const ssh = (...args: string[]) => spawnSync('ssh', [...options, address, ...args], { encoding: 'utf8' });
    expect(ssh('id').stdout).toBe('standby\n');
    expect(ssh('-W', `${address}:${port}`).stderr).toContain('administratively prohibited');
  });
});

describe('the first server at its boot', () => {
  const firstServer = (name = 'votes.example'): Sandbox => {
    const host = newHost();
    host.install(`${ASK}/ask`, ASK_STANDBY);
    host.write(`${ASK}/key`);
    host.write(`${ASK}/place`, `22 ${name}\n`);
    host.write(`${ASK}/addresses`, '192.0.2.2\n');
    host.prints('ss', '*', 'LISTEN');
    return host;
  };
  const ask = async (host: Sandbox): Promise<number> => (await host.shell(`${ASK}/ask`)).exitCode;
  const reboot = (host: Sandbox): void => host.remove('/run/umpire');

  it('starts nothing once the standby has taken over, also when that is silent later (invariants 32, 46)', async () => {
    const host = firstServer('');
    host.prints('ssh', '*', 'a greeting of the shell\ntook-over');
    expect(await ask(host)).toBe(75);
    host.fails('ssh');
    reboot(host);
    expect(await ask(host)).toBe(75);
  });

  it('starts nothing after a take-over, even if it cannot store that (invariant 32)', async () => {
    const host = firstServer();
    host.prints('ssh', '*', 'took-over');
    host.chmod(ASK, 0o555);
    const exitCodes = [await ask(host), await ask(host)];
    host.chmod(ASK, 0o755);
    expect(exitCodes).toEqual([75, 75]);
  });

  it('asks once in each boot, and only when its sshd listens (invariant 32)', async () => {
    const host = firstServer();
    host.on('ss', '*', 'echo ss >>/tmp/calls; [ "$(grep -c ss /tmp/calls)" -lt 3 ] || echo LISTEN; exit');
    host.on('ssh', '*', 'echo asked >>/tmp/calls; echo standby; exit');
    expect([await ask(host), await ask(host)]).toEqual([0, 0]);
    expect(host.read('/tmp/calls')).toBe('ss\nss\nss\nasked\n');
    reboot(host);
    host.prints('ssh', '*', 'took-over');
    expect(await ask(host)).toBe(75);
  });

  it.each([
    ['DNS leads nodes to it', 'votes.example', '192.0.2.1 STREAM votes.example'],
    ['nodes dial an address', '', ''],
  ])('starts while the standby is silent, if %s (invariant 34)', async (_, name, answer) => {
    const host = firstServer(name);
    host.prints('getent', '*', answer);
    expect(await ask(host)).toBe(0);
  });

  it.each([
    ['leads nodes to the standby', '192.0.2.1 STREAM votes.example\n192.0.2.2 STREAM'],
    ['is silent too', ''],
  ])('waits for a silent standby or a person, if DNS %s (invariant 32)', async (_, answer) => {
    const host = firstServer();
    host.prints('getent', '*', answer);
    // The person comes during the third pause.
    host.on(
      'sleep',
      '5',
      'ls /run/umpire >>/tmp/waits; echo wait >>/tmp/waits; [ "$(grep -c wait /tmp/waits)" -lt 3 ] || : >/run/umpire/unrivalled',
    );
    expect([await ask(host), host.read('/tmp/waits')]).toEqual([0, 'wait\nwait\nwait\n']);
  });

  /** @returns how often it has waited, until a person came during the third pause */
  const waitsOf = async (host: Sandbox): Promise<number> => {
    host.write('/tmp/waits');
    host.on('sleep', '5', 'echo >>/tmp/waits; [ "$(grep -c "" /tmp/waits)" -lt 3 ] || : >/run/umpire/unrivalled; exit');
    expect(await ask(host)).toBe(0);
    return host.read('/tmp/waits')?.length ?? 0;
  };

  it('waits for a silent standby or a person, if another host has its address (invariants 32, 46)', async () => {
    const host = firstServer('');
    duplicateAddress(host);
    expect(await waitsOf(host)).toBe(3);
    expect(host.exists(`${ASK}/duplicate`)).toBe(false);
  });

  it('also waits if that host is off at the next boot (invariant 32)', async () => {
    const host = firstServer('');
    duplicateAddress(host);
    host.on('sleep', '5', 'kill $PPID');
    await ask(host);
    reboot(host);
    host.on('perl', '*', 'exit 0');
    expect(await waitsOf(host)).toBe(3);
  });

  it('finds a standby that has only the address that nodes dial (invariant 32)', async () => {
    const host = firstServer('');
    host.write('/etc/umpire-guard/address', '192.0.2.1 silent\n');
    host.fails('ssh');
    host.prints('ssh', '*HostName=192.0.2.1 standby', 'took-over');
    expect(await ask(host)).toBe(75);
  });

  it('stops its qnetds and Umpire when it learns of a take-over later', async () => {
    const host = firstServer();
    host.write('/run/umpire/unrivalled');
    host.write('/run/umpire/standby-asked');
    await host.shell(`${ASK}/ask replaced`);
    expect(host.commands()).toEqual(['systemctl stop --no-block umpire-qnetd@* umpire.service']);
    expect(host.exists('/run/umpire/unrivalled')).toBe(false);
    expect(await ask(host)).toBe(75);
  });
});

describe('a job on a host whose address another one has too', () => {
  const WAIVER = '/run/umpire/unrivalled';
  const start5410 = change(SCRIPTS.startInstance, [5410, 'no', '10.0.0.9']);
  const renew = change(SCRIPTS.renewSettings, [5410, '10.0.0.9']);
  const oldServer = (): Sandbox => {
    const host = newHost();
    duplicateAddress(host);
    host.prints('perl', '- network *', 'answers');
    host.write('/etc/umpire-guard/check', 'the guard of an earlier release');
    host.write(`${ASK}/replaced`);
    return host;
  };

  it('starts no qnetd, and neither waives the guard nor blinds it (invariant 32)', async () => {
    const host = oldServer();
    expect(await start5410(host)).toMatchObject({ exitCode: 70, stderr: expect.stringContaining('duplicate_address') });
    expect((await renew(host)).exitCode).toBe(0);
    expect([host.isActive('umpire-qnetd@5410.service'), host.exists(WAIVER)]).toEqual([false, false]);
    expect(host.read('/etc/umpire-guard/address')).toBe('10.0.0.9 silent\n');
    expect(host.exists(`${ASK}/replaced`)).toBe(true);
  });

  it.each([
    ['a person has said that there is none', WAIVER, ''],
    ['the network answers for every address', '/etc/umpire-guard/address', '10.0.0.9 answers\n'],
  ])('starts one if %s (invariant 34)', async (_, path, text) => {
    const host = oldServer();
    host.write(path, text);
    expect((await start5410(host)).exitCode).toBe(0);
  });
});
