import assert from 'node:assert';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest';

type Hook = (work: () => Promise<void>) => void;
type Endable = Partial<Record<typeof Symbol.asyncDispose | typeof Symbol.dispose | 'close', () => unknown>>;

/** Forwards to an object that does not exist yet when Vitest collects the tests. */
const proxyOf = <T extends object>(current: () => T): T =>
  new Proxy({} as T, {
    get: (_, key) => {
      const value: unknown = Reflect.get(current(), key);
      // A method cannot reach private fields through a proxy.
      return typeof value === 'function' && !Object.hasOwn(current(), key) ? value.bind(current()) : value;
    },
    set: (_, key, value) => Reflect.set(current(), key, value),
    has: (_, key) => key in current(),
    ownKeys: () => Reflect.ownKeys(current()),
    getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(current(), key),
    defineProperty: (_, key, descriptor) => Reflect.defineProperty(current(), key, descriptor),
  });

const startedIn =
  (before: Hook, after: Hook) =>
  <T extends object>(start: () => T | Promise<T>): T => {
    let started: (T & Endable) | undefined;
    before(async () => {
      started = await start();
    });
    after(async () => {
      await (started?.[Symbol.asyncDispose] ?? started?.[Symbol.dispose] ?? started?.close)?.call(started);
    });
    return proxyOf(() => started ?? assert.fail('used before its hook has started it'));
  };

/** Starts something before each test of this suite. Afterwards, it is disposed of or closed, the last started first. */
export const forEachTest = startedIn(beforeEach, afterEach);

/** Like `forEachTest`, but the tests of this suite share one. */
export const forAllTests = startedIn(beforeAll, afterAll);

const remove = (directory: string): void => rmSync(directory, { recursive: true, force: true });

/** A new directory, which is removed after the tests of this suite. */
export const directoryForAllTests = (): string => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-'));
  afterAll(() => remove(directory));
  return directory;
};

/** A directory that is empty when each test of this suite begins. */
export const directoryForEachTest = (): string => {
  const directory = directoryForAllTests();
  beforeEach(() => {
    remove(directory);
    mkdirSync(directory, { mode: 0o700 });
  });
  return directory;
};
