import { EventEmitter, once } from 'node:events';
import { Service } from '../../e2e/service.ts';
import { sum } from './figures.ts';
import { NIGHTLY } from './nightly.ts';
import { memoryBytesOf, openFilesOf, writtenBytesOf } from './process-figures.ts';
import type { SharedDatabase } from './shared-database.ts';

/** What one process has done since it was last asked. Rows, tables and the longest statement are those of SQLite. */
export interface Counts {
  readonly cpuMs: number;
  readonly statements: number;
  /** Inserted, updated or deleted. */
  readonly rows: number;
  /** The table of each statement that changed something. */
  readonly changedTables: readonly string[];
  readonly longest: { readonly sql: string; readonly ms: number };
}

export interface Spent extends Counts {
  readonly writtenBytes: number;
}

const MAIN = new URL('./counted-service.ts', import.meta.url).pathname;

/** The processes of one installation, with the default settings. */
export class Processes {
  private readonly running: { readonly service: Service; readonly answers: EventEmitter }[] = [];
  private readonly dataDirectory: string;
  private readonly shared: SharedDatabase | null;

  /** @param shared null for SQLite */
  constructor(dataDirectory: string, shared: SharedDatabase | null) {
    this.dataDirectory = dataDirectory;
    this.shared = shared;
  }

  async add(): Promise<Service> {
    const answers = new EventEmitter();
    const service = await Service.start({
      dataDirectory: this.dataDirectory,
      env: { ...NIGHTLY, ...this.shared?.env },
      main: MAIN,
      listener: (counts) => answers.emit('counts', counts),
    });
    this.running.push({ service, answers });
    return service;
  }

  /** What all processes and their database spend while this work lasts. */
  async measure(work: () => Promise<unknown>): Promise<Spent> {
    await this.counts();
    const before = this.written();
    await work();
    const after = this.written();
    const counts = await this.counts();
    return {
      cpuMs: sum(counts.map(({ cpuMs }) => cpuMs)),
      statements: sum(counts.map(({ statements }) => statements)),
      rows: sum(counts.map(({ rows }) => rows)) + after.rows - before.rows,
      changedTables: counts.flatMap(({ changedTables }) => changedTables),
      longest: counts.map(({ longest }) => longest).reduce((a, b) => (a.ms >= b.ms ? a : b)),
      writtenBytes: after.bytes - before.bytes,
    };
  }

  get memoryBytes(): number {
    return this.total(memoryBytesOf);
  }

  get openFiles(): number {
    return this.total(openFilesOf);
  }

  /** The warnings and errors in the logs. */
  get problems(): string[] {
    return this.running.flatMap(({ service }) => service.log.split('\n').filter((line) => /"level":[456]0/.test(line)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.running.map(({ service }) => service.kill()));
  }

  private written(): { readonly bytes: number; readonly rows: number } {
    return this.shared?.written() ?? { bytes: this.total(writtenBytesOf), rows: 0 };
  }

  private total(figureOf: (pid: number) => number): number {
    return sum(this.running.map(({ service }) => figureOf(service.pid)));
  }

  private counts(): Promise<Counts[]> {
    return Promise.all(
      this.running.map(async ({ service, answers }) => {
        if (!service.alive) throw new Error(`the service has ended:\n${service.log.slice(-3_000)}`);
        service.tell({});
        const [counts] = (await once(answers, 'counts')) as [Counts];
        return counts;
      }),
    );
  }
}
