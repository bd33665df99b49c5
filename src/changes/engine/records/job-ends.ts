import { Injectable } from '@nestjs/common';
import type { Job } from './job.entity.ts';

type Listener = (job: Job) => void;

/** Notifies listeners in this process that a job has ended. */
@Injectable()
export class JobEnds {
  private readonly listeners: Listener[] = [];

  listen(listener: Listener): void {
    this.listeners.push(listener);
  }

  notify(job: Job): void {
    for (const listener of this.listeners) listener(job);
  }
}
