/** @module-tag thorough */
import { describe, expect, it } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import type { NewReading } from '../../../src/votes/store/source.ts';
import { VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { sourcesOf, startWellApp, withoutTheVote, type Outputs } from './sources.ts';

const app = forEachTest(startWellApp);

const { rows, state, saying, keep, sweep } = sourcesOf(() => app);

const reporting = async (say: (outputs: Outputs) => Outputs = (same) => same): Promise<NewReading> => {
  const { source, ...reading } = await saying(1, say);
  return { ...reading, source: { ...source, kind: 'push' } as NewReading['source'] };
};

describe('a node whose reports keep changing', () => {
  it('lowers the state at once, and changes it no more often than every ten seconds in the long run', async () => {
    const before = (await rows(VoteTransition)).length;
    const bad = await reporting(withoutTheVote);
    const good = await reporting();
    app.clock.advance(SECOND_MS);
    await keep({ ...bad, at: app.clock.now() });
    expect(await state()).toMatchObject({ state: 'at-risk' });
    for (let seconds = 0; seconds < 300; seconds += 1) {
      app.clock.advance(SECOND_MS);
      await keep({ ...(seconds % 2 === 0 ? good : bad), at: app.clock.now() });
      await sweep();
    }
    expect((await rows(VoteTransition)).length - before).toBeLessThanOrEqual(6 + 300 / 10);
  });

  it('is judged by its latest report once the rate limit allows', async () => {
    const bad = await reporting(withoutTheVote);
    const good = await reporting();
    app.clock.advance(SECOND_MS);
    for (let reports = 0; reports < 7; reports += 1)
      await keep({ ...(reports % 2 === 0 ? bad : good), at: app.clock.now() });
    expect(await state()).toMatchObject({ state: 'ok' });
    await sweep();
    expect(await state()).toMatchObject({ state: 'ok' });
    app.clock.advance(MINUTE_MS);
    await sweep();
    expect(await state()).toMatchObject({ state: 'at-risk' });
  });

  it('does not delay the service’s own readings', async () => {
    const bad = await reporting(withoutTheVote);
    const good = await reporting();
    app.clock.advance(SECOND_MS);
    for (let reports = 0; reports < 10; reports += 1)
      await keep({ ...(reports % 2 === 0 ? bad : good), at: app.clock.now() });
    expect(await state()).toMatchObject({ state: 'ok' });
    await keep(await saying(2, withoutTheVote));
    expect(await state()).toMatchObject({ state: 'at-risk' });
  });
});
