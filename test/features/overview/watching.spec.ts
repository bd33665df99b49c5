import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { Umpire } from '../../../client/umpire.ts';
import { VotesStore } from '../../../src/votes/store/votes.store.ts';
import { WatchVotes } from '../../../src/votes/watch/watch-votes.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { putInstanceState } from '../vote-rows.ts';
import { startFleetApp } from './fleet-app.ts';

const options = {
  config: { cadence: { arbiterEveryMs: 250, nodesEveryMs: 60_000 } },
  loops: ['watch-closely'],
} as const;

describe('while somebody follows the votes, the arbiter', () => {
  const app = forAllTests(() => startFleetApp(startApp, options));

  const setState = async (state: 'ok' | 'unreachable'): Promise<void> => {
    const { instanceId } = (await app.admin.get(`/v1/clusters/${app.id('Spedition Krüger/pve')}`)).body;
    await putInstanceState(app, { instanceId, arbiterId: app.arbiterId }, state);
  };

  it('is checked more often, unless it does not answer or the fleet is large', async () => {
    const check = vi.spyOn(WatchVotes.prototype, 'arbiterNow').mockResolvedValue();
    const count = vi.spyOn(VotesStore.prototype, 'countStates');
    const roundsBegin = async (rounds: number): Promise<void> => {
      count.mockClear();
      await expect.poll(() => count.mock.calls.length).toBeGreaterThanOrEqual(rounds);
    };
    const checksInNextRounds = async (): Promise<unknown[]> => {
      await roundsBegin(1);
      check.mockClear();
      await roundsBegin(2);
      return [...new Set(check.mock.calls.flat())];
    };
    await setState('ok');
    await wait(300);
    expect(count).not.toHaveBeenCalled();
    const stream = new Umpire({ url: app.url, token: ADMIN_TOKEN }).events.follow({ types: 'vote' });
    await stream.next();
    expect(await checksInNextRounds()).toEqual([app.arbiterId]);
    await setState('unreachable');
    expect(await checksInNextRounds()).toEqual([]);
    count.mockResolvedValue(501);
    await roundsBegin(1);
    await setState('ok');
    expect(await checksInNextRounds()).toEqual([]);
    await stream.return(null);
  });
});
