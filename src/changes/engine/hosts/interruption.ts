import type { FreezeGuard } from '../../freeze/freeze-watch.ts';

/** How long the current step may continue after the service was told to stop. The whole shutdown may take 30 s. */
export const STEP_GRACE_MS = 20_000;

/** The current step took too long while the service was stopping. It runs again after the next start. */
export class CutOff extends Error {
  constructor() {
    super('Umpire is stopping, so the current step was interrupted');
  }
}

export interface InterruptionCauses {
  /** Aborted when the lease is lost. */
  readonly lost: AbortSignal;
  readonly freeze: FreezeGuard;
  /** Aborted when the service should stop: the job ends after the current step, or within it once the grace period is over. */
  readonly stop: AbortSignal;
}

/** Combines everything that can interrupt a step into one signal, whose reason tells the cause. */
export class Interruption implements Disposable {
  readonly signal: AbortSignal;
  private readonly cutOff = new AbortController();
  private readonly freeze: FreezeGuard;
  private readonly stop: AbortSignal;
  private timer: NodeJS.Timeout | null = null;

  constructor({ lost, freeze, stop }: InterruptionCauses) {
    this.freeze = freeze;
    this.stop = stop;
    this.signal = AbortSignal.any([lost, freeze.signal, this.cutOff.signal]);
    if (stop.aborted) this.beginGrace();
    else stop.addEventListener('abort', this.beginGrace, { once: true });
  }

  private readonly beginGrace = (): void => {
    this.timer = setTimeout(() => this.cutOff.abort(new CutOff()), STEP_GRACE_MS);
  };

  [Symbol.dispose](): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.stop.removeEventListener('abort', this.beginGrace);
    this.freeze[Symbol.dispose]();
  }
}
