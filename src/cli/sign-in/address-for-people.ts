import { hostname } from 'node:os';
import type { Me } from '../../../client/umpire.ts';
import { quoted } from '../../kernel/shell-word.ts';
import { isInContainer } from '../in-container.ts';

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
