import { DISABLE_CLONE } from '../guarded-commands.ts';
import { confirmHostKey, openWindow, SIGN_SCRIPTS } from './actions.ts';
import type { Declarations, Detail } from './declaration.ts';

/** What the host, sudo or the SSH library said. */
interface Said {
  readonly reason?: string;
}

/** How many connections the host had answered in the minute before. */
interface Burst {
  readonly connections?: number;
}

const afterBurst = ({ connections }: Burst): string =>
  connections === undefined
    ? ''
    : ` The host had just answered ${connections} connections, and waiting did not help. A rate limit or a ban (ufw limit, fail2ban) may have locked Umpire out: exempt its address.`;

const sudoAdvice = (said: string): string => {
  if (said.includes('must have a tty'))
    return 'sudo wants a terminal (requiretty). Add "Defaults:USER !requiretty" to sudoers, or log in as root.';
  if (said.startsWith('env:')) return 'sudo is not installed. Install it, or log in as root.';
  if (/^$|password|terminal is required/.test(said))
    return 'sudo asks for a password. Give this user NOPASSWD, or log in as root.';
  return 'sudo ran nothing. Give this user NOPASSWD for all commands, or log in as root.';
};

const quote = (said: string): string => (said === '' ? '' : ` The host said: ${said}`);

/** What the gate has said, or what the records show about a cluster and `others` like it. */
interface NoWindow extends Said {
  readonly cause?: string;
  /** If the clusters have several customers, `customerIds` lists them. */
  readonly customerId?: string;
  readonly customerIds?: readonly string[];
  /** How long the window has to last. */
  readonly minutes?: number;
  readonly detail?: { readonly others: number };
}

const needsWindow = (subject: string, { reason = 'no window is open', detail }: NoWindow = {}): string =>
  `${subject} ${detail?.others ? `and ${detail.others} more are` : 'is'} restricted, and this needs an access window, but ${reason}.`;

export const GATE_FAILURES: readonly string[] = ['window_needed', 'signature_needed', 'gate_refused', 'gate_missing'];

/** The node has answered, but the gate of a restricted one has run nothing. */
export const isGateFailure = (code: string): boolean => GATE_FAILURES.includes(code);

const NEGOTIATED: Readonly<Record<string, string>> = {
  KexAlgorithms: 'key exchange',
  HostKeyAlgorithms: 'type of host key',
  Ciphers: 'cipher',
  MACs: 'MAC',
};

const FAILED_CALLS = {
  'unknown-key': 'A host at its site connects with an unknown SSH host key.',
  stalls: 'Connections from its site stall at their first large packet.',
};

export const SSH = {
  host_key_unconfirmed: {
    // Each way of reaching a host has its own way to confirm the key, and says so itself.
    message: (_subject: string, { detail }: Detail & { fingerprint?: string; port?: number; hostKeyId?: string }) =>
      detail,
    refusal: ({ address }: { address: string }) => `The SSH host key of ${address} is not confirmed.`,
    remedy:
      'Read the fingerprint on the host itself (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`), and give it to `umpire keys confirm --from -`. For a host that is not registered yet, give it to `--host-keys`.',
    action: confirmHostKey,
  },
  host_key_mismatch: {
    message: () =>
      'The host shows a different key than the confirmed one, so no login was attempted. If the host was reinstalled, confirm its new key. Otherwise somebody may be intercepting the connection.',
    remedy:
      'The host shows another key than the confirmed one. No login was tried. If the host was reinstalled, read the new fingerprint on the host itself (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`), and confirm it with `umpire keys confirm`. A reinstalled node then needs `umpire reconcile`. Otherwise find out who is intercepting the connection.',
    action: confirmHostKey,
  },
  ssh_authentication_failed: {
    message: () =>
      'The host refused the login. If the user name is right, add the public key to the user’s authorized_keys, and check that sshd allows this user to log in. On Proxmox VE, first check that pve-cluster runs: without it, /etc/pve is empty and none of root’s keys work. To start it, run "systemctl start pve-cluster" on the console.',
    remedy:
      "Add Umpire's public key to that user's `authorized_keys`, and check that sshd allows the login (`AllowUsers`, `AllowGroups`, `DenyUsers`, `DenyGroups`). Logins through a tunnel come from 127.0.0.1. On Proxmox VE, root's keys also fail while `pve-cluster` is stopped: run `systemctl start pve-cluster` on the console.",
  },
  ssh_connect_timeout: {
    message: (_subject: string, burst: Burst = {}) =>
      `The host did not complete the SSH connection in time. Check the address, the port and firewalls.${afterBurst(burst)}`,
    remedy:
      'Check that the host is on, that its address and port are right, and that no firewall drops the connection.',
  },
  ssh_connection_refused: {
    message: (_subject: string, burst: Burst = {}) =>
      `Connection refused. Check that sshd is running and that the port is correct.${afterBurst(burst)}`,
    remedy:
      "Check that sshd runs there on that port, and that no firewall rejects Umpire's address, as fail2ban does after failed logins.",
  },
  ssh_unreachable: {
    message: (subject: string, { port, reason }: { port?: number; reason?: 'no-answer' | 'first-contact' } = {}) => {
      if (port === undefined)
        return 'The address cannot be resolved or reached. Check the host name, routes and firewalls.';
      const noAnswer = `No SSH server answers at ${subject}, port ${port}.`;
      return reason === 'first-contact' ? `${noAnswer} Check the address, the port and firewalls.` : noAnswer;
    },
    remedy: "Check that the host is running, and that Umpire's server can resolve its name and has a route to it.",
  },
  tunnel_absent: {
    message: (_subject: string, { calls }: { calls?: keyof typeof FAILED_CALLS } = {}) =>
      `The node’s tunnel is not connected. ${calls ? FAILED_CALLS[calls] : 'That does not tell whether the node is running.'}`,
    remedy:
      'The node is off, its site has no way out, or its tunnel was stopped. On the node, see `journalctl -u umpire-tunnel`.',
    see: ['how-to/routers.md#connect-through-a-tunnel'],
  },
  tunnel_contested: {
    message: () => 'Two hosts with this node’s SSH host key keep replacing each other’s tunnel, so neither is used.',
    remedy: `Two hosts connect with the same key, so one is a clone, which can also take the node’s vote. Switch it off for good, or disable its corosync, its device and its tunnel, on the clone only: \`${DISABLE_CLONE}\`. Then give it SSH host keys of its own. The tunnel is used again within two minutes.`,
  },
  tunnel_server_unreachable: {
    message: () => 'The node is reached through a tunnel, but the tunnel server is off or does not answer.',
    remedy:
      'Check `UMPIRE_TUNNEL_ADDRESS`, and the log for why the tunnel listener does not start. With several processes, check that each can reach `UMPIRE_TUNNEL_SERVER` on `UMPIRE_TUNNEL_PRIVATE_PORT`, 8751 by default.',
    see: ['how-to/routers.md#connect-through-a-tunnel'],
  },
  ssh_protocol_error: {
    message: (subject: string, { setting, supported = [] }: { setting?: string; supported?: readonly string[] } = {}) =>
      setting === undefined
        ? 'The SSH handshake failed: there is no common algorithm, or the program on this port is not SSH.'
        : `The SSH handshake with ${subject} failed: there is no common algorithm for the ${NEGOTIATED[setting] ?? setting}. Add one that Umpire speaks to ${setting} in sshd_config: ${supported.join(', ')}.`,
    remedy:
      'Check that sshd answers on that port, and let it allow one of the algorithms that the message lists. Host keys must be Ed25519, ECDSA or RSA with SHA-2.',
  },
  ssh_connection_lost: {
    message: () => 'The connection was lost. It is unknown whether the command finished.',
    remedy:
      'The connection broke during a command. The job tries once more, then undoes itself. If it persists, log in yourself, and see the log of sshd. `/etc/hosts.deny` and an expired account end every connection at once.',
  },
  ssh_command_refused: {
    message: (_subject: string, { reason = '', exitCode }: Said & { exitCode?: number } = {}) =>
      exitCode === undefined
        ? 'The login succeeded, but the host refused to run the command. Check ForceCommand and MaxSessions in sshd_config.'
        : `The login succeeded, but something else ran instead of the command, and ended with ${exitCode}. Check the user's shell and its start-up files, command= in authorized_keys, and ForceCommand in sshd_config.${quote(reason)}`,
    remedy:
      "The login worked, but the command was not started. Check `ForceCommand` and `MaxSessions`, `command=` in `authorized_keys`, and the user's shell with its start-up files.",
  },
  ssh_password_expired: {
    message: (_subject: string, { user = 'root' }: { user?: string } = {}) =>
      `The password of ${user} has expired, so sshd runs no command, although it accepts the key. Set a new one there with passwd. To end the expiry instead, run "chage -d $(date +%F) -M -1 ${user}".`,
    remedy:
      'An expired password also stops logins with a key. Set a new one on the host with `passwd`, or end the expiry with `chage`.',
  },
  ssh_command_timeout: {
    message: () => 'The command timed out and was stopped. It is unknown how far it got.',
    remedy:
      'The command did not finish in time, and was stopped on the host too. Check whether the host is overloaded. For a job, `umpire log` shows which command it was.',
  },
  ssh_output_too_large: {
    message: () => 'The command printed too much and was stopped. It is unknown how far it got.',
    remedy:
      "The host printed more than 1 MiB (5 MiB for lists of qnetd's clients). Log in and see what the command prints.",
  },
  ssh_aborted: {
    message: () => 'Umpire stopped the command. It is unknown how far it got.',
    remedy:
      'Umpire stopped the command itself, because it was shutting down or had lost its lease. The job continues by itself.',
  },
  sudo_refused: {
    message: (_subject: string, { reason = '' }: Said = {}) => `${sudoAdvice(reason)}${quote(reason)}`,
    remedy:
      'Give the user `NOPASSWD: ALL`. Umpire has no terminal, so sudo can neither ask for a password nor have `requiretty`. The message quotes what the host said.',
  },
  window_needed: {
    message: needsWindow,
    script: (host: string, reason: string) => needsWindow(host, { reason }),
    action: openWindow,
    remedy: 'The node is restricted. Open an access window with `umpire window`, and try again.',
  },
  signature_needed: {
    action: () => SIGN_SCRIPTS,
    message: (subject: string, { reason = '' }: Said & { readonly cause?: string } = {}) =>
      `${subject} is restricted, and this version’s allow-list is not signed.${quote(reason)}`,
    remedy:
      'Sign the allow-list with `umpire restrict --sign`, with a key that the nodes know. If that is done, check `/etc/umpire-gate/signers` on the node.',
  },
  gate_refused: {
    message: (subject: string, { reason = '' }: Said = {}) => `The gate of ${subject} ran nothing.${quote(reason)}`,
    remedy: 'See why on the node, with `journalctl -t umpire-gate`.',
  },
  gate_missing: {
    message: (subject: string) =>
      `Umpire’s key is restricted on ${subject}, but the gate is not installed there. On Proxmox VE, that happens to a node that has joined a restricted cluster.`,
    remedy:
      'Open an access window with `umpire window`. Then run `umpire restrict --lift`, `umpire reconcile` and `umpire restrict` for the cluster.',
  },
  credential_missing: {
    message: (subject: string) => `The SSH credential of ${subject} no longer exists. Assign another one to the host.`,
    remedy: "The host's SSH credential no longer exists. Give the host another one.",
    see: ['how-to/nodes.md#a-host-key-has-changed'],
  },
  jump_host_failed: {
    message: (subject: string, { jumpHost, said }: { jumpHost: string; reason: string; said: string }) =>
      `Umpire cannot get through the jump host "${jumpHost}" to ${subject}. On the jump host: ${said}`,
    remedy:
      'Repair the jump host, or correct its record. The hosts behind it may be fine, and their votes do not depend on it.',
    see: ['how-to/routers.md#use-a-jump-host'],
  },
  ssh_forwarding_refused: {
    message: (_subject: string, { address, port }: { address: string; port: number }) =>
      `sshd does not forward connections to ${address}, port ${port}. Check AllowTcpForwarding and PermitOpen in sshd_config, and the options of Umpire’s key in authorized_keys.`,
    remedy: "Allow local TCP forwarding to that address and port for Umpire's user on the jump host.",
    see: ['how-to/routers.md#use-a-jump-host'],
  },
  route_missing: {
    message: (subject: string) => `The jump host or tunnel that leads to ${subject} no longer exists.`,
    remedy: 'Give the host another route. Umpire never connects directly instead.',
  },
  address_not_allowed: {
    message: (subject: string) =>
      `Umpire does not connect to ${subject}: the address is private or the provider’s own, and a customer or one of its nodes has named it. Invite the node, or ask the provider to register it.`,
    remedy:
      'Nothing was sent to the address. With a token of the provider, register the host, or give its record an address or a fingerprint. Or let it connect through a tunnel with `umpire invite`, or add its range to `UMPIRE_CUSTOMER_ALLOW`.',
    see: ['explanation/security.md#where-customers-can-make-umpire-connect'],
  },
  ssh_turned_away: {
    message: () =>
      'sshd turned the connection away, because logins from this address have failed or too many are under way. Wait half a minute, then try again.',
    remedy:
      "sshd drops connections from Umpire's address: too many logins are under way (`MaxStartups`), or, from OpenSSH 9.8 on, several have failed (`PerSourcePenalties`). Correct the credential, wait half a minute, then try again.",
  },
} satisfies Declarations;
