/**
 * @module-tag sshd
 * @module-tag root
 * @module-tag thorough
 */
import { describe, expect, it } from 'vitest';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import type { FinishedCommand } from '../../../../src/platform/ssh/ssh.ts';
import { failing, standingClock } from './recording.ts';
import { Sshd } from './sshd.ts';

const ssh = new Ssh2Connector(standingClock);
const SCRIPT = { name: 'x.sh', text: `printf 'out %s' "$1"; printf 'err' >&2; exit 3`, sha256: '' };

const runWith = async (setting: string, argument = 'a b'): Promise<FinishedCommand> => {
  await using sshd = await Sshd.start(['ed25519'], [setting]);
  await using connection = await ssh.connect(sshd.target, { deadlineMs: 30_000 });
  return await connection.script(SCRIPT, [argument], { timeoutMs: 30_000 });
};

describe('a script on a real sshd', () => {
  it.each(['fish', 'tcsh', 'bsd-csh', 'zsh'])('runs under %s', { tags: 'shells' }, async (shell) => {
    const argument = "it's \\ !x\nä";
    const finished = await runWith(`ForceCommand HOME=/nonexistent ${shell} -c "$SSH_ORIGINAL_COMMAND"`, argument);
    expect(finished).toMatchObject({ exitCode: 3, stdout: `out ${argument}`, stderr: 'err' });
  });

  it.each([
    ['a line before it', 'echo Welcome; eval "$SSH_ORIGINAL_COMMAND"'],
    ['text without a line break', `printf '\\033]0;title\\007'; printf tty >&2; eval "$SSH_ORIGINAL_COMMAND"`],
    ['text after it, and loses the status', 'eval "$SSH_ORIGINAL_COMMAND"; printf Bye; echo Bye >&2'],
  ])('has only its own output if the shell prints %s', async (_name, line) => {
    expect(await runWith(`ForceCommand ${line}`)).toMatchObject({ exitCode: 3, stdout: 'out a b', stderr: 'err' });
  });

  it.each([
    ['echo Please login as the user debian', 'Please login as the user debian'],
    ['/usr/sbin/nologin', 'This account is currently not available.'],
  ])('does not count as run if the host runs "%s" instead', async (line, said) => {
    const { code, failure } = await failing(runWith(`ForceCommand ${line}`));
    expect(code).toBe('ssh_command_refused');
    expect(failure.finding.message).toContain(`The host said: ${said}`);
  });

  it('is refused for an expired password, if the host says what sshd does then', async () => {
    const line = 'echo Password change required but no TTY available. >&2; exit 1';
    const { code, failure } = await failing(runWith(`ForceCommand ${line}`));
    expect([code, failure.finding.message]).toEqual(['ssh_password_expired', expect.stringContaining('chage')]);
  });
});

describe('an sshd with few algorithms', () => {
  it('is reached with the largest Diffie-Hellman group', async () => {
    expect((await runWith('KexAlgorithms diffie-hellman-group18-sha512')).stdout).toBe('out a b');
  });

  it.each([
    ['KexAlgorithms sntrup761x25519-sha512@openssh.com', /key exchange.* KexAlgorithms .*curve25519-sha256/],
    ['Ciphers aes256-cbc', /cipher.* Ciphers .*aes256-ctr/],
    ['MACs umac-128-etm@openssh.com', /MAC.* MACs .*hmac-sha2-256/],
  ])('is told what to add to %s', async (setting, advice) => {
    expect((await failing(runWith(setting))).failure.finding.message).toMatch(advice);
  });
});
