import { describe, test as plain, type TestAPI } from 'vitest';
import type { WorkContext, WorkOutcome } from '../../../../src/platform/queue/queue.ts';
import { recovering } from './conformance/recovering.ts';
import { scheduling } from './conformance/scheduling.ts';
import { sharing } from './conformance/sharing.ts';
import { stopping } from './conformance/stopping.ts';
import { waking } from './conformance/waking.ts';
import { eventually } from './eventually.ts';
import { Opened, type SharedStore, type Store } from './stores.ts';

export type Process = (id: string, context: WorkContext) => Promise<WorkOutcome>;

/** The fixtures of a conformance test. */
export interface Given<S extends Store = Store> {
  readonly store: S;
  /** Opens the queue as another process would; it is closed after the test. */
  readonly open: () => Promise<Opened>;
  /** Opens the queue and starts one processor, for the name `poll`. */
  readonly start: (process: Process, concurrency?: number, lockMs?: number) => Promise<Opened>;
}

export type QueueTest<S extends Store = Store> = TestAPI<{ given: Given<S> }>;

const given = async <S extends Store>(store: S, use: (given: Given<S>) => Promise<void>): Promise<void> => {
  const all: Opened[] = [];
  const open = async (lockMs?: number): Promise<Opened> => {
    const opened = await Opened.on(store, lockMs);
    all.push(opened);
    return opened;
  };
  const start = async (process: Process, concurrency = 4, lockMs?: number): Promise<Opened> => {
    const opened = await open(lockMs);
    opened.queue.register({ name: 'poll', concurrency, process });
    opened.queue.start();
    await eventually('it answers', async () => (await opened.queue.ping()).ok);
    return opened;
  };
  await use({ store, open, start });
  await Promise.all(all.map((opened) => opened.close()));
  await store.end();
};

const testOn = <S extends Store>(make: () => Promise<S>): QueueTest<S> =>
  plain.extend<{ given: Given<S> }>({
    // Vitest reads a fixture's dependencies from this pattern; this one has none.
    given: async ({}, use) => given(await make(), use),
  });

/**
 * What every queue guarantees. The tests run one at a time: a queue refuses what its store does not answer within seconds, and on a
 * busy machine tests in one process would delay each other by that much.
 */
export const guaranteesOf = (make: () => Promise<Store>): void => {
  const it = testOn(make);
  for (const [theme, guarantees] of Object.entries({ waking, scheduling, stopping }))
    describe(theme, () => guarantees(it));
};

/** Additional guarantees of a queue that several processes share. */
export const sharedGuaranteesOf = (make: () => Promise<SharedStore>): void => {
  guaranteesOf(make);
  const it = testOn(make);
  for (const [theme, guarantees] of Object.entries({ sharing, recovering })) describe(theme, () => guarantees(it));
};
