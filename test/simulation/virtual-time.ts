import crypto from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import { promisify } from 'node:util';
import { chanceFor } from './chances.ts';
import type { Callback } from './model/time.ts';
import { Scheduler, Timer } from './scheduler.ts';

/*
 * The service's `Clock` covers only the time of day. Timers and durations are Node's, so they are replaced for the whole thread, and for
 * good: a test that imports this needs a thread or a process of its own.
 */

const START = Date.parse('2026-11-23T08:00:00.000Z');

let scheduler = new Scheduler(() => () => 0);

const marked = (timer: Timer, run: Callback): Timer => Object.assign(timer, { isOfHosts: run.isOfHosts === true });

const cancel = (timer: unknown): void => {
  if (timer instanceof Timer) scheduler.cancel(timer);
};

const wait = (ms = 1, value?: unknown, { signal }: { signal?: AbortSignal } = {}): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const abort = (): void => {
      cancel(timer);
      reject(new DOMException('The operation was aborted', 'AbortError'));
    };
    const timer = scheduler.after(ms, () => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });

const replaceTimers = (): void => {
  Object.assign(globalThis, {
    setTimeout: (run: Callback, ms: number, ...args: unknown[]) =>
      marked(
        scheduler.after(ms, () => run(...args)),
        run,
      ),
    setInterval: (run: Callback, ms: number, ...args: unknown[]) =>
      marked(
        scheduler.every(ms, () => run(...args)),
        run,
      ),
    setImmediate: (run: Callback, ...args: unknown[]) => scheduler.soon(() => run(...args)),
    clearTimeout: cancel,
    clearInterval: cancel,
    clearImmediate: cancel,
  });
  Object.assign(timers.promises, {
    setTimeout: wait,
    setImmediate: () => new Promise<void>((resolve) => scheduler.soon(resolve)),
  });
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    scheduler.after(ms, () => controller.abort(new DOMException('The operation timed out', 'TimeoutError')));
    return controller.signal;
  };
};

const replaceClocks = (): void => {
  performance.now = () => scheduler.elapsedMs;
  Date.now = () => START + scheduler.elapsedMs;
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, target) => Reflect.construct(real, args.length > 0 ? args : [Date.now()], target),
  });
};

const atOnce =
  (work: (...args: never[]) => unknown) =>
  (...args: never[]) =>
    new Promise((resolve) => resolve(work(...args)));

/** Work in the thread pool would end at a virtual time that depends on the machine. So would the free space of its disk. */
const replaceThreadPool = (): void => {
  Object.assign(crypto, {
    generateKeyPair: Object.assign(() => undefined, { [promisify.custom]: atOnce(crypto.generateKeyPairSync) }),
  });
  Object.assign(fs.promises, {
    statfs: atOnce(() => ({ bsize: 4_096, blocks: 1e7, bfree: 9e6, bavail: 9e6 })),
    stat: atOnce(fs.statSync),
    readdir: atOnce(fs.readdirSync),
    readFile: atOnce(fs.readFileSync),
  });
};

replaceTimers();
replaceClocks();
replaceThreadPool();
syncBuiltinESMExports();

/** Does the work from the same moment each time. The timers of earlier work never fire. */
export const inVirtualTime = <Result>(seed: number, work: () => Promise<Result>): Promise<Result> => {
  scheduler = new Scheduler((ms) => chanceFor(seed, `timers of ${ms} ms`));
  return scheduler.drive(work());
};

/** As if the event loop of the service were blocked. */
export const stallService = (ms: number): void => scheduler.stall(ms);

/** For work that needs the real event loop, such as loading modules. No timer fires meanwhile. */
export const withTimeHeld = <Result>(work: () => Promise<Result>): Promise<Result> => scheduler.hold(work);
