import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { RebootLock } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { User, type Ran, type Running } from '../../cli/user.ts';
import { ADMIN_TOKEN, type TestApp } from '../app.ts';

/** The operator's command: a line of shell, which is noted in the file `ran`. */
export const commandOf = (line = 'true'): string[] => [
  '--',
  'sh',
  '-c',
  `echo "$UMPIRE_CLUSTER $UMPIRE_NODE" >>ran; ${line}`,
];

/** For `commandOf`: the command lasts until the test has written the file `go`. */
export const UNTIL_GO = 'echo working; until [ -e go ] || [ ! -e ran ]; do sleep 0.1; done';

export class Operator extends User {
  readonly #started: Running[] = [];

  constructor({ url }: TestApp, env: Record<string, string> = {}, command?: readonly string[]) {
    super({ UMPIRE_URL: url, UMPIRE_TOKEN: ADMIN_TOKEN, ...env }, command);
  }

  override start(...args: string[]): Running {
    const running = super.start(...args);
    this.#started.push(running);
    return running;
  }

  /** After a failed test, the command would wait an hour for Umpire. */
  override [Symbol.dispose](): void {
    for (const { process } of this.#started) process.kill('SIGKILL');
    super[Symbol.dispose]();
  }

  /** The cluster and the node of each run of the command. */
  get ran(): string[] {
    const path = join(this.home, 'ran');
    return existsSync(path) ? readFileSync(path, 'utf8').trimEnd().split('\n') : [];
  }
}

/** Oldest first. */
export const locksIn = async ({ admin }: TestApp): Promise<RebootLock[]> =>
  (await admin.get('/v1/reboot-locks').expect(200)).body.items.toReversed();

/**
 * Runs the loop of the locks until the command has ended.
 * @param onRelease called once for each granted lock whose release is asked for, before Umpire looks at its node
 */
export const toItsEnd = async (
  app: TestApp,
  running: Running,
  onRelease?: (lock: RebootLock) => void,
): Promise<Ran> => {
  const seen = new Set<string>();
  while (running.process.exitCode === null) {
    const held = (await locksIn(app)).filter(({ endedAt }) => endedAt === null);
    for (const lock of held.filter(({ id, state, grantedAt }) => state === 'returning' && grantedAt && !seen.has(id))) {
      seen.add(lock.id);
      onRelease?.(lock);
    }
    const { body: jobs } = await app.admin.get('/v1/jobs').expect(200);
    const isIdle = jobs.items.every(({ endedAt }: { endedAt: string | null }) => endedAt !== null);
    if (isIdle && held.some(({ state }) => state !== 'granted')) {
      app.clock.advance(10 * SECOND_MS);
      await app.tick('continue-locks');
    }
    await wait(200);
  }
  return running.ended();
};
