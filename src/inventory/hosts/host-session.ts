import { error, scriptError, type Finding } from '../../kernel/finding.ts';
import { readSections, type Sections } from '../../corosync/facts/sections.ts';
import { randomNonceText } from '../../platform/crypto/random.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import type { FinishedCommand, SshConnection } from '../../platform/ssh/ssh.ts';
import type { Payload, Script } from '../../platform/ssh/script.ts';
import type { ChangeTurns } from './change-turns.ts';

/** A host, or a script on it, refused. The finding says why. */
export class HostRefusal extends Error {
  readonly finding: Finding;
  constructor(finding: Finding) {
    super(`${finding.subject}: ${finding.code}`);
    this.finding = finding;
  }
}

/** The right to change a host. Every script that changes something checks it. */
export interface ChangeGuard {
  /** The subject of the lease, safe as a file name: `cluster-<id>` or `instance-<id>`. */
  readonly subject: string;
  readonly fence: number;
  /** Called just before a change. Throws if the lease is lost or a change freeze has begun. */
  check(): Promise<void>;
  /** For a host that many jobs change at once. */
  readonly turns?: ChangeTurns;
}

/** The id of this installation of the service, which hosts record for every check and change. */
export type InstallationId = string;

/** For reading votes, which does not conflict with other installations. */
const ANONYMOUS: InstallationId = '-';

export interface ChangeOptions {
  readonly args?: readonly string[];
  readonly payload?: Payload;
  readonly timeoutMs?: number;
}

export type ReadOptions = Omit<ChangeOptions, 'payload'>;

const CHANGE_MS = 45_000;
const READ_MS = 15_000;
/** The exit code of our scripts after they print `umpire: code: sentence`. */
const REFUSED = 70;
const REFUSAL = /^umpire: ([a-z_]+): (.{1,300})$/m;

/** One host as a job uses it. Reading is always possible, changes need the job's lease. */
export class HostSession {
  constructor(
    private readonly hostId: string,
    private readonly subject: string,
    private readonly connections: HostConnections<string>,
    private readonly guard: ChangeGuard | null,
    private readonly signal: AbortSignal,
    private readonly installation: InstallationId = ANONYMOUS,
  ) {}

  /** Logs in, unless already connected. @throws SshFailure, HostRefusal */
  async open(): Promise<void> {
    await this.connections.to(this.hostId);
  }

  /** The next script gets a new login, to which sshd applies the keys as they are then. */
  logOut(): Promise<void> {
    return this.connections.logOut(this.hostId);
  }

  /**
   * Runs a read-only script and returns its sections. Incomplete output is not used at all: the missing part could be what forbids a
   * change.
   * @throws SshFailure, HostRefusal
   */
  async read(script: Script, { args = [], timeoutMs = READ_MS }: ReadOptions = {}): Promise<Sections> {
    const nonce = randomNonceText();
    return readSections(await this.wait(script, [nonce, this.installation, ...args], timeoutMs), nonce);
  }

  /** Runs a read-only script, which may wait for a condition on the host, and returns its output. @throws SshFailure, HostRefusal */
  async wait(script: Script, args: readonly string[], timeoutMs: number): Promise<string> {
    return this.run(script, (connection) => connection.script(script, args, { timeoutMs, signal: this.signal }));
  }

  /**
   * Runs a script that changes the host, under the job's lease, and returns its output.
   * @throws SshFailure when the connection or a deadline failed, HostRefusal when the script refused, and what the guard throws; in that
   * last case nothing was sent
   */
  async change(
    script: Script,
    { args = [], payload = {}, timeoutMs = CHANGE_MS }: ChangeOptions = {},
  ): Promise<string> {
    const { guard } = this;
    if (!guard) throw new Error(`no lease to change ${this.subject}`);
    const fenced = [guard.subject, String(guard.fence), this.installation, ...args];
    const send = async (connection: SshConnection): Promise<FinishedCommand> => {
      // Checked last, because a login and the wait for a turn may take seconds.
      await guard.check();
      return connection.script(script, fenced, { timeoutMs, payload, signal: this.signal });
    };
    const { turns } = guard;
    const isLong = timeoutMs > CHANGE_MS;
    return this.run(script, turns ? (connection) => turns.run(isLong, this.signal, () => send(connection)) : send);
  }

  /** A login from before a restriction was lifted still asks for the gate. Nothing has run then, so a new login tries again. */
  private async run(script: Script, send: (connection: SshConnection) => Promise<FinishedCommand>): Promise<string> {
    const attempt = async () => this.outputOf(await send(await this.connections.to(this.hostId)), script);
    try {
      return await attempt();
    } catch (thrown) {
      if (!(thrown instanceof SshFailure) || thrown.code !== 'gate_missing') throw thrown;
      await this.logOut();
      return attempt();
    }
  }

  private outputOf(finished: FinishedCommand, script: Script): string {
    if (finished.exitCode === 0) return finished.stdout;
    throw new HostRefusal(refusalOf(finished, this.subject) ?? this.unexpectedExit(finished, script));
  }

  private unexpectedExit({ exitCode, stderr }: FinishedCommand, script: Script): Finding {
    const lastLine = stderr.trim().split('\n').at(-1)?.slice(0, 300) ?? '';
    return error('command_failed', this.subject, {
      reason: 'exit-code',
      script: script.name,
      exitCode,
      detail: lastLine,
    });
  }
}

const refusalOf = ({ exitCode, stderr }: FinishedCommand, subject: string): Finding | null => {
  const [, code = '', said = ''] = (exitCode === REFUSED && REFUSAL.exec(stderr)) || [];
  return scriptError(code, subject, said);
};

/** The finding of work on a host that failed. Anything else is thrown again. */
export const hostFailure = (thrown: unknown): Finding => {
  if (thrown instanceof SshFailure || thrown instanceof HostRefusal) return thrown.finding;
  throw thrown;
};
