import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { USUAL_PACE } from '../../../../src/campaigns/rules/campaign.ts';
import { intoWaves, waveSizes } from '../../../../src/campaigns/rules/pace.ts';
import { anyPace } from './members.ts';

describe('the waves of a campaign', () => {
  it.each([
    [0, []],
    [1, [1]],
    [2, [1, 1]],
    [10, [1, 2, 4, 3]],
    [100, [1, 2, 4, 8, 16, 25, 25, 19]],
  ])('of %i targets are %j', (count, sizes) => {
    expect(waveSizes(count, USUAL_PACE)).toEqual(sizes);
  });

  it('contain every target once, in the given order, and only the last one can be smaller', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 500 }), anyPace, (count, pace) => {
        const targets = Array.from({ length: count }, (_, index) => index);
        const waves = intoWaves(targets, pace);
        expect(waves.map(({ target }) => target)).toEqual(targets);
        const sizes = waveSizes(count, pace);
        expect(sizes.reduce((sum, size) => sum + size, 0)).toBe(count);
        expect(sizes.slice(0, -1)).toEqual(sizes.slice(0, -1).toSorted((a, b) => a - b));
        expect(Math.max(0, ...sizes)).toBeLessThanOrEqual(Math.max(pace.largestWave, pace.canaries));
        expect(sizes[0] ?? 0).toBeLessThanOrEqual(pace.canaries);
      }),
    );
  });
});
