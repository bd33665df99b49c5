/** @module-tag thorough */
import { beforeEach, expect, it } from 'vitest';
import { HOUR_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { codesOf, DOWN, sourcesOf, startWellApp, type Outputs } from './sources.ts';

/** Longer than any view stays fresh. */
const AHEAD_MS = 20 * HOUR_MS;

const withoutQnetd = (outputs: Outputs): Outputs => ({ ...outputs, status: DOWN, clients: DOWN });

onEachDatabase('a clock that was ahead and is set back', (start) => {
  const { rows, state, instance, saying, keep } = sourcesOf(() => app);
  const everybody = async () => [await saying('arbiter'), await saying(1), await saying(2)];
  const shown = async () => (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body;

  const app = forEachTest(() => startWellApp(start));
  beforeEach(async () => {
    app.clock.advance(AHEAD_MS);
    await keep(...(await everybody()));
    expect(await state()).toMatchObject({ state: 'ok' });
  });

  it('delays neither new readings nor alerts', async () => {
    const well = await everybody();
    const fault = await saying('arbiter', withoutQnetd);
    app.clock.advance(-AHEAD_MS);
    const at = app.clock.now();
    await keep(...[fault, ...well.slice(1)].map((reading) => ({ ...reading, at })));
    expect(await state()).toMatchObject({ state: 'at-risk', since: at, judgedAt: at, evaluateAt: at });
    expect(await instance()).toMatchObject({ state: 'degraded', since: at, evaluateAt: at });
    expect(codesOf((await shown()) as never)).toContain('qnetd_down');
  });

  it('leaves no stored timestamp in the future, even if nothing has changed', async () => {
    const well = await everybody();
    app.clock.advance(-AHEAD_MS);
    const at = app.clock.now();
    await keep(...well.map((reading) => ({ ...reading, at })));
    const row = await state();
    expect(row).toMatchObject({ state: 'ok', judgedAt: at, evaluateAt: at });
    expect(row?.since).toBeLessThanOrEqual(at);
    const transitions = await rows(VoteTransition);
    expect(transitions.filter((transition) => transition.at > at)).toEqual([]);
  });

  it('does not treat the old readings as the newest once the clock catches up', async () => {
    const well = await everybody();
    app.clock.advance(-AHEAD_MS);
    await keep(...well.map((reading) => ({ ...reading, at: app.clock.now() })));
    app.clock.advance(AHEAD_MS + SECOND_MS);
    expect(await shown()).toMatchObject({
      state: 'unknown',
      sources: [{ fresh: false }, { fresh: false }, { fresh: false }],
    });
  });
});
