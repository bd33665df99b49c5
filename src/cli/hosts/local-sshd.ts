import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { isInContainer } from '../this-machine.ts';
import { fingerprintsIn } from './fingerprints.ts';
import type { PinnedHost } from './own-ssh.ts';

/* The SSH server of the machine on which the command runs. */

export const LOOPBACK = '127.0.0.1';
const SSHD = '/usr/sbin/sshd';
const HOST_KEYS = '/etc/ssh';
/** `sshd -T` fails without it. It is missing while ssh.service is stopped, and under ssh.socket until the first login. */
const SSHD_DIRECTORY = '/run/sshd';

const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

const unfit = (message: string): Stop => new Stop(EXIT.no, 'ssh_unreachable', message);

/** @throws Stop unless it lets root log in from this machine with a key */
export const localSshd = (): { sshPort: number; fingerprints: string[] } => {
  if (isInContainer())
    throw wrongUsage(
      'A container cannot be an arbiter. To use its server, run "umpire add arbiter root@NAME_OF_THE_SERVER".',
    );
  if (userInfo().uid !== 0) throw wrongUsage('This needs root.');
  if (!existsSync(SSHD))
    throw unfit('Umpire manages an arbiter by SSH, also on its own server. Install openssh-server.');
  mkdirSync(SSHD_DIRECTORY, { recursive: true, mode: 0o755 });
  const asRoot = ['-T', '-C', 'user=root,host=localhost,addr=127.0.0.1'];
  const { status, stdout, stderr, error } = spawnSync(SSHD, asRoot, { encoding: 'utf8' });
  if (status !== 0)
    throw unfit(`sshd does not show its settings. Make sure that it runs. It says: ${error?.message ?? stderr.trim()}`);
  // From 10.4 on, OpenSSH prints the names in mixed case.
  const valuesOf = (name: string): string[] =>
    stdout.split('\n').flatMap((line) => (line.toLowerCase().startsWith(`${name} `) ? line.split(' ').slice(1) : []));
  if (['no', 'forced-commands-only'].includes(valuesOf('permitrootlogin')[0] ?? ''))
    throw unfit(
      'sshd does not let root log in. Add "Match Address 127.0.0.1" and "PermitRootLogin prohibit-password" as two lines at the end of /etc/ssh/sshd_config, and reload it.',
    );
  return {
    sshPort: Number(valuesOf('port')[0]),
    fingerprints: valuesOf('hostkey').flatMap((path) => fingerprintsIn(textOf(`${path}.pub`))),
  };
};

/** A loopback port may also be forwarded to another host, so the host key decides. */
const isThisMachine = ({ address, via, fingerprint }: PinnedHost): boolean =>
  address === LOOPBACK &&
  !via &&
  existsSync(SSHD) &&
  readdirSync(HOST_KEYS)
    .filter((name) => name.endsWith('_key.pub'))
    .some((name) => fingerprintsIn(textOf(join(HOST_KEYS, name))).includes(fingerprint));

/**
 * Whether the command can let a key in to this host without SSH.
 * @throws Stop if the host is this machine, but its sshd would refuse root
 */
export const canAuthoriseLocally = (host: PinnedHost): boolean =>
  userInfo().uid === 0 && host.user === 'root' && isThisMachine(host) && localSshd().sshPort === host.sshPort;

export const localLineOf = (publicKey: string): string => `restrict,from="127.0.0.1" ${publicKey.trim()}`;

/** Lets a key log in as this user, but only from this machine. */
export const authoriseLocally = (publicKey: string): void => {
  const directory = join(userInfo().homedir, '.ssh');
  const file = join(directory, 'authorized_keys');
  const line = localLineOf(publicKey);
  const before = textOf(file);
  if (before.split('\n').includes(line)) return;
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  appendFileSync(file, `${before === '' || before.endsWith('\n') ? '' : '\n'}${line}\n`, { mode: 0o600 });
};
