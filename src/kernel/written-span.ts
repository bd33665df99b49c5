import type { Language } from './language.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from './time.ts';

const UNITS = [
  ['day', DAY_MS],
  ['hour', HOUR_MS],
  ['minute', MINUTE_MS],
] as const;

/**
 * `12 minutes`, `3 Stunden`, for sentences.
 * @param round an upper bound must be rounded up
 */
export const writtenSpan = (ms: number, language: Language, round: (count: number) => number = Math.round): string => {
  const [unit, length] = UNITS.find(([, one]) => ms >= 2 * one) ?? ['second', SECOND_MS];
  return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' }).format(
    Math.max(1, round(ms / length)),
  );
};
