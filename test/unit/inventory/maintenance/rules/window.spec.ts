import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  countsFor,
  coveredMs,
  coversAt,
  type MaintenanceWindow,
} from '../../../../../src/inventory/maintenance/rules/window.ts';
import { instant } from '../../../../../src/kernel/time.ts';

const window = (from: number, to: number, createdAt: number): MaintenanceWindow => ({
  from: instant(from),
  to: instant(to),
  createdAt: instant(createdAt),
});

describe('a maintenance window', () => {
  it('counts only for outages that begin at or after its creation', () => {
    const made = window(0, 100, 50);
    expect([49, 50, 51].map((at) => countsFor(made, instant(at)))).toEqual([false, true, true]);
  });

  it('includes its start and excludes its end', () => {
    const made = window(10, 20, 0);
    expect([9, 10, 19, 20].map((at) => coversAt(made, instant(at)))).toEqual([false, true, true, false]);
  });

  it('covers each moment once, however many overlap', async () => {
    const stretches = fc.array(fc.tuple(fc.integer({ min: 0, max: 60 }), fc.integer({ min: 0, max: 60 })));
    await fc.assert(
      fc.property(
        stretches,
        fc.integer({ min: 0, max: 30 }),
        fc.integer({ min: 0, max: 30 }),
        (pairs, from, length) => {
          const windows = pairs.map(([begin, end]) => window(begin, end, 0));
          const to = from + length;
          const moments = Array.from({ length }, (_, index) => instant(from + index));
          const covered = moments.filter((at) => windows.some((one) => coversAt(one, at))).length;
          expect(coveredMs(windows, instant(from), instant(to))).toBe(covered);
        },
      ),
    );
  });
});
