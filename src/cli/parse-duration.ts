import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../kernel/time.ts';

const UNITS_MS: readonly (readonly [RegExp, number])[] = [
  [/^s(ec(ond)?s?)?$/, SECOND_MS],
  [/^m(in(ute)?s?)?$/, MINUTE_MS],
  [/^h((ou)?rs?)?$/, HOUR_MS],
  [/^d(ays?)?$/, DAY_MS],
  [/^w(eeks?)?$/, 7 * DAY_MS],
];

/** `90s`, `1h30m`, `2 days`. @returns null for anything else */
export const parseDuration = (text: string): number | null => {
  const parts = [...text.toLowerCase().matchAll(/\s*(\d+(?:\.\d+)?)\s*([a-z]+)|./gs)];
  const total = parts.reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNITS_MS.find(([name]) => name.test(unit))?.[1] ?? NaN),
    0,
  );
  return total > 0 && total <= 3_660 * DAY_MS ? total : null;
};
