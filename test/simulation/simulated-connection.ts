import { setTimeout as pause } from 'node:timers/promises';
import type { HostAddress } from '../../src/kernel/names.ts';
import { within } from '../../src/platform/ssh/deadline.ts';
import type { Script } from '../../src/platform/ssh/script.ts';
import type { FinishedCommand, ScriptOptions, SshConnection } from '../../src/platform/ssh/ssh.ts';
import { report } from '../unit/corosync/facts/frames.ts';
import { BUNDLE } from './bundle.ts';
import type { Boot } from './model/boot.ts';
import { output } from './model/machine.ts';
import type { Call } from './model/tunnel.ts';
import type { Readings } from './readings.ts';

const { instant, SshFailure } = BUNDLE;

export const RESEND_MS = 500;
/** Until the keep-alives of a direct login give up. */
const LONGEST_SILENCE_MS = 105_000;

/** A login on a simulated host. It runs only the scripts that read. */
export class SimulatedConnection implements SshConnection {
  readonly host: HostAddress;
  readonly #readings: Readings;
  readonly #call: Call | null;
  readonly #isReached: () => boolean;
  readonly #boot: Boot;
  readonly #droppedLogins: number;
  #heardAt = Date.now();
  #isClosed = false;

  /** @param call the one that it goes through; null if it is direct */
  constructor(readings: Readings, call: Call | null, isReached: () => boolean) {
    this.host = readings.host.address as HostAddress;
    this.#readings = readings;
    this.#call = call;
    this.#isReached = isReached;
    this.#boot = readings.host.boot;
    this.#droppedLogins = readings.host.droppedLogins;
  }

  get isOpen(): boolean {
    if (this.#isReached()) this.#heardAt = Date.now();
    this.#isClosed ||= this.#call ? !this.#call.isOpen : this.#hasDirectLoginEnded;
    this.#isClosed ||= this.#droppedLogins !== this.#readings.host.droppedLogins;
    return !this.#isClosed;
  }

  async script({ name }: Script, args: readonly string[], limits: ScriptOptions): Promise<FinishedCommand> {
    const startedAt = instant(Date.now());
    const { timeoutMs } = limits;
    const [nonce, , ...own] = args;
    const endings = {
      timedOut: () => new SshFailure('ssh_command_timeout', this.host, { timeoutMs }),
      aborted: () => new SshFailure('ssh_aborted', this.host),
    };
    const line = { travel: (ms: number) => this.#travel(ms), lose: () => this.#lose() };
    try {
      const sections = await within(limits, endings, () => this.#readings.read(name, own, line, timeoutMs));
      return { ...output(report(sections, nonce)), startedAt, durationMs: Date.now() - startedAt };
    } catch (thrown) {
      this.#isClosed = true;
      this.#readings.noteFailure(name, thrown instanceof SshFailure ? thrown.code : String(thrown));
      throw thrown;
    }
  }

  run(): never {
    throw new Error('a simulated host runs only scripts');
  }

  forward(): never {
    throw new Error('a simulated host forwards nothing');
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #hasDirectLoginEnded(): boolean {
    const { boot, hasSshd } = this.#readings.host;
    const wasReset = boot !== this.#boot && this.#isReached();
    return wasReset || (this.#boot.wasShutDown && !hasSshd) || Date.now() - this.#heardAt > LONGEST_SILENCE_MS;
  }

  /** Takes longer while the host cannot be reached. */
  async #travel(ms: number): Promise<void> {
    for (await pause(ms); this.isOpen; await pause(RESEND_MS)) if (this.#isReached()) return;
    this.#lose();
  }

  #lose(): never {
    throw new SshFailure('ssh_connection_lost', this.host);
  }
}
