import type { Service } from './service.ts';

/** The messages to `timely-service.ts` that hold back every step of this name, or with null let them go on. */
export interface PauseOrder {
  readonly pauseBefore: string | null;
}

/** Lets a test act at an exact point of a job. */
export class StepPauses {
  #isPaused = false;

  /** Receives the service's reports. */
  readonly listener = (report: unknown): void => {
    if (report === 'paused') this.#isPaused = true;
  };

  get isPaused(): boolean {
    return this.#isPaused;
  }

  set(service: Service, pauseBefore: string | null): void {
    this.#isPaused = false;
    service.tell({ pauseBefore } satisfies PauseOrder);
  }
}
