import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { ChangeTurns } from '../../../src/inventory/hosts/change-turns.ts';

const line = () => {
  const turns = new ChangeTurns();
  const running = new Map<string, PromiseWithResolvers<void>>();
  const add = (name: string, signal = new AbortController().signal): Promise<unknown> =>
    turns
      .run(name === 'long', signal, () => {
        const change = Promise.withResolvers<void>();
        running.set(name, change);
        return change.promise.finally(() => running.delete(name));
      })
      .catch((thrown: unknown) => thrown);
  const runningAfter = async (...ended: string[]): Promise<string> => {
    for (const name of ended) running.get(name)?.resolve();
    await settle();
    return [...running.keys()].join(' ');
  };
  return { add, running, runningAfter };
};

describe('the changes of one host', () => {
  it('run four at a time, in their order, however they end', async () => {
    const { add, running, runningAfter } = line();
    for (const name of 'abcdef') void add(name);
    expect(await runningAfter()).toBe('a b c d');
    expect(await runningAfter('b')).toBe('a c d e');
    running.get('a')?.reject(new Error('refused'));
    expect(await runningAfter()).toBe('c d e f');
  });

  it('let a long one run alone, and do not pass it', async () => {
    const { add, runningAfter } = line();
    for (const name of ['a', 'long', 'b', 'c']) void add(name);
    expect(await runningAfter()).toBe('a');
    expect(await runningAfter('a')).toBe('long');
    expect(await runningAfter('long')).toBe('b c');
  });

  it('stop waiting when their job is interrupted, and never run (invariant 29)', async () => {
    const { add, runningAfter } = line();
    const freeze = new AbortController();
    void add('a');
    const interrupted = add('long', freeze.signal);
    void add('b');
    freeze.abort('frozen');
    expect(await interrupted).toBe('frozen');
    expect(await add('c', freeze.signal)).toBe('frozen');
    expect(await runningAfter()).toBe('a b');
    expect(await runningAfter('a', 'b')).toBe('');
  });
});
