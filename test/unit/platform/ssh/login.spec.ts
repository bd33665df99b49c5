/** @module-tag sshd */
import { describe, expect, it } from 'vitest';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { command } from '../../../../src/platform/ssh/command.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { failing, standingClock } from './recording.ts';
import { Sshd } from './sshd.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';
import { inSomeAttempt } from '../../in-some-attempt.ts';

const ssh = new Ssh2Connector(standingClock);
const DEADLINE = { deadlineMs: 30_000 };
const SOON = { timeoutMs: 30_000 };
/** sshd then logs every authentication message that it receives. */
const WORDY = ['LogLevel DEBUG1'];

const sshd = forAllTests(() => Sshd.start(['ed25519', 'ecdsa', 'rsa']));

describe('a login on a real sshd', () => {
  it.each(['ed25519', 'ecdsa', 'rsa'] as const)('succeeds when its %s key is the pinned one', async (type) => {
    const hostKey = sshd.fingerprintOf(type);
    await using connection = await ssh.connect({ ...sshd.target, hostKey }, DEADLINE);
    expect((await connection.run(command('true'), SOON)).exitCode).toBe(0);
  });

  it('does not happen when the host holds only other keys: no authentication byte is sent', async () => {
    const impostor = await Sshd.start(['ed25519'], WORDY);
    const target = { ...impostor.target, hostKey: sshd.target.hostKey };
    const { code, failure } = await failing(ssh.connect(target, DEADLINE));
    expect(code).toBe('host_key_mismatch');
    expect(failure.finding.params).toEqual({
      pinned: sshd.target.hostKey,
      offered: impostor.target.hostKey,
      keyType: 'ssh-ed25519',
    });
    await impostor[Symbol.asyncDispose]();
    expect(impostor.log).toContain('SSH2_MSG_KEXINIT');
    expect(impostor.log).not.toMatch(/userauth|service request/i);
  });

  it('is refused for another key, and says so', async () => {
    await using other = await Sshd.start();
    const target = { ...sshd.target, privateKey: other.target.privateKey };
    expect((await failing(ssh.connect(target, DEADLINE))).code).toBe('ssh_authentication_failed');
  });

  it('tries only the public key: no password, no `none`', async () => {
    const host = await Sshd.start(['ed25519'], WORDY);
    await (await ssh.connect(host.target, DEADLINE)).close();
    await host[Symbol.asyncDispose]();
    expect(host.log).toMatch(/userauth-request for user \S+ service ssh-connection method publickey/);
    expect(host.log).toContain('Accepted publickey');
    expect(host.log).not.toMatch(/method (none|password|keyboard-interactive|hostbased)/);
  });

  it.each([
    ['LogLevel INFO', ['publickey']],
    ['PasswordAuthentication yes', ['publickey', 'password']],
    ['KbdInteractiveAuthentication yes', ['publickey', 'keyboard-interactive']],
  ])('learns the methods of an sshd with %s, which neither logs nor counts that', async (setting, expected) => {
    for (const tries of [6, 1]) {
      const more = ['KbdInteractiveAuthentication no', 'LogLevel INFO', `MaxAuthTries ${tries}`];
      const host = await Sshd.start(['ed25519'], [setting, ...more]);
      let offered: readonly string[] = [];
      await (await ssh.connect(host.target, { ...DEADLINE, onMethods: (methods) => (offered = methods) })).close();
      await host[Symbol.asyncDispose]();
      expect(offered).toEqual(expected);
      expect(host.log).toContain('Accepted publickey');
      // A random fingerprint may spell one of these words.
      expect(host.log.replaceAll(/SHA256:\S+/g, '')).not.toMatch(/fail|invalid|none/i);
    }
  });

  it('is refused for another key also after asking for the methods', async () => {
    await using other = await Sshd.start();
    const target = { ...sshd.target, privateKey: other.target.privateKey };
    const login = ssh.connect(target, { ...DEADLINE, onMethods: () => undefined });
    expect((await failing(login)).code).toBe('ssh_authentication_failed');
  });

  it('fails before dialling if the private key is invalid, and does not show it', async () => {
    const target = { ...sshd.target, privateKey: new Secret('not a key at all') };
    const { code, failure } = await failing(ssh.connect(target, DEADLINE));
    expect(code).toBe('ssh_authentication_failed');
    expect(JSON.stringify(failure) + failure.stack + JSON.stringify(failure.finding)).not.toContain('not a key');
  });

  it('reads the host key without authenticating', async () => {
    const host = await Sshd.start(['rsa'], WORDY);
    const { address, port } = host.target;
    expect(await ssh.readHostKey(address, port, DEADLINE)).toEqual({
      fingerprint: host.target.hostKey,
      keyType: 'ssh-rsa',
      base64: expect.stringMatching(/^AAAAB3NzaC1yc2E/),
    });
    await host[Symbol.asyncDispose]();
    expect(host.log).toContain('SSH2_MSG_KEXINIT');
    expect(host.log).not.toMatch(/userauth|service request/i);
  });

  // Only an idle machine answers this fast.
  it(
    'completes with its first command in a seventh of a second, without waiting for delayed acknowledgements',
    { tags: 'thorough' },
    () =>
      inSomeAttempt(async () => {
        const begun = unhinderedMs();
        await using connection = await ssh.connect(sshd.target, DEADLINE);
        await connection.run(command('true'), SOON);
        expect(unhinderedMs() - begun).toBeLessThan(150);
      }),
  );
});
