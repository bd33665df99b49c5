import { EventEmitter, once } from 'node:events';
import { Injectable } from '@nestjs/common';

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
