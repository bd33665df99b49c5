import type { Language } from './language.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from './time.ts';

const UNITS = {
  day: { ms: DAY_MS, symbol: 'd' },
  hour: { ms: HOUR_MS, symbol: 'h' },
  minute: { ms: MINUTE_MS, symbol: 'min' },
  second: { ms: SECOND_MS, symbol: 's' },
} as const;

type Unit = keyof typeof UNITS;

interface Style {
  /** Without one, the units are symbols. */
  readonly language?: Language;
  readonly unitDisplay?: 'long' | 'short';
  /** Rounds the count of the last unit. */
  readonly round?: (count: number) => number;
}

/** The units from the largest one that fits into the duration this often, down to seconds. */
export const unitsFor = (ms: number, often: number): Unit[] =>
  (Object.keys(UNITS) as Unit[]).filter((unit) => unit === 'second' || ms >= often * UNITS[unit].ms);

/** `1 h 5 min`, `2 Stunden 5 Minuten`. Leaves out a unit whose count is 0, unless the whole duration is. */
export const inUnits = (ms: number, units: readonly Unit[], style: Style = {}): string => {
  const { language, unitDisplay = 'long', round = Math.round } = style;
  const last = units.at(-1) ?? 'second';
  const written = (count: number, unit: Unit): string =>
    language
      ? new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay }).format(count)
      : `${count} ${UNITS[unit].symbol}`;
  let rest = round(ms / UNITS[last].ms) * UNITS[last].ms;
  const parts = units.flatMap((unit) => {
    const count = Math.floor(rest / UNITS[unit].ms);
    rest -= count * UNITS[unit].ms;
    return count > 0 ? written(count, unit) : [];
  });
  return parts.join(' ') || written(0, last);
};

/**
 * `12 minutes`, `3 Stunden`, for sentences.
 * @param round an upper bound must be rounded up
 */
export const writtenSpan = (ms: number, language: Language, round: Style['round'] = Math.round): string =>
  inUnits(Math.max(SECOND_MS, ms), unitsFor(ms, 2).slice(0, 1), { language, round });
