import { answer, type Sections } from './sections.ts';

/**
 * The time of a host in milliseconds; null if unknown. The seconds are followed by three digits of milliseconds, or else by nanoseconds,
 * whose leading zeros the `date` of uutils 0.8 may drop.
 */
export const clockIn = (sections: Sections): number | null => {
  const [, seconds, fraction] = /^(\d{10})(\d{1,9})$/.exec(answer(sections, 'clock') ?? '') ?? [];
  if (seconds === undefined || fraction === undefined) return null;
  return Number(seconds + (fraction.length === 3 ? fraction : fraction.padStart(9, '0').slice(0, 3)));
};
