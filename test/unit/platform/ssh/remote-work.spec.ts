import { randomUUID } from 'node:crypto';
/** @module-tag sshd */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { command } from '../../../../src/platform/ssh/command.ts';
import { loadScript, type Script } from '../../../../src/platform/ssh/script.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import type { SshConnection } from '../../../../src/platform/ssh/ssh.ts';
import { directoryForAllTests, forAllTests } from '../../../runner/set-up.ts';
import { isAlive, isRunning } from './processes.ts';
import { eventually, failing, NOON, standingClock } from './recording.ts';
import { Sshd } from './sshd.ts';
import { inSomeAttempt } from '../../in-some-attempt.ts';

const ssh = new Ssh2Connector(standingClock);
const echoArguments = loadScript(new URL('./scripts/echo-arguments.sh', import.meta.url));
const linger = loadScript(new URL('./scripts/linger.sh', import.meta.url));
const scriptOf = (text: string): Script => ({ name: 'inline.sh', text, sha256: 'none' });
const DEADLINE = { deadlineMs: 30_000 };
const SOON = { timeoutMs: 30_000 };

const directory = directoryForAllTests();
const sshd = forAllTests(() => Sshd.start());

const connect = (): Promise<SshConnection> => ssh.connect(sshd.target, DEADLINE);

describe('a command on a real sshd', () => {
  it('returns its exit code, both streams and its duration', async () => {
    await using connection = await connect();
    const done = await connection.run(command('ls', '/etc/hostname', '/no/such file'), SOON);
    expect(done).toMatchObject({ exitCode: 2, stdout: '/etc/hostname\n', startedAt: NOON });
    expect(done.stderr).toContain("'/no/such file'");
    expect(done.durationMs).toBeGreaterThanOrEqual(0);
  });

  it('gets its arguments byte for byte through sshd and the login shell', async () => {
    await using connection = await connect();
    const nasty = [
      '',
      ' ',
      "'",
      '"',
      '$(reboot)',
      '`id`',
      '\\',
      'a\nb',
      '*',
      '~',
      '; exit 1',
      '\u001b[2J',
      'é日本🗳',
      '-n',
    ];
    const { stdout } = await connection.run(command('printf', '%s\\0', ...nasty), SOON);
    expect(stdout.split('\0').slice(0, -1)).toEqual(nasty);
  });

  it('reads input of any size, which is empty by default', async () => {
    await using connection = await connect();
    const text = 'line\n'.repeat(200_000);
    const options = { ...SOON, maxOutputBytes: 2_000_000 };
    expect((await connection.run(command('cat'), { ...options, stdin: text })).stdout).toBe(text);
    expect((await connection.run(command('cat'), { ...options, stdin: new Secret('hush') })).stdout).toBe('hush');
    expect((await connection.run(command('cat'), options)).stdout).toBe('');
  });

  it('shares its connection with others at the same time', async () => {
    await using connection = await connect();
    const numbers = ['1', '2', '3', '4', '5', '6', '7', '8'];
    const all = await Promise.all(numbers.map((number) => connection.run(command('echo', number), SOON)));
    expect(all.map(({ stdout }) => stdout.trim())).toEqual(numbers);
  });

  it(
    'has the exit code 128 + signal when a signal ended it, and 127 when there is no such program',
    { tags: 'root' },
    async () => {
      await using connection = await connect();
      const killed = scriptOf('kill -KILL "$(sh -c \'echo "$PPID"\')"');
      expect((await connection.script(killed, [], SOON)).exitCode).toBe(137);
      expect((await connection.run(command('no-such-program'), SOON)).exitCode).toBe(127);
    },
  );

  it('is abandoned at its deadline, closes the connection, and is stopped by the host too (invariant 28)', async () => {
    const connection = await connect();
    const { code, tookMs } = await failing(connection.run(command('sleep', '98.7654'), { timeoutMs: 300 }));
    expect(code).toBe('ssh_command_timeout');
    expect(tookMs).toBeLessThan(600);
    expect(connection.isOpen).toBe(false);
    expect((await failing(connection.run(command('true'), SOON))).code).toBe('ssh_connection_lost');
    expect(await eventually(() => !isRunning('98.7654'))).toBe(true);
  });

  it('is aborted within a second of the freeze switch (invariant 29)', async () => {
    const connection = await connect();
    const freeze = new AbortController();
    const work = failing(connection.run(command('sleep', '30'), { timeoutMs: 30_000, signal: freeze.signal }));
    setTimeout(() => freeze.abort(), 200);
    const { code, tookMs } = await work;
    expect(code).toBe('ssh_aborted');
    expect(tookMs).toBeLessThan(1_200);
    expect(connection.isOpen).toBe(false);
  });

  it('never starts if the freeze switch is already on', async () => {
    await using connection = await connect();
    const file = join(directory, 'never');
    const work = connection.run(command('touch', file), { ...SOON, signal: AbortSignal.abort() });
    expect((await failing(work)).code).toBe('ssh_aborted');
    expect(existsSync(file)).toBe(false);
  });
});

describe('a command for which sshd has no free session', () => {
  it.each([
    [1, false],
    [1, true],
    [2, true],
  ])('waits for one under MaxSessions %i, with opensAhead %s', async (sessions, opensAhead) => {
    await using strict = await Sshd.start(['ed25519'], [`MaxSessions ${sessions}`]);
    await using connection = await ssh.connect(strict.target, { ...DEADLINE, opensAhead });
    const words = ['a', 'b', 'c', 'd', 'e', 'f'];
    const done = await Promise.all(words.map((stdin) => connection.run(command('cat'), { timeoutMs: 120_000, stdin })));
    expect(done.map(({ stdout }) => stdout)).toEqual(words);
  });

  it('is refused within its deadline, never runs, and leaves the other command alone (invariant 28)', async () => {
    await using strict = await Sshd.start(['ed25519'], ['MaxSessions 1']);
    await using connection = await ssh.connect(strict.target, DEADLINE);
    const [release, late] = [join(directory, 'release'), join(directory, 'late')];
    const first = connection.run(command('sh', '-c', `until [ -e ${release} ]; do sleep 0.1; done`), {
      timeoutMs: 120_000,
    });
    const second = connection.run(command('touch', late), { timeoutMs: 6_000 });
    expect((await failing(second)).code).toBe('ssh_command_refused');
    writeFileSync(release, '');
    expect((await first).exitCode).toBe(0);
    expect((await connection.run(command('test', '-e', late), SOON)).exitCode).toBe(1);
  });

  it('ends with its connection', async () => {
    await using strict = await Sshd.start(['ed25519'], ['MaxSessions 1']);
    const connection = await ssh.connect(strict.target, DEADLINE);
    const ends = [1, 2].map(() => failing(connection.run(command('sleep', '5'), { timeoutMs: 3_600_000 })));
    await vi.waitUntil(() => strict.log.split('no more sessions').length > 2, { timeout: 60_000 });
    await connection.close();
    expect((await ends[1])?.code).toBe('ssh_connection_lost');
  });
});

describe('a login that opens channels ahead', () => {
  const AHEAD = { ...DEADLINE, opensAhead: true };
  const PATIENT = { timeout: 60_000 };
  const echo = async (connection: SshConnection, word: string): Promise<string> =>
    (await connection.run(command('cat'), { ...SOON, stdin: word })).stdout;
  const countIn = ({ log }: Sshd, words: string): number => log.split(words).length - 1;

  it.each([
    [AHEAD, 3],
    [DEADLINE, 2],
  ])(
    'with %j has %i channels for two commands, and a forced command runs only for these',
    async (options, channels) => {
      const file = join(directory, `forced-${channels}`);
      const forced = `ForceCommand echo ran >>${file}; eval "$SSH_ORIGINAL_COMMAND"`;
      const host = await Sshd.start(['ed25519'], ['LogLevel DEBUG1', forced]);
      {
        await using _host = host;
        await using connection = await ssh.connect(host.target, options);
        for (const word of ['a', 'b']) expect(await echo(connection, word)).toBe(word);
      }
      expect(countIn(host, 'server_input_channel_open: confirm session')).toBe(channels);
      expect(readFileSync(file, 'utf8')).toBe('ran\nran\n');
    },
  );

  it.each([AHEAD, DEADLINE])('with %j runs one command right after the other under MaxSessions 1', async (options) => {
    await using host = await Sshd.start(['ed25519'], ['MaxSessions 1']);
    await using connection = await ssh.connect(host.target, options);
    for (const word of 'abcdefgh') expect(await echo(connection, word)).toBe(word);
  });

  it('stops at the first refusal, which sshd logs as an error', async () => {
    const host = await Sshd.start(['ed25519'], ['MaxSessions 1']);
    {
      await using _host = host;
      await using connection = await ssh.connect(host.target, AHEAD);
      for (const ended of [1, 2, 3]) {
        await echo(connection, 'a');
        await vi.waitUntil(() => countIn(host, 'Close session') === ended, PATIENT);
      }
    }
    expect(countIn(host, 'no more sessions')).toBe(1);
  });

  it('runs as many commands at once as MaxSessions allows', async () => {
    await using host = await Sshd.start(['ed25519'], ['MaxSessions 3']);
    await using connection = await ssh.connect(host.target, AHEAD);
    await echo(connection, 'first');
    const words = ['a', 'b', 'c'];
    expect(await Promise.all(words.map((word) => echo(connection, word)))).toEqual(words);
  });

  it('answers the keepalive that sshd sends on the waiting channel', async () => {
    await using host = await Sshd.start(['ed25519'], ['LogLevel DEBUG1', 'ClientAliveInterval 2']);
    await using connection = await ssh.connect(host.target, AHEAD);
    await echo(connection, 'a');
    // 100 is the answer on a channel (RFC 4250, 4.1.2).
    await vi.waitUntil(() => /Got 100\/\d+ for keepalive/.test(host.log), PATIENT);
    expect(await echo(connection, 'b')).toBe('b');
  });
});

describe('a script on a real sshd', { tags: 'root' }, () => {
  it('gets arguments and payload, and returns its exit code', async () => {
    await using connection = await connect();
    const payload = { PAYLOAD_TEXT: "quorum {\n\tprovider: 'x'\n}\n" };
    const done = await connection.script(echoArguments, ['a b', '$x'], { ...SOON, payload });
    expect(done.exitCode).toBe(7);
    expect(done.stdout).toBe(
      `argument=a b\nargument=$x\npayload=quorum {\n\tprovider: 'x'\n}\n\nuser=${process.getuid?.()}\ninput ends\n`,
    );
  });

  it('is ended on the host within a second of the freeze switch, children included (invariants 11 and 29)', async () => {
    await inSomeAttempt(async () => {
      const connection = await connect();
      const file = join(directory, randomUUID());
      const freeze = new AbortController();
      const work = failing(connection.script(linger, [file], { timeoutMs: 30_000, signal: freeze.signal }));
      expect(await eventually(() => existsSync(file))).toBe(true);
      const pids = readFileSync(file, 'utf8').trim().split(' ').map(Number);
      expect(pids.map(isAlive)).toEqual([true, true]);
      freeze.abort();
      expect((await work).code).toBe('ssh_aborted');
      expect(await eventually(() => !pids.some(isAlive), 1_000)).toBe(true);
      expect(existsSync(`${file}.finished`)).toBe(false);
    });
  });
});

describe('a script that the host stops at the deadline while our timer is late', { tags: 'root' }, () => {
  const silentInput = 'pipe=$(mktemp -u); mkfifo $pipe; exec <>$pipe; rm $pipe';

  it.each([
    ['has begun', []],
    ['has not arrived', [`ForceCommand ${silentInput}; sh -c "$SSH_ORIGINAL_COMMAND"`]],
  ])('has timed out if it %s', async (_, settings) => {
    await using host = await Sshd.start(['ed25519'], settings);
    await using connection = await ssh.connect(host.target, DEADLINE);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const work = connection.script(scriptOf('sleep 30'), [], { timeoutMs: 1_000 });
    const { code } = await failing(work).finally(() => vi.useRealTimers());
    expect([code, connection.isOpen]).toEqual(['ssh_command_timeout', false]);
  });
});
