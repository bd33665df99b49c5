import { setTimeout as wait } from 'node:timers/promises';
import { Unreachable } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import type { Session } from '../session.ts';

/** Ages move, and a state can become unknown, without any event. */
const AT_LEAST_EVERY_MS = 15 * SECOND_MS;

/**
 * Shows something again after each change, until the user ends it. While the service is away, a screen says so instead of
 * showing the last state.
 * @param clusterId ignore the changes of all other clusters
 */
export const keepShowing = async (
  { umpire, terminal }: Session,
  show: () => Promise<unknown>,
  clusterId?: string,
): Promise<never> => {
  let wake = new AbortController();
  const listen = async (): Promise<never> => {
    const events = umpire.events.follow({ types: 'vote,cluster,alert,freeze' }, { onConnection: () => wake.abort() });
    for await (const { data } of events)
      if (clusterId === undefined || !('id' in data) || data.id === clusterId) wake.abort();
    throw new Unreachable('The stream of events has ended.');
  };
  const repeat = async (): Promise<never> => {
    for (;;) {
      wake = new AbortController();
      if (process.stdout.isTTY) process.stdout.write('\x1b[H\x1b[2J');
      await show().catch((thrown: unknown) => {
        if (!(thrown instanceof Unreachable)) throw thrown;
        terminal.say('Umpire does not answer. The votes continue without it.');
      });
      await wait(SECOND_MS);
      await wait(AT_LEAST_EVERY_MS, null, { signal: wake.signal }).catch(() => undefined);
    }
  };
  return Promise.race([listen(), repeat()]);
};
