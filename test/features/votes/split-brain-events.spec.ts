import { expect, it, onTestFinished } from 'vitest';
import type { ClusterEvent } from '../../../client/umpire.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { learn, noQuorum } from '../incidents/outages.ts';

it('the list of events has split brains, unless a filter leaves them out', async () => {
  const app = await startAlertsApp();
  onTestFinished(() => app.close());
  const begun = app.clock.now();
  app.clock.advance(MINUTE_MS);
  await learn(app, begun, [noQuorum(10, 20), { kind: 'split_brain', from: 30, to: 40 }]);
  const kinds = async (query: string): Promise<string[]> => {
    const { body } = await app.admin.get(`/v1/cluster-events?${query}`).expect(200);
    return (body.items as ClusterEvent[]).map(({ kind }) => kind);
  };

  expect(await kinds('')).toEqual(['split_brain', 'no_quorum']);
  expect(await kinds('withSplitBrains=true')).toEqual(['split_brain', 'no_quorum']);
  expect(await kinds('withSplitBrains=false')).toEqual(['no_quorum']);
  expect(await kinds('withSplitBrains=false&kind=split_brain')).toEqual(['split_brain']);
});
