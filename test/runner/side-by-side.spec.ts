import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sideBySide } from './side-by-side.ts';

interface Work {
  readonly size: number;
  readonly turns: number;
}

const anyWorks = fc.array(fc.record({ size: fc.integer({ min: 1, max: 9 }), turns: fc.integer({ max: 5, min: 0 }) }), {
  maxLength: 12,
});
const anyRoom = fc.integer({ min: 1, max: 20 });

describe('Tasks that run side by side', () => {
  it('are each done once, never more at once than there is room for', () =>
    fc.assert(
      fc.property(anyWorks, anyRoom, async (works, room) => {
        const underWay: Work[] = [];
        const begun: Work[] = [];
        const results = await sideBySide(
          works,
          room,
          ({ size }) => size,
          async (work) => {
            begun.push(work);
            underWay.push(work);
            const size = underWay.reduce((sum, one) => sum + one.size, 0);
            expect(underWay.length === 1 || size <= room).toBe(true);
            for (let turn = 0; turn < work.turns; turn++) await Promise.resolve();
            underWay.splice(underWay.indexOf(work), 1);
            return work;
          },
        );
        expect(results).toEqual(works);
        expect(new Set(begun).size).toBe(works.length);
      }),
    ));

  it('start in order, but a small one overtakes a large one that does not fit', async () => {
    const begun: string[] = [];
    const sizes: Readonly<Record<string, number>> = { large: 3, huge: 4, small: 1, last: 1 };
    await sideBySide(
      Object.keys(sizes),
      4,
      (name) => sizes[name] ?? 0,
      (name) => Promise.resolve(void begun.push(name)),
    );
    expect(begun).toEqual(['large', 'small', 'last', 'huge']);
  });
});
