import type { Logger } from '@nestjs/common';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Repeat } from '../../../../src/platform/clock/loops.ts';

describe('repeated work', () => {
  const logged: unknown[] = [];
  const log = { error: (what: unknown) => logged.push(what) } as unknown as Logger;
  const repeat = (run: (signal: AbortSignal) => Promise<void>): Repeat =>
    new Repeat({ everyMs: 1_000, what: 'the work', log, run });

  beforeEach(() => {
    logged.length = 0;
    vi.useFakeTimers();
  });
  afterEach(() => void vi.useRealTimers());

  it('runs at its interval, without overlapping', async () => {
    const ends: (() => void)[] = [];
    const work = repeat(() => new Promise((resolve) => ends.push(resolve)));
    work.start();
    await vi.advanceTimersByTimeAsync(3_000);
    expect(ends).toHaveLength(1);
    ends[0]?.();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(ends).toHaveLength(2);
    ends[1]?.();
    await work.stop();
  });

  it.each([
    { runMs: 100, runs: 60 },
    { runMs: 2_000, runs: 6 },
    { runMs: 25_000, runs: 2 },
  ])('with a share of a fifth, begins $runs runs of $runMs ms in a minute', async ({ runMs, runs }) => {
    const run = vi.fn(() => new Promise<void>((resolve) => setTimeout(resolve, runMs)));
    new Repeat({ everyMs: 1_000, maxShare: 0.2, what: 'the work', log, run }).start();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(run).toHaveBeenCalledTimes(runs);
  });

  it('logs a failure and continues', async () => {
    const run = vi
      .fn()
      .mockRejectedValueOnce(new Error('no disk'))
      .mockRejectedValueOnce('odd')
      .mockResolvedValue(undefined);
    const work = repeat(run);
    work.start();
    await vi.advanceTimersByTimeAsync(3_000);
    expect(run).toHaveBeenCalledTimes(3);
    expect(logged).toEqual([new Error('no disk'), new Error('the work failed')]);
    await work.stop();
  });

  it('on stop aborts the current run, waits for it, logs nothing, and starts no other', async () => {
    const run = vi.fn(
      (signal: AbortSignal) =>
        new Promise<void>((_, reject) => signal.addEventListener('abort', () => reject(new Error('cut off')))),
    );
    const work = repeat(run);
    work.start();
    await vi.advanceTimersByTimeAsync(1_000);
    await work.stop();
    await work.now();
    await vi.advanceTimersByTimeAsync(5_000);
    expect(run).toHaveBeenCalledTimes(1);
    expect(logged).toEqual([]);
  });

  it('processes items in batches, even if some fail', async () => {
    const work = repeat(() => Promise.resolve());
    let busy = 0;
    let most = 0;
    const done: number[] = [];
    await work.each([1, 2, 3, 4, 5], 2, async (item) => {
      most = Math.max(most, ++busy);
      await Promise.resolve();
      busy -= 1;
      if (item === 2) throw new Error('two');
      done.push(item);
    });
    expect(most).toBe(2);
    expect(done).toEqual([1, 3, 4, 5]);
    expect(logged).toEqual([new Error('two')]);
  });
});
