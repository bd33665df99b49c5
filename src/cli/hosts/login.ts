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

export const validLogin = ({ user, address: given, sshPort = 22 }: Parts): HostLogin | null => {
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
