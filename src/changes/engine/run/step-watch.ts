import { Injectable } from '@nestjs/common';
import type { JobStep } from '../records/job.entity.ts';

/** A step was recorded as begun, has taken effect, or its outcome was recorded. */
export type StepMoment = 'intended' | 'effected' | 'recorded';

type Watcher = (moment: StepMoment, step: JobStep, direction: 'do' | 'undo') => Promise<void>;

/** A hook for tests that stop or kill the service at an exact moment of a step. In production, nothing observes it. */
@Injectable()
export class StepWatch {
  private watcher: Watcher = () => Promise.resolve();

  observe(watcher: Watcher): void {
    this.watcher = watcher;
  }

  at(moment: StepMoment, step: JobStep, direction: 'do' | 'undo'): Promise<void> {
    return this.watcher(moment, step, direction);
  }
}
