import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { vi } from 'vitest';
import { COMPILE_CACHE, PROJECT } from '../machine/build.ts';
import { QUICK_START } from '../machine/node.ts';

export const COMMAND = join(PROJECT, 'dist/umpire.cjs');
const UMPIRE = [process.execPath, ...QUICK_START, COMMAND];

const inShell = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

/** For a `User` whose one argument is a line of shell, in which `umpire` is the command. */
export const IN_A_SHELL = ['sh', '-c', `umpire() { ${UMPIRE.map(inShell).join(' ')} "$@"; }; eval "$0"`];

export interface Ran {
  readonly exitCode: number | null;
  readonly out: string;
  readonly err: string;
}

/** A command that may still be running. */
export class Running {
  out = '';
  err = '';
  readonly process: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<unknown[]>;

  constructor(child: ChildProcessWithoutNullStreams) {
    this.process = child;
    child.stdout
      .setEncoding('utf8')
      .on('data', (text: string) => (this.out += stripVTControlCharacters(text).replaceAll('\r', '')));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.err += text));
    this.#ended = once(child, 'close');
  }

  async ended(): Promise<Ran> {
    const [exitCode] = await this.#ended;
    return { exitCode: exitCode as number | null, out: this.out, err: this.err };
  }

  /** Waits until it has printed this. */
  async says(pattern: RegExp): Promise<void> {
    const hasSaid = (): boolean => pattern.test(this.out + this.err);
    await vi.waitUntil(() => hasSaid() || this.process.exitCode !== null, { timeout: 500_000, interval: 50 });
    if (!hasSaid()) throw new Error(`it has ended without saying ${String(pattern)}:\n${this.out}${this.err}`);
  }

  async answer(question: RegExp, answer: string): Promise<void> {
    await this.says(question);
    this.process.stdin.write(`${answer}\n`);
  }

  stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<Ran> {
    this.process.kill(signal);
    return this.ended();
  }
}

/** Somebody who runs the built `umpire` command, with a home directory of their own. */
export class User implements Disposable {
  readonly home = mkdtempSync(join(tmpdir(), 'umpire-user-'));
  readonly env: Record<string, string | undefined>;
  readonly #command: readonly string[];

  constructor(env: Record<string, string | undefined> = {}, command: readonly string[] = UMPIRE) {
    this.env = {
      PATH: process.env['PATH'],
      HOME: this.home,
      LANG: 'C.UTF-8',
      NODE_COMPILE_CACHE: COMPILE_CACHE,
      ...env,
    };
    this.#command = command;
  }

  /** As in a script: without a terminal. */
  run(...args: string[]): Promise<Ran> {
    return this.feed('', ...args);
  }

  feed(input: string, ...args: string[]): Promise<Ran> {
    const running = this.start(...args);
    running.process.stdin.on('error', () => undefined).end(input);
    return running.ended();
  }

  /** The parsed output of a command with `--json`. */
  async json<Answer = Record<string, unknown>>(...args: string[]): Promise<Answer> {
    return JSON.parse((await this.run(...args, '--json')).out) as Answer;
  }

  start(...args: string[]): Running {
    return this.#spawn([...this.#command, ...args]);
  }

  /** In a terminal, where all that it prints is in `out`. */
  type(...args: string[]): Running {
    const line = `stty cols 200; exec ${[...this.#command, ...args].map(inShell).join(' ')}`;
    return this.#spawn(['script', '--quiet', '--return', '--command', line, '/dev/null']);
  }

  /** @returns its path */
  file(name: string, content: string | Uint8Array): string {
    writeFileSync(join(this.home, name), content);
    return join(this.home, name);
  }

  [Symbol.dispose](): void {
    rmSync(this.home, { recursive: true, force: true });
  }

  #spawn([program = '', ...args]: readonly string[]): Running {
    return new Running(spawn(program, args, { env: this.env, cwd: this.home }));
  }
}
