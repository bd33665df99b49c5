/** @module-tag thorough */
import { expect, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { codesOf, sourcesOf, startWellApp } from './sources.ts';

onEachDatabase('a judgement that comes late', (start) => {
  const { rows, state, saying, keep, sweep } = sourcesOf(() => app);
  const everybody = async () => [await saying('arbiter'), await saying(1), await saying(2)];
  const gaps = async () => (await rows(VoteTransition)).filter((one) => codesOf(one).includes('vote_not_watched'));

  const app = forEachTest(() => startWellApp(start));

  it('leaves no gap in the history if all hosts were read throughout', async () => {
    const { freshUntil } = (await state()) ?? expect.fail('it was never judged');
    for (let looks = 0; looks < 5; looks += 1) {
      app.clock.advance(10 * MINUTE_MS);
      await keep(...(await everybody()));
    }
    expect(app.clock.now() - (freshUntil ?? 0)).toBeGreaterThan(30 * MINUTE_MS);
    await sweep();
    expect(await gaps()).toEqual([]);
    const now = await state();
    expect(now).toMatchObject({ state: 'ok' });
    expect(now?.freshUntil).toBeGreaterThan(app.clock.now());
  });

  it('leaves a gap if the arbiter was not read for a while', async () => {
    const { freshUntil } = (await state()) ?? expect.fail('it was never judged');
    app.clock.advance(60 * MINUTE_MS);
    await keep(...(await everybody()));
    expect(await gaps()).toMatchObject([{ at: freshUntil, to: 'unknown' }]);
  });
});
