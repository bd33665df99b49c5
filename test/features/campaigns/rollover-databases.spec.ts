import { expect, it } from 'vitest';
import { onEachDatabase } from '../each-database.ts';
import { startRolloverApp } from './rollover-app.ts';

onEachDatabase('a rollover', (start) => {
  it('runs from its first phase to its last on stored state alone', async () => {
    const app = await startRolloverApp(start);
    try {
      const { state, rollover } = await app.settle(await app.begin());
      expect([state, rollover.phases.map((phase) => phase.state)]).toEqual(['done', Array(4).fill('done')]);
      expect(app.did).toHaveLength(3 * 4 + 3);
    } finally {
      await app.close();
    }
  });
});
