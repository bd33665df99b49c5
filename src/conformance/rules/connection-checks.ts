import type { Finding } from '../../kernel/finding.ts';
import { failed, met, metIf, unknown, commands, type Check } from './check.ts';

/** The result of a new connection from a node to its qnetd. */
export interface NewConnection {
  readonly port: number;
  /** null if qnetd has answered. */
  readonly obstacle: Finding | null;
}

const AT_STAKE = 'The vote lasts only as long as its present connection, so restart neither the node nor qnetd.';

export const CAN_RECONNECT: Check<NewConnection> = {
  code: 'can_reconnect',
  // A firewall may let the open connection go on, and drop the next one (invariant 52).
  check: ({ port, obstacle }) =>
    obstacle ? failed(`${obstacle.message} ${AT_STAKE}`, { port, cause: obstacle.code }) : met({ port }),
};

const FILE = '/etc/ssh/sshd_config.d/00-umpire-tunnel.conf';
const CONFIG = '/etc/ssh/sshd_config';

/** `none` is only reported if it has let Umpire in, which takes an empty password. */
const WITH_PASSWORD = new Set(['password', 'keyboard-interactive', 'none']);

/** The tunnel's logins come from one of the node's own addresses. A configuration from Debian 10 or older includes no files. */
const keysOnly = (node: string): string =>
  commands(
    node,
    'This allows only keys from the node itself, where the tunnel ends. Other logins stay as they are.',
    `own=$(ip -o address | awk '{ sub("/.*", "", $4); print $4 }' | paste -sd ,)`,
    `mkdir -p /etc/ssh/sshd_config.d`,
    String.raw`printf '%s\n' "Match Address $own" 'PasswordAuthentication no' 'KbdInteractiveAuthentication no' >${FILE}`,
    `grep -q '^Include /etc/ssh/sshd_config.d/[*0]' ${CONFIG} || sed -i --follow-symlinks '1i Include ${FILE}' ${CONFIG}`,
    `if sshd -t; then systemctl reload ssh; else rm ${FILE}; fi`,
  );

/** `methods` are those that sshd has offered to a login through the tunnel. */
export const TUNNEL_KEYS_ONLY: Check<{ readonly node: string; readonly methods: readonly string[] | null }> = {
  code: 'tunnel_keys_only',
  // The tunnel leads past the site's firewall, and the gate limits only Umpire's key.
  check: ({ node, methods }) =>
    methods === null
      ? unknown({ why: 'sshd did not list its authentication methods' })
      : metIf(!methods.some((method) => WITH_PASSWORD.has(method)), keysOnly(node), { methods }),
};
