import { sha256 } from '../platform/crypto/digest.ts';
import type { Turn } from './members.ts';

const MOST_NAMED = 8;

/** One line for each wave. A wave may have a thousand clusters, so a digest identifies them. */
export const outlineOfWaves = (turns: readonly Turn[]): string[] =>
  [...Map.groupBy(turns, ({ wave }) => wave).values()].map((wave, at) => {
    const names = wave.slice(0, MOST_NAMED).map(({ target }) => target.name);
    const more = wave.length > MOST_NAMED ? ` and ${wave.length - MOST_NAMED} more` : '';
    const digest = sha256(wave.map(({ target }) => target.id).join()).slice(0, 16);
    return `wave ${at + 1} with ${names.join(', ')}${more} (${digest})`;
  });
