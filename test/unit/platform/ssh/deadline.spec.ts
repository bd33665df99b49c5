import { describe, expect, it } from 'vitest';
import { within } from '../../../../src/platform/ssh/deadline.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';

const endings = { timedOut: () => new Error('timed out'), aborted: () => new Error('aborted') };
const never = (): Promise<never> => new Promise(() => undefined);
const after = (ms: number): Promise<string> => new Promise((resolve) => setTimeout(() => resolve('done'), ms));

describe('work within a deadline', () => {
  it('returns its value, or its own error', async () => {
    await expect(within({ timeoutMs: 1_000 }, endings, () => after(10))).resolves.toBe('done');
    await expect(within({ timeoutMs: 1_000 }, endings, () => Promise.reject(new Error('own')))).rejects.toThrow('own');
  });

  it('ends at the deadline, whatever the work does (invariant 28)', async () => {
    const begun = unhinderedMs();
    await expect(within({ timeoutMs: 50 }, endings, never)).rejects.toThrow('timed out');
    expect(unhinderedMs() - begun).toBeLessThan(1_000);
  });

  it('takes an answer that could not be read while the process stalled', async () => {
    const work = async (): Promise<string> => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100);
      return after(20);
    };
    await expect(within({ timeoutMs: 10 }, endings, work)).resolves.toBe('done');
  });

  it('ends when aborted (invariant 29)', async () => {
    const freeze = new AbortController();
    setTimeout(() => freeze.abort(), 20);
    await expect(within({ timeoutMs: 5_000, signal: freeze.signal }, endings, never)).rejects.toThrow('aborted');
  });

  it('never starts if already aborted', async () => {
    let begun = false;
    const work = (): Promise<void> => {
      begun = true;
      return Promise.resolve();
    };
    await expect(within({ timeoutMs: 50, signal: AbortSignal.abort() }, endings, work)).rejects.toThrow('aborted');
    expect(begun).toBe(false);
  });

  it('leaves no listener on the signal, which outlives it', async () => {
    const { signal } = new AbortController();
    let listeners = 0;
    const counting = Object.assign(Object.create(signal) as AbortSignal, {
      addEventListener: () => (listeners += 1),
      removeEventListener: () => (listeners -= 1),
    });
    await within({ timeoutMs: 50, signal: counting }, endings, () => Promise.resolve());
    await within({ timeoutMs: 10, signal: counting }, endings, never).catch(() => undefined);
    expect(listeners).toBe(0);
  });

  it('ignores a failure after the work was abandoned', async () => {
    const late = Promise.withResolvers<never>();
    await expect(within({ timeoutMs: 10 }, endings, () => late.promise)).rejects.toThrow('timed out');
    late.reject(new Error('too late to matter'));
    await after(5);
  });
});
