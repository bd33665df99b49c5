import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { usualAddress } from '../../kernel/names.ts';
import { partsIn, validLogin, type HostLogin } from './login.ts';

/** The settings that `ssh -G` prints, by their names in lower case. */
export type SshSettings = ReadonlyMap<string, string>;

const account = (): { username: string; homedir: string } => {
  try {
    return userInfo();
  } catch {
    // In a container, the user may have no entry in /etc/passwd.
    return { username: '', homedir: homedir() };
  }
};

/** `ssh` takes the home directory from /etc/passwd, while this command follows `HOME`. */
export const inOwnHome = (path: string): string => {
  const home = [`${account().homedir}/`, '~/'].find((prefix) => path.startsWith(prefix));
  return home === undefined ? path : join(homedir(), path.slice(home.length));
};

export const configArguments = (): string[] => {
  const file = inOwnHome('~/.ssh/config');
  return homedir() !== account().homedir && existsSync(file) ? ['-F', file] : [];
};

/** What the user's configuration says about a host; nothing if there is no `ssh`, or it rejects the configuration. */
export const settingsFor = (name: string, user?: string): SshSettings => {
  const args = [...configArguments(), '-G', ...(user ? ['-l', user] : []), '--', name];
  const { status, stdout } = spawnSync('ssh', args, { encoding: 'utf8', timeout: 10_000 });
  const lines = status === 0 ? [...stdout.matchAll(/^(\w+) (.*?)\r?$/gm)] : [];
  return new Map(lines.map(([, key = '', value = '']) => [key, value]));
};

export const settingsOf = ({ alias, address, user }: HostLogin): SshSettings => settingsFor(alias ?? address, user);

/** Like `loginIn`, but with the address, the port and the user that `ssh` would use where the text names an alias or leaves them out. */
export const configuredLoginIn = (text: string): HostLogin | null => {
  const { user, address: name, sshPort } = partsIn(text);
  const settings = /^\w[\w.:+-]*$/.test(name) ? settingsFor(name, user) : new Map<string, string>();
  const address = usualAddress(settings.get('hostname') ?? name);
  // Without a setting, ssh names the local user.
  const configuredUser = settings.get('user') === account().username ? undefined : settings.get('user');
  const login = validLogin({
    user: user ?? configuredUser,
    address,
    sshPort: sshPort ?? Number(settings.get('port') ?? 22),
  });
  return login && address !== usualAddress(name) ? { ...login, alias: name } : login;
};

/** The line of the user's configuration that takes `ssh` to this host by way of another one; null if it connects directly. */
export const proxyOf = (login: HostLogin): string | null => {
  const settings = settingsOf(login);
  const jump = settings.get('proxyjump');
  const command = settings.get('proxycommand');
  return jump ? `ProxyJump ${jump}` : command ? `ProxyCommand ${command}` : null;
};
