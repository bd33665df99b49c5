import { setTimeout as wait } from 'node:timers/promises';
import { EventEmitter, once } from 'node:events';
import { Injectable } from '@nestjs/common';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { JobEvent } from './job.entity.ts';
import { JobsStore } from './jobs.store.ts';

/** The database is polled this often when the bell stays silent, so any instance can stream a job that another one runs. */
const EVERY_MS = 500;
const GATHER_MS = 15;
const BATCH = 200;

const ENDED = new Set(['done', 'undone', 'frozen', 'cancelled']);

/** Signals within this process that a job has changed, so that listeners do not have to poll the database often. */
@Injectable()
export class JobBell {
  private readonly emitter = new EventEmitter().setMaxListeners(0);

  ring(jobId: string): void {
    this.emitter.emit(jobId);
  }

  /** Waits for the next change of this job. The limit matters because changes made by other processes are not signalled here. */
  async wait(jobId: string, atMostMs: number, signal: AbortSignal): Promise<void> {
    const until = AbortSignal.any([signal, AbortSignal.timeout(atMostMs)]);
    await once(this.emitter, jobId, { signal: until }).catch(() => undefined);
  }
}

/** One job's events, from the reader's last event to the end of the job. */
@Injectable()
export class JobStream {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
    private readonly bell: JobBell,
  ) {}

  /**
   * @param after the sequence number of the reader's last event, 0 for none
   * @param mayRead checked at least every half second, so that a revoked token stops reading
   */
  async *of(
    jobId: string,
    after: number,
    signal: AbortSignal,
    mayRead: () => Promise<boolean>,
  ): AsyncGenerator<JobEvent> {
    let last = after;
    for (;;) {
      // Start listening before reading, so that no change in between is missed.
      const rung = this.bell.wait(jobId, EVERY_MS, signal);
      const job = await this.jobs.find(this.database.read, EVERYTHING, jobId);
      for await (const event of this.since(jobId, last)) {
        last = event.sequence;
        yield event;
      }
      // The job was read before its events, so if it had ended by then, they were complete.
      if (!job || ENDED.has(job.state)) return;
      await rung;
      if (signal.aborted || !(await mayRead())) return;
      // Steps often end together. A short pause gathers their events into one read.
      await wait(GATHER_MS);
    }
  }

  private async *since(jobId: string, after: number): AsyncGenerator<JobEvent> {
    for (let last = after; ;) {
      const events = await this.jobs.eventsAfter(this.database.read, jobId, last, BATCH);
      yield* events;
      if (events.length < BATCH) return;
      last = events.at(-1)?.sequence ?? last;
    }
  }
}
