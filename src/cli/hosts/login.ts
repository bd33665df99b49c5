import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { hostAddress, userName, usualAddress } from '../../kernel/names.ts';

/** How to reach a host by SSH. */
export interface HostLogin {
  readonly user?: string;
  readonly address: string;
  readonly sshPort: number;
  /** The `Host` in the user's `~/.ssh/config` whose settings their own `ssh` uses, if that is not the address. */
  readonly alias?: string;
  /** The id of the route by which the service reaches it. */
  readonly via?: string | null;
  /** The jump host that the user's own `ssh` goes through. */
  readonly jump?: JumpLogin;
}

export interface JumpLogin extends Pick<HostLogin, 'address' | 'sshPort' | 'alias'> {
  readonly user: string;
  /** The only host key to accept. Without it, the user's `known_hosts` decides. */
  readonly publicKey?: string;
}

/** What a text says of a login. */
interface Parts {
  readonly user: string | undefined;
  readonly address: string;
  readonly sshPort: number | undefined;
}

export const partsIn = (text: string): Parts => {
  const [, scheme = 'ssh', user, rest = ''] =
    /^(?:(ssh|https?):\/\/)?(?:(\S+)@)?([^\s/]+)(?:\/(?:\d{1,3}|#\S*)?)?$/i.exec(text.trim()) ?? [];
  const [, bracketed, plain = rest, port] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(rest) ?? [];
  // 8006 is the web interface of Proxmox VE.
  const sshPort = port === undefined || scheme.toLowerCase() !== 'ssh' || port === '8006' ? undefined : Number(port);
  return { user, address: bracketed ?? plain, sshPort };
};

const validLogin = ({ user, address: given, sshPort = 22 }: Parts): HostLogin | null => {
  const address = usualAddress(given);
  const isValid =
    hostAddress(address).ok && (user === undefined || userName(user).ok) && sshPort >= 1 && sshPort <= 65_535;
  return isValid ? { ...(user ? { user } : {}), address, sshPort } : null;
};

/** `[ssh://][user@]host[:port]`, or the URL of a node's web interface. @returns null for anything else */
export const loginIn = (text: string): HostLogin | null => validLogin(partsIn(text));

export const hostLabel = ({ address, sshPort }: HostLogin): string =>
  sshPort === 22 ? address : `[${address}]:${sshPort}`;

/** Tells hosts apart: the same address is another host behind another route. */
export const placeOf = (login: HostLogin): string => `${login.via ?? ''} ${hostLabel(login)}`;

/** As the API takes them. */
export const placesOf = (logins: readonly HostLogin[]): Pick<HostLogin, 'address' | 'sshPort' | 'via'>[] =>
  logins.map(({ address, sshPort, via }) => ({ address, sshPort, via }));

/** The fields with which the API registers a host. */
export const hostFields = (
  { address, sshPort, via, fingerprint }: HostLogin & { readonly fingerprint: string },
  credential: { readonly id: string },
) => ({ address, sshPort, via, hostKeyFingerprint: fingerprint, credentialId: credential.id });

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
const settingsFor = (name: string, user?: string): SshSettings => {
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
