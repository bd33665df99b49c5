import { crc32 } from 'node:zlib';
import { chanceOf, type Chance } from '../faults/chance.ts';

/** Each part draws from a sequence of its own, so that one more draw in one part changes no other. */
export const chanceFor = (seed: number, part: string): Chance => chanceOf(crc32(`${seed} ${part}`));

/** In milliseconds. */
export const between = (chance: Chance, leastSeconds: number, mostSeconds: number): number =>
  Math.round(1_000 * (leastSeconds + chance() * (mostSeconds - leastSeconds)));

export const bytesFrom = (chance: Chance, size: number): Buffer =>
  Buffer.from(Array.from({ length: size }, () => chance() * 256));
