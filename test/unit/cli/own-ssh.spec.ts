/** @module-tag sshd */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { inKnownHosts } from '../../../src/cli/hosts/known-hosts.ts';
import { callSsh, pinnedTo, type PinnedHost, type SshOutput } from '../../../src/cli/hosts/own-ssh.ts';
import { configuredLoginIn } from '../../../src/cli/hosts/login.ts';
import { Ssh2Connector } from '../../../src/platform/ssh/ssh2-connector.ts';
import { directoryForAllTests } from '../../runner/set-up.ts';
import { standingClock } from '../platform/ssh/recording.ts';
import { Sshd } from '../platform/ssh/sshd.ts';

const CONFIG = `Host acme_1
  HostName 192.0.2.11
  Port 2222
  User admin
  HostKeyAlias acme-one
Host *
  RequestTTY force
  RemoteCommand tmux attach
  SessionType none
  HostKeyAlgorithms rsa-sha2-512
`;

const home = directoryForAllTests();
const identity = join(home, "Bob's key");
let sshd: Sshd;
let host: PinnedHost;

beforeAll(async () => {
  vi.stubEnv('HOME', home);
  mkdirSync(join(home, '.ssh'));
  writeFileSync(join(home, '.ssh/config'), CONFIG);
  sshd = await Sshd.start(['ed25519', 'rsa']);
  const { address, port, user, privateKey } = sshd.target;
  writeFileSync(identity, privateKey.reveal(), { mode: 0o600 });
  const key = await new Ssh2Connector(standingClock).readHostKey(address, port, { deadlineMs: 30_000 });
  host = { user, address, sshPort: port, fingerprint: key.fingerprint, publicKey: `${key.keyType} ${key.base64}` };
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await sshd[Symbol.asyncDispose]();
});

const greet = (target: PinnedHost): Promise<SshOutput> =>
  callSsh(target, {
    flags: { identity },
    mayAsk: false,
    args: (knownHosts) => pinnedTo(knownHosts, target.address, target.publicKey),
    script: 'echo hello',
  });

describe("the user's own ssh", () => {
  it('runs its script, whatever is configured for interactive sessions', async () => {
    expect(await greet(host)).toMatchObject({ exitCode: 0, stdout: 'hello\n' });
  });

  it('goes through a jump host, but only one that has the pinned key', async () => {
    const logins = (): number => sshd.log.split('Accepted publickey').length;
    const before = logins();
    expect(await greet({ ...host, jump: host })).toMatchObject({ exitCode: 0, stdout: 'hello\n' });
    await expect.poll(logins).toBe(before + 2);
    const publicKey = `${host.publicKey.slice(0, -8)}AAAAAAAA`;
    expect(await greet({ ...host, jump: { ...host, publicKey } })).toMatchObject({
      exitCode: 255,
      stderr: expect.stringContaining('Host key verification failed'),
    });
  });
});

describe("the user's ssh configuration", () => {
  it.each([
    ['acme_1', { alias: 'acme_1', user: 'admin', address: '192.0.2.11', sshPort: 2222 }],
    ['root@acme_1:22', { alias: 'acme_1', user: 'root', address: '192.0.2.11', sshPort: 22 }],
    ['192.0.2.12', { address: '192.0.2.12', sshPort: 22 }],
    ['root@[2001:db8::1]:2200', { user: 'root', address: '2001:db8::1', sshPort: 2200 }],
    ['-oProxyCommand=id', null],
  ])('fills in what %s leaves out', (text, login) => {
    expect(configuredLoginIn(text)).toEqual(login);
  });

  it('names the entry in known_hosts for its own host, but not for the other nodes', async () => {
    writeFileSync(join(home, '.ssh/known_hosts'), `acme-one ${host.publicKey}\n`);
    const named = { ...host, alias: 'acme_1', address: '192.0.2.11' };
    const publicKey = `${host.publicKey.slice(0, -8)}AAAAAAAA`;
    expect(await inKnownHosts(named)).toBe('same');
    expect(await inKnownHosts({ ...named, publicKey })).toBe('differs');
    expect(await inKnownHosts({ ...named, address: '192.0.2.12', publicKey })).toBe('unknown');
  });
});
