import type { Duplex } from 'node:stream';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import type { HostAddress, HostKeyFingerprint, UserName } from '../../kernel/names.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Secret } from '../crypto/secret.ts';
import type { Command } from './command.ts';
import type { GatePermits } from './gate-request.ts';
import type { OfferedHostKey } from './host-key.ts';
import type { SshPlace } from './route.ts';
import type { Payload, Script } from './script.ts';
import type { CommandObserver } from './transcript.ts';

/** Where to log in, as whom, and the confirmed host key, which is mandatory. */
export interface SshTarget extends SshPlace {
  readonly user: UserName;
  /** In OpenSSH's or a PEM form, without a passphrase. */
  readonly privateKey: Secret;
  readonly hostKey: HostKeyFingerprint;
}

export interface DialOptions {
  /** For everything until the login is done: name, TCP, key exchange, authentication. */
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

export interface ScanOptions extends DialOptions, Pick<SshTarget, 'route'> {}

export interface ConnectOptions extends DialOptions {
  readonly onCommand?: CommandObserver | undefined;
  /** Masked in the records for `onCommand`, in addition to the private key and the secrets in each command's input. */
  readonly secrets?: readonly Secret[] | undefined;
  /**
   * Keeps a channel open for the next command, which saves it a round trip. Not for a login that is mostly idle: sshd's
   * `UnusedConnectionTimeout` would never end it.
   */
  readonly opensAhead?: boolean | undefined;
  /** sshd applies a change of authorized_keys only to new logins, so the spare ones with this key are closed instead of used again. */
  readonly isNewLogin?: boolean | undefined;
  /** Gets the authentication methods that sshd offers. Needs `isNewLogin`. */
  readonly onMethods?: ((methods: readonly string[]) => void) | undefined;
}

export interface ScriptOptions {
  readonly timeoutMs: number;
  /** For both streams together; 1 MiB by default. */
  readonly maxOutputBytes?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly payload?: Payload | undefined;
  /** Needed if the host is restricted. */
  readonly permits?: GatePermits | undefined;
}

export interface RunOptions extends Omit<ScriptOptions, 'payload' | 'permits'> {
  /** The command's input, empty by default. This is the only way to pass a secret. */
  readonly stdin?: string | Secret | undefined;
  /** Through `sudo -n` unless the login is root. */
  readonly asRoot?: boolean | undefined;
}

/** A command that ran to completion. The tool's parser interprets its exit code. */
export interface FinishedCommand extends ToolOutput {
  readonly startedAt: Instant;
  readonly durationMs: number;
}

/**
 * A login on one host. Everything rejects with `SshFailure` only (or with what `onCommand` throws).
 *
 * After any failure but a refusal by sshd, sudo or the gate the connection is ended, because what is still running
 * on it is unknown; other commands on it then fail as `ssh_connection_lost`.
 */
export interface SshConnection extends AsyncDisposable {
  readonly host: HostAddress;
  readonly isOpen: boolean;

  /**
   * Runs one program. At the deadline or on abort we stop waiting at once; the host ends the program at the same deadline. A program
   * killed by a signal has the exit code 128 + signal, as in a shell.
   */
  run(command: Command, options: RunOptions): Promise<FinishedCommand>;

  /**
   * Runs a script as root, completely or not at all. At the deadline, on abort or when the connection is lost, the host ends it too
   * (see `programOf`).
   */
  script(script: Script, args: readonly string[], options: ScriptOptions): Promise<FinishedCommand>;

  /** Has the host open a TCP connection. There is no deadline, and a failure does not end the login. */
  forward(address: HostAddress, port: number): Promise<Duplex>;

  /** Disconnects within a second. Never rejects. */
  close(): Promise<void>;
}

/** Connects to other hosts. */
export interface Ssh {
  /**
   * Logs in by public key, after the host has proved that it holds exactly the pinned key: before that no byte of
   * authentication is sent.
   * @throws SshFailure
   */
  connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection>;

  /**
   * The key that the host offers, for a person to confirm. Hangs up before any authentication.
   * @throws SshFailure
   */
  readHostKey(address: HostAddress, port: number, options: ScanOptions): Promise<OfferedHostKey>;
}

/** Injection token: `@Inject(SSH) ssh: Ssh`. */
export const SSH = Symbol('Ssh');
