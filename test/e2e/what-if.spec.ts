import { expect, it } from 'vitest';
import { inSlice } from '../runner/slice.ts';
import { OPTIONS, predictions, type Story } from './predictions.ts';
import { describeWorld } from './world.ts';

const MORE_STORIES: readonly Story[] = [
  [
    { off: 1, survives: 1 },
    { arbiter: 'cut', survives: 0 },
  ],
  [{ stopDevice: 1 }, { off: 1, survives: 0 }],
  [{ cutFromArbiter: 1 }, { split: [1], survives: 0 }, { off: 2, survives: 0 }],
  [{ stopDevice: 2 }, { arbiter: 'cut', survives: 0 }, { split: [1], survives: 0 }],
  [
    { split: [1], survives: 1 },
    { off: 1, survives: 0 },
  ],
];

describeWorld('A prediction and the failure that follows it (invariant 35)', OPTIONS, (world) => {
  const { playAll, loseArbiter, umpire } = predictions(world);

  it('agree when the survivor has no device', () => playAll('duo', [[{ stopDevice: 1 }, { off: 2, survives: 0 }]]));

  it('agree in more states, healthy and damaged', { tags: ['thorough'], timeout: 1_800_000 }, () =>
    playAll('duo', inSlice(MORE_STORIES)),
  );

  it('agree when the arbiter loses power, and after that', () =>
    loseArbiter([{ name: 'duo', survives: 1, afterwards: [{ off: 2, survives: 0 }] }]));

  it('is unknown for a cluster that Umpire cannot read, unless a healthy one is asked for', async () => {
    await world().lab.partition(['controller'], ['duo-1']);
    await expect
      .poll(() => umpire('what-if', 'duo', '--down', 'duo-2'), { timeout: 90_000, interval: 3_000 })
      .toMatchObject({ exitCode: 3, out: expect.stringContaining('none of its nodes was read recently') });
    expect(await umpire('vote', 'duo')).toMatchObject({ exitCode: 3, out: expect.not.stringContaining('survives') });
    expect(await umpire('restart-safe', 'arbiter')).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/^Unknown:/),
    });
    expect(await umpire('what-if', 'duo', '--down', 'duo-2', '--healthy')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^If it were healthy: duo .* keeps quorum on duo-1\./),
    });
  });
});
