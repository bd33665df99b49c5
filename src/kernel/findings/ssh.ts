import { confirmHostKey } from './actions.ts';
import { type Declarations } from './declaration.ts';

export const SSH = {
  host_key_unconfirmed: {
    remedy:
      'Read the fingerprint on the host itself (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`), and give it to `umpire keys confirm --from -`. For a host that is not registered yet, give it to `--host-keys`.',
    action: confirmHostKey,
  },
  host_key_mismatch: {
    remedy:
      'The host shows another key than the confirmed one. No login was tried. If the host was reinstalled, read the new fingerprint on the host itself (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`), and confirm it with `umpire keys confirm`. A reinstalled node then needs `umpire reconcile`. Otherwise find out who is intercepting the connection.',
    action: confirmHostKey,
  },
  ssh_authentication_failed: {
    remedy:
      "The public key is not in that user's `authorized_keys`, or sshd does not allow the login. On Proxmox VE, root's keys also fail while `pve-cluster` is stopped: run `systemctl start pve-cluster` on the console.",
  },
  ssh_connect_timeout: { remedy: 'The host is off, its address or port is wrong, or a firewall drops the connection.' },
  ssh_connection_refused: { remedy: 'sshd is not running there, or uses another port.' },
  ssh_unreachable: { remedy: 'The name does not resolve, or there is no route.' },
  ssh_protocol_error: {
    remedy: 'Whatever answers is not sshd, or is too old. Host keys must be Ed25519, ECDSA or RSA with SHA-2.',
  },
  ssh_connection_lost: {
    remedy:
      'The connection broke during a command. The job tries once more, then undoes itself. If it persists, log in yourself, and see the log of sshd.',
  },
  ssh_command_refused: {
    remedy: 'The login worked, but sshd did not start the command. Check `ForceCommand` and `MaxSessions`.',
  },
  ssh_command_timeout: {
    remedy: 'The command did not finish in time, and was stopped on the host too. See the transcript.',
  },
  ssh_output_too_large: {
    remedy:
      "The host printed more than 1 MiB (5 MiB for lists of qnetd's clients). Log in and see what the command prints.",
  },
  ssh_aborted: {
    remedy:
      'The service stopped the command itself, because it was shutting down or had lost its lease. The job continues by itself.',
  },
  sudo_refused: { remedy: 'Give the user `NOPASSWD: ALL`. Without a terminal, sudo cannot ask for a password.' },
  credential_missing: {
    remedy: "The host's SSH credential no longer exists. Give the host another one.",
    see: ['records.md#correct'],
  },
  ssh_turned_away: {
    remedy:
      "sshd drops connections from the service's address: too many logins are under way (`MaxStartups`), or, from OpenSSH 9.8 on, several have failed (`PerSourcePenalties`). Correct the credential, wait half a minute, then try again.",
  },
} satisfies Declarations;
