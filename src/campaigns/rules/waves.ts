import type { CampaignPace } from './campaign.ts';

/** The size of each wave, canaries first; the sum is `count`. */
export const waveSizes = (count: number, { canaries, growth, largestWave }: CampaignPace): readonly number[] => {
  const sizes: number[] = [];
  let left = count;
  for (let size = canaries; left > 0; size = Math.min(largestWave, Math.max(size, Math.floor(size * growth)))) {
    const next = Math.min(left, size);
    sizes.push(next);
    left -= next;
  }
  return sizes;
};

/**
 * Assigns each target to a wave.
 * @param targets in the order in which they should be changed, canaries first
 */
export const intoWaves = <T>(
  targets: readonly T[],
  pace: CampaignPace,
): readonly { readonly target: T; readonly wave: number }[] => {
  const waves = waveSizes(targets.length, pace).flatMap((size, wave) => Array.from({ length: size }, () => wave));
  return targets.map((target, index) => ({ target, wave: waves[index] ?? 0 }));
};
