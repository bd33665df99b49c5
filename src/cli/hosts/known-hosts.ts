import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { usualAddress } from '../../kernel/names.ts';
import { hostLabel, inOwnHome, settingsOf, type SshSettings } from './login.ts';
import { algorithmsOf, asOptions, callSsh, type PinnedHost, type SshFlags } from './own-ssh.ts';

const filesOf = (settings: SshSettings): string[] =>
  `${settings.get('userknownhostsfile') ?? '~/.ssh/known_hosts'} ${settings.get('globalknownhostsfile') ?? ''}`
    .split(' ')
    .map(inOwnHome)
    .filter((file) => existsSync(file));

const linesFor = async (name: string, file: string): Promise<string[]> => {
  const { stdout } = await promisify(execFile)('ssh-keygen', ['-F', name, '-f', file]).catch(() => ({ stdout: '' }));
  return stdout.split(/\r?\n/);
};

/**
 * Whether an authority in these files has certified the host's key. The service is shown no certificates, so ssh fetches and checks it,
 * without authenticating. A host can add lines to the log, but none after the last, which is a refusal only once the check has passed.
 */
const isCertified = async (host: PinnedHost, files: readonly string[], flags: SshFlags): Promise<boolean> => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'umpire-'));
  const log = join(directory.path, 'log');
  const algorithms = algorithmsOf(host.publicKey).map((name) => `${name}-cert-v01@openssh.com`);
  const options = asOptions(
    `UserKnownHostsFile=${files.map((file) => `"${file}"`).join(' ')}`,
    `HostKeyAlgorithms=${algorithms.join()}`,
    'PreferredAuthentications=none',
    'FingerprintHash=sha256',
    'LogLevel=DEBUG1',
  );
  await callSsh(host, { flags, mayAsk: false, args: () => ['-E', log, ...options], script: ':' });
  const text = await readFile(log, 'utf8').catch(() => '');
  const shown = [...text.matchAll(/Server host (?:certificate|key): \S+ (SHA256:[\w+/]+)/g)];
  const isChecked = /^\S+: Permission denied \(/.test(text.trim().split('\n').at(-1) ?? '');
  return isChecked && shown.length > 0 && shown.every(([, fingerprint]) => fingerprint === host.fingerprint);
};

/** What the user's `known_hosts` files say about the key that a host presents. */
export const inKnownHosts = async (host: PinnedHost, flags: SshFlags = {}): Promise<'same' | 'differs' | 'unknown'> => {
  const settings = settingsOf(host);
  const files = filesOf(settings);
  // A node may use the alias of the one that was named, but not its host key.
  const isBorrowed = host.alias !== undefined && usualAddress(settings.get('hostname') ?? '') !== host.address;
  const ownName = isBorrowed ? undefined : settings.get('hostkeyalias');
  const lines = (await Promise.all(files.map((file) => linesFor(ownName ?? hostLabel(host), file)))).flat();
  const [type = ''] = host.publicKey.split(' ');
  const known = lines.filter((line) => !line.startsWith('@') && line.includes(` ${type} `));
  const has = (some: string[]): boolean => some.some((line) => `${line} `.includes(` ${host.publicKey} `));
  if (has(lines.filter((line) => line.startsWith('@revoked')))) return 'differs';
  if (has(known)) return 'same';
  const hasAuthority = lines.some((line) => line.startsWith('@cert-authority'));
  if (hasAuthority && (await isCertified(host, files, flags))) return 'same';
  // Behind a route, the address may be in the file for another customer's host.
  return known.length > 0 && (ownName !== undefined || !host.via) ? 'differs' : 'unknown';
};
