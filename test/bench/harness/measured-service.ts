import { execFileSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import type { Client } from '../../e2e/client.ts';
import { Service, type ServiceOptions } from '../../e2e/service.ts';
import { sum } from './bench.ts';

export const MB = 1e6;
const TICK_MS = 10;

/** A figure from one of the files of a process that have a name on each line. */
export const figureOf = (pid: number, file: 'io' | 'status', name: string): number =>
  Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(readFileSync(`/proc/${pid}/${file}`, 'utf8'))?.[1]);

/** From the text of `/proc/PID/stat`. The children are those that it has waited for. */
export const processorMsIn = (stat: string): Record<'own' | 'children', number> => {
  const ticks = stat.replace(/.*\) /, '').split(' ').slice(11, 15).map(Number);
  return { own: sum(ticks.slice(0, 2)) * TICK_MS, children: sum(ticks.slice(2)) * TICK_MS };
};

export const processorMsOf = (pid: number): number => processorMsIn(readFileSync(`/proc/${pid}/stat`, 'utf8')).own;

/** The cores that this process may use at its start, such as `0-3,8`. */
const CORES = /^Cpus_allowed_list:\s*(\S+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]?.split(/[-,]/) ?? [];

/**
 * Confines the main thread of this process to one core. Its fleet stands for other machines, but Linux runs a process on the core of
 * the one that woke it: every answer would take the service off its own core.
 */
export const stayOnLastCore = (): void =>
  void execFileSync('taskset', ['--cpu-list', '--pid', CORES.at(-1) ?? '0', String(process.pid)]);

export const openStored = (dataDirectory: string): Sqlite.Database & Disposable => {
  const file = new Sqlite(join(dataDirectory, 'umpire.sqlite'));
  return Object.assign(file, { [Symbol.dispose]: () => void file.close() });
};

export interface Spent {
  readonly shareOfCore: number;
  /** What it has sent towards the disk, in whole pages. The file system's own journal is not included. */
  readonly writtenBytes: number;
}

/** The built service in a process of its own. Its figures come from `/proc` and its database file, so asking costs it nothing. */
export class MeasuredService implements AsyncDisposable {
  readonly client: Client;
  readonly dataDirectory: string;
  readonly file: Sqlite.Database;
  readonly #service: Service;
  readonly #answers: EventEmitter;

  private constructor(service: Service, answers: EventEmitter) {
    this.client = service.client;
    this.dataDirectory = service.dataDirectory;
    this.file = openStored(service.dataDirectory);
    this.#service = service;
    this.#answers = answers;
    process.once('exit', this.#kill);
  }

  static async start(options: ServiceOptions = {}): Promise<MeasuredService> {
    const answers = new EventEmitter();
    const listener = (answer: unknown): void => void answers.emit('answer', answer);
    return new MeasuredService(await Service.start({ ...options, listener }), answers);
  }

  get pid(): number {
    return this.#service.pid;
  }

  get memoryMb(): number {
    return Math.round((figureOf(this.#service.pid, 'status', 'VmRSS') * 1024) / MB);
  }

  /** Its first lines of that level or above, as goals that it has missed. */
  logged(level: 'warning' | 'error'): string[] {
    const pattern = level === 'warning' ? /"level":[456]0/ : /"level":[56]0/;
    const lines = this.#service.log.split('\n').filter((line) => pattern.test(line));
    return lines.slice(0, 3).map((line) => `the log has ${line.slice(0, 500)}`);
  }

  /** @param rows what follows `FROM` */
  count(rows: string): number {
    return this.file.prepare(`SELECT count(*) FROM ${rows}`).pluck().get() as number;
  }

  async spentOn(work: () => Promise<unknown>): Promise<Spent> {
    const before = this.#counters();
    await work();
    const { at, processorMs, writtenBytes } = this.#counters();
    return {
      shareOfCore: (processorMs - before.processorMs) / (at - before.at),
      writtenBytes: writtenBytes - before.writtenBytes,
    };
  }

  /** For a program that was given as `main`, and answers each message. */
  async ask<Answer>(): Promise<Answer> {
    if (!this.#service.alive) throw new Error(`the service has ended:\n${this.#service.log.slice(-3_000)}`);
    this.#service.tell({});
    const [answer] = (await once(this.#answers, 'answer')) as [Answer];
    return answer;
  }

  confineToFirstCore(): void {
    execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', CORES[0] ?? '0', String(this.#service.pid)]);
  }

  /** Its database can still be read, unless the service made the data directory itself. */
  async stop(): Promise<void> {
    await this.#service.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.file.close();
    await this.stop();
    process.off('exit', this.#kill);
  }

  /** Otherwise it would outlive a benchmark that has crashed. */
  readonly #kill = (): void => this.#service.signal('SIGKILL');

  #counters(): Record<'at' | 'processorMs' | 'writtenBytes', number> {
    const { pid } = this;
    return { at: performance.now(), processorMs: processorMsOf(pid), writtenBytes: figureOf(pid, 'io', 'write_bytes') };
  }
}
