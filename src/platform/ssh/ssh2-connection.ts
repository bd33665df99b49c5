import type { Duplex } from 'node:stream';
import type { Client, ClientChannel } from 'ssh2';
import type { HostAddress, UserName } from '../../kernel/names.ts';
import type { Clock } from '../../kernel/time.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { withinMs } from '../clock/within.ts';
import type { Secret } from '../crypto/secret.ts';
import { CapturedOutput, exchange } from './exchange.ts';
import { commandLine, shown, type Command } from './command.ts';
import { within, type Limits } from './deadline.ts';
import { isRefusedByGate, refusalByGate, refusalBySudo } from './refusals.ts';
import { gateRequest } from './gate-request.ts';
import { excerpt, quoted, visible } from './quoting.ts';
import { hasBegun, scriptOutput, scriptCommand, type Script } from './script.ts';
import { SessionChannels } from './session-channels.ts';
import { SshFailure } from './ssh-failure.ts';
import type { FinishedCommand, RunOptions, ScriptOptions, SshConnection } from './ssh.ts';
import { masked, type CommandObserver } from './transcript.ts';
import { channelStream, isUsable } from './channel-stream.ts';

const DEFAULT_MAX_OUTPUT_BYTES = 1024 * 1024;
const GOODBYE_MS = 900;

interface Surroundings {
  readonly clock: Clock;
  readonly onCommand: CommandObserver | undefined;
  readonly secrets: readonly Secret[];
  readonly opensAhead: boolean;
}

/** One piece of work on the host, whether program or script. */
interface Order {
  readonly command: Command;
  readonly shown: string;
  readonly scriptSha256?: string;
  readonly asRoot: boolean;
  readonly stdin: string;
  readonly endsInput: boolean;
  readonly secrets: readonly Secret[];
  readonly limits: Limits;
  readonly maxOutputBytes: number;
}

/** RFC 4254, 5.1. With this reason, OpenSSH sends the text of the error that its `connect` got. */
const CONNECT_FAILED = 2;

/** Has a host open a TCP connection for us. @throws SshFailure */
const forward = (client: Client, host: HostAddress, address: HostAddress, port: number): Promise<Duplex> =>
  new Promise((resolve, reject) => {
    const fail = ({ reason, message }: Error & { reason?: unknown }): void => {
      if (typeof reason !== 'number') return reject(new SshFailure('ssh_connection_lost', host));
      if (reason !== CONNECT_FAILED) return reject(new SshFailure('ssh_forwarding_refused', host, { address, port }));
      const code = /refused/i.test(message) ? 'ssh_connection_refused' : 'ssh_unreachable';
      reject(new SshFailure(code, address, { reason: excerpt(message) }));
    };
    const succeed = (channel: ClientChannel): void => {
      if (isUsable(channel)) return resolve(channelStream(channel));
      channel.close();
      reject(new SshFailure('ssh_protocol_error', host));
    };
    try {
      client.forwardOut('127.0.0.1', 0, address, port, (cause, channel) => (cause ? fail(cause) : succeed(channel)));
    } catch (cause) {
      fail(cause as Error);
    }
  });

/** A login held by an ssh2 client that is past its handshake. */
export class Ssh2Connection implements SshConnection {
  readonly host: HostAddress;
  readonly #user: UserName;
  readonly #client: Client;
  readonly #channels: SessionChannels;
  readonly #surroundings: Surroundings;
  readonly #closed: Promise<void>;
  #isOpen = true;

  constructor(client: Client, login: { address: HostAddress; user: UserName }, surroundings: Surroundings) {
    this.host = login.address;
    this.#user = login.user;
    this.#client = client;
    this.#channels = new SessionChannels(client, surroundings.opensAhead);
    this.#surroundings = surroundings;
    client.on('error', () => this.#hangUp());
    this.#closed = new Promise((resolve) => {
      client.once('close', () => {
        this.#isOpen = false;
        resolve();
      });
    });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  async run(command: Command, options: RunOptions): Promise<FinishedCommand> {
    const { stdin = '' } = options;
    return this.#execute({
      command,
      shown: shown(command),
      asRoot: options.asRoot ?? false,
      stdin: typeof stdin === 'string' ? stdin : stdin.reveal(),
      endsInput: true,
      secrets: typeof stdin === 'string' ? [] : [stdin],
      limits: options,
      maxOutputBytes: options.maxOutputBytes ?? DEFAULT_MAX_OUTPUT_BYTES,
    });
  }

  async script(script: Script, args: readonly string[], options: ScriptOptions): Promise<FinishedCommand> {
    const { payload = {} } = options;
    return this.#execute({
      command: scriptCommand(args),
      shown: visible([script.name, ...args].map(quoted).join(' ')),
      scriptSha256: script.sha256,
      asRoot: true,
      stdin: gateRequest(script, { ...options, args }),
      endsInput: false,
      secrets: Object.values(payload).filter((value) => typeof value !== 'string'),
      limits: options,
      maxOutputBytes: options.maxOutputBytes ?? script.maxOutputBytes ?? DEFAULT_MAX_OUTPUT_BYTES,
    });
  }

  forward(address: HostAddress, port: number): Promise<Duplex> {
    return forward(this.#client, this.host, address, port);
  }

  async close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#client.end();
    await withinMs(GOODBYE_MS, this.#closed).catch(() => undefined);
    this.#hangUp();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #execute(order: Order): Promise<FinishedCommand> {
    const output = new CapturedOutput(order.maxOutputBytes);
    const startedAt = this.#surroundings.clock.now();
    const begun = performance.now();
    const end = await this.#carryOut(order, output).catch((failure: SshFailure) => failure);
    const durationMs = Math.round(performance.now() - begun);
    const printed = { exitCode: typeof end === 'number' ? end : 0, stdout: output.stdout, stderr: output.stderr };
    const finished = { ...(isScript(order) ? scriptOutput(printed) : printed), startedAt, durationMs };
    output.forget();
    await this.#record(order, finished, end instanceof SshFailure ? end : finished.exitCode);
    if (end instanceof SshFailure) throw end;
    return finished;
  }

  /** The command's exit code; every rejection is an SshFailure. */
  async #carryOut(order: Order, output: CapturedOutput): Promise<number> {
    const { host } = this;
    const line = commandLine(order.command, { timeoutMs: order.limits.timeoutMs, sudo: needsSudo(this.#user, order) });
    const endings = {
      timedOut: () => new SshFailure('ssh_command_timeout', host, { timeoutMs: order.limits.timeoutMs }),
      aborted: () => new SshFailure('ssh_aborted', host),
    };
    if (!this.#isOpen) throw new SshFailure('ssh_connection_lost', host);
    const deadline = performance.now() + order.limits.timeoutMs;
    try {
      const exitCode = await within(order.limits, endings, () =>
        exchange(this.#channels, { host, line, ...order }, output),
      );
      // A command cut off by a lost connection may look finished.
      if (!this.#isOpen) throw new SshFailure('ssh_connection_lost', host);
      // The host stops the command at the deadline too. After a stall, its exit code can be read before our timer fires.
      if (exitCode !== 0 && performance.now() >= deadline) throw endings.timedOut();
      const refusal = refusalOf(host, this.#user, order, { exitCode, stdout: output.stdout, stderr: output.stderr });
      if (refusal) throw refusal;
      return exitCode;
    } catch (cause) {
      const reason = cause instanceof Error ? excerpt(cause.message) : '';
      throw this.#giveUp(cause instanceof SshFailure ? cause : new SshFailure('ssh_connection_lost', host, { reason }));
    }
  }

  /** After anything but a clear refusal, the command may still be running, so the connection is dropped. */
  #giveUp(failure: SshFailure): SshFailure {
    const { host } = this;
    if (failure.code === 'sudo_refused' || isRefusedByGate(failure)) return failure;
    if (failure.code === 'ssh_command_refused') {
      return this.#isOpen ? failure : new SshFailure('ssh_connection_lost', host);
    }
    this.#hangUp();
    return failure;
  }

  async #record(order: Order, finished: Omit<FinishedCommand, 'exitCode'>, end: number | SshFailure): Promise<void> {
    const { onCommand, secrets } = this.#surroundings;
    const hide = (text: string): string => masked(text, [...secrets, ...order.secrets]);
    await onCommand?.({
      host: this.host,
      shown: hide(order.shown),
      ...(order.scriptSha256 === undefined ? {} : { scriptSha256: order.scriptSha256 }),
      asRoot: order.asRoot,
      exitCode: typeof end === 'number' ? end : null,
      stdout: hide(finished.stdout),
      stderr: hide(finished.stderr),
      startedAt: finished.startedAt,
      durationMs: finished.durationMs,
      ...(typeof end === 'number' ? {} : { failure: end.code }),
    });
  }

  /** Closes the socket immediately, so that sshd releases our sessions. */
  #hangUp(): void {
    this.#isOpen = false;
    this.#client.destroy();
  }
}

const isScript = ({ scriptSha256 }: Order): boolean => scriptSha256 !== undefined;

const needsSudo = (user: UserName, { asRoot }: Order): boolean => asRoot && user !== 'root';

/** sshd accepts the key, but then runs nothing for as long as that login lasts. */
const PASSWORD_EXPIRED = /^Password change required but no TTY available/m;

const lastLine = (text: string): string => text.trim().split('\n').at(-1) ?? '';

/** Why nothing was run, in the words of sudo, the gate or the host; null if it was run. */
const refusalOf = (host: HostAddress, user: UserName, order: Order, output: ToolOutput): SshFailure | null => {
  const { exitCode, stdout, stderr } = output;
  if (isScript(order) && hasBegun(stdout)) return null;
  if (exitCode !== 0 && PASSWORD_EXPIRED.test(stderr)) return new SshFailure('ssh_password_expired', host, { user });
  const sudo = needsSudo(user, order);
  const bySudo = sudo ? refusalBySudo(exitCode, stderr) : null;
  if (bySudo !== null) return new SshFailure('sudo_refused', host, { reason: excerpt(bySudo) });
  if (!isScript(order)) return null;
  const byGate = refusalByGate(host, output);
  if (byGate) return byGate;
  const reason = excerpt(`${lastLine(stderr)} ${lastLine(stdout)}`);
  return new SshFailure(sudo && reason.startsWith('sudo') ? 'sudo_refused' : 'ssh_command_refused', host, {
    reason,
    exitCode,
  });
};
