import { hostAddress, userName, usualAddress } from '../../kernel/names.ts';

/** How to reach a host by SSH. */
export interface Login {
  readonly user?: string;
  readonly address: string;
  readonly sshPort: number;
  /** The id of the route by which the service reaches it. */
  readonly via?: string | null;
  /** The jump host that the user's own `ssh` goes through. */
  readonly jump?: JumpLogin;
}

export interface JumpLogin {
  readonly user: string;
  readonly address: string;
  readonly sshPort: number;
  /** The only host key to accept. Without it, the user's `known_hosts` decides. */
  readonly publicKey?: string;
}

/** `[ssh://][user@]host[:port]`, or the URL of a node's web interface. @returns null for anything else */
export const loginIn = (text: string): Login | null => {
  const [, scheme = 'ssh', user, rest = ''] =
    /^(?:(ssh|https?):\/\/)?(?:(\S+)@)?([^\s/]+)(?:\/(?:\d{1,3}|#\S*)?)?$/i.exec(text.trim()) ?? [];
  const [, bracketed, plain = rest, port] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(rest) ?? [];
  const address = usualAddress(bracketed ?? plain);
  // 8006 is the web interface of Proxmox VE.
  const sshPort = port === undefined || scheme.toLowerCase() !== 'ssh' || port === '8006' ? 22 : Number(port);
  const isValid =
    hostAddress(address).ok && (user === undefined || userName(user).ok) && sshPort >= 1 && sshPort <= 65_535;
  return isValid ? { ...(user ? { user } : {}), address, sshPort } : null;
};

export const hostLabel = ({ address, sshPort }: Login): string =>
  sshPort === 22 ? address : `[${address}]:${sshPort}`;
