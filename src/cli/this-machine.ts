import { hostname, userInfo } from 'node:os';
import type { Me } from '../../client/umpire.ts';
import { quoted } from '../kernel/shell-word.ts';

/** Whether the command runs in Umpire's own image, which has no systemd, sudo or settings file, and none of the user's SSH keys. */
export const isInContainer = (): boolean => Boolean(process.env['UMPIRE_IN_CONTAINER']);

/** The account of the person who runs the command, also through sudo. null in a container whose user has no name. */
export const ownName = (): string | null => {
  // The image's account is nobody's own. docker/umpire.sh passes on the name from outside.
  if (isInContainer()) return process.env['USER'] || null;
  const sudoUser = process.getuid?.() === 0 ? process.env['SUDO_USER'] : undefined;
  try {
    return sudoUser || userInfo().username;
  } catch {
    return null;
  }
};

export const isLoopback = (url: string): boolean => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);

/** A loopback address is of no use on another machine, so the public one comes first. */
export const addressForPeople = (url: string, { publicUrl }: Pick<Me, 'publicUrl'>): string =>
  isLoopback(url) ? (publicUrl ?? url) : url;

/** The line that makes this loopback address work on another machine. It names this one as the present SSH session has reached it. */
export const forwardingLine = (url: string, user: string | null): string => {
  const { hostname: loopback, port: given, protocol } = new URL(url);
  const port = given || (protocol === 'https:' ? '443' : '80');
  // A container's own name leads nowhere.
  const ownHost = isInContainer() ? 'YOUR_SERVER' : hostname();
  const [, , server = ownHost, sshPort = '22'] = process.env['SSH_CONNECTION']?.split(' ') ?? [];
  const flags = `-N -L ${port}:${loopback}:${port}${sshPort === '22' ? '' : ` -p ${sshPort}`}`;
  return `ssh ${flags} ${user === null ? '' : `${quoted(user)}@`}${server}`;
};
