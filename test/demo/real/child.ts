import { spawn, type ChildProcess, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import type { Lab } from '../../lab/lab.ts';

/** Slightly longer than the service's maximum shutdown time. */
const END_MS = 25_000;

export interface ChildOptions {
  readonly env?: Readonly<Record<string, string>>;
  readonly stdio: StdioOptions;
}

/** A Node program in the lab's controller network, which a terminal's Ctrl-C does not reach and which ends with the lab. */
export class Child {
  readonly process: ChildProcess;

  /** @param argv the program's file, and its arguments */
  constructor(lab: Lab, argv: readonly string[], { env = {}, stdio }: ChildOptions) {
    const [program = '', ...args] = lab.inside([process.execPath, ...argv]);
    this.process = spawn(program, args, { stdio, detached: true, env: { PATH: process.env['PATH'], ...env } });
    // A program that fails to start ends at once; `ended` reports that.
    this.process.on('error', () => undefined);
  }

  /** How it ended, in two words or so; null while it runs. */
  get ended(): string | null {
    const { exitCode, signalCode, pid } = this.process;
    if (pid === undefined) return 'never started';
    if (exitCode !== null) return `ended with ${exitCode}`;
    return signalCode === null ? null : `was ended by ${signalCode}`;
  }

  /**
   * Waits until it prints a matching line.
   * @throws Error if it exits first, or on timeout
   */
  async says(line: RegExp, withinMs: number): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    let printed = '';
    const timer = setTimeout(() => reject(new Error(`was not ready in ${withinMs / 1000} s`)), withinMs);
    const onEnd = (): void => reject(new Error(this.ended ?? 'ended'));
    const onData = (chunk: Buffer): void => {
      printed += chunk.toString();
      if (line.test(printed)) resolve();
    };
    this.process.once('exit', onEnd).once('error', onEnd).stdout?.on('data', onData);
    try {
      await promise;
    } finally {
      clearTimeout(timer);
      // Keep reading, so that it never blocks on its output.
      this.process.off('exit', onEnd).off('error', onEnd).stdout?.off('data', onData).resume();
    }
  }

  /** SIGTERM, and after 25 s SIGKILL; returns when it has exited. */
  async end(): Promise<void> {
    if (this.ended !== null) return;
    const gone = once(this.process, 'exit');
    this.process.kill('SIGTERM');
    const timer = setTimeout(() => this.process.kill('SIGKILL'), END_MS);
    await gone;
    clearTimeout(timer);
  }
}
