import { instant, type Clock } from '../../../../src/kernel/time.ts';
import type { CommandObserver, CommandRecord } from '../../../../src/platform/ssh/transcript.ts';
import { SshFailure, type SshFailureCode } from '../../../../src/platform/ssh/ssh-failure.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';

/** A clock that stands still. */
export const NOON = instant(Date.UTC(2026, 10, 22, 12));
export const standingClock: Clock = { now: () => NOON };

/** An observer that keeps all records. */
export const recorder = (): { records: CommandRecord[]; onCommand: CommandObserver } => {
  const records: CommandRecord[] = [];
  return { records, onCommand: (record) => void records.push(record) };
};

export interface Failing {
  readonly code: SshFailureCode;
  readonly failure: SshFailure;
  /** For upper bounds: without the time spent waiting for a processor. */
  readonly tookMs: number;
  /** For lower bounds. */
  readonly elapsedMs: number;
}

/** How the work failed and after how long. Anything but a typed failure is an error. */
export const failing = async (work: Promise<unknown>): Promise<Failing> => {
  const begun = performance.now();
  const begunUnhindered = unhinderedMs();
  const cause = await work.then(
    () => new Error('it did not fail'),
    (error: unknown) => error,
  );
  if (!(cause instanceof SshFailure)) throw cause;
  return {
    code: cause.code,
    failure: cause,
    tookMs: unhinderedMs() - begunUnhindered,
    elapsedMs: performance.now() - begun,
  };
};

/** Polls until the condition holds; false if it still does not after `patienceMs`. */
export const eventually = async (holds: () => boolean, patienceMs = 50_000): Promise<boolean> => {
  const begun = performance.now();
  while (!holds()) {
    if (performance.now() - begun > patienceMs) return false;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  return true;
};
