import { error, type Finding, type Params } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';

/** Every way in which work over SSH can fail, and what to do about it. */
const MESSAGES = {
  host_key_mismatch:
    'The host shows a different key than the confirmed one, so no login was attempted. If the host was reinstalled, confirm its new key. Otherwise somebody may be intercepting the connection.',
  ssh_authentication_failed:
    'The host refused the login. Add the public key to the user’s authorized_keys, and check that sshd allows this user to log in. On Proxmox VE, first check that pve-cluster runs: without it, /etc/pve is empty and none of root’s keys work. To start it, run "systemctl start pve-cluster" on the console.',
  ssh_connect_timeout:
    'The host did not complete the SSH connection in time. Check the address, the port and firewalls.',
  ssh_connection_refused: 'Connection refused. Check that sshd is running and that the port is correct.',
  ssh_turned_away:
    'sshd turned the connection away, because logins from this address have failed or too many are under way. Wait half a minute, then try again.',
  ssh_unreachable: 'The address cannot be resolved or reached. Check the host name, routes and firewalls.',
  ssh_protocol_error: 'The SSH handshake failed: there is no common algorithm, or the service on this port is not SSH.',
  ssh_connection_lost: 'The connection was lost. It is unknown whether the command finished.',
  ssh_command_refused:
    'The login succeeded, but the host refused to run the command. Check ForceCommand and MaxSessions in sshd_config.',
  ssh_command_timeout: 'The command timed out and was stopped. It is unknown how far it got.',
  ssh_output_too_large: 'The command printed too much and was stopped. It is unknown how far it got.',
  ssh_aborted: 'Umpire stopped the command. It is unknown how far it got.',
  sudo_refused: 'sudo asks for a password. Give this user NOPASSWD, or log in as root.',
} as const;

export type SshFailureCode = keyof typeof MESSAGES;

/** Work over SSH that failed. The finding says how and on which host, and never contains a secret. */
export class SshFailure extends Error {
  override readonly name = 'SshFailure';
  readonly code: SshFailureCode;
  readonly finding: Finding;

  constructor(code: SshFailureCode, host: HostAddress, params: Params = {}) {
    super(`${host}: ${code}`);
    this.code = code;
    this.finding = error(code, host, MESSAGES[code], params);
  }
}
