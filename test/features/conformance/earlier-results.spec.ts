import { expect, it } from 'vitest';
import { DueChecks1764000094000 } from '../../../migrations/1764000094000-due-checks.ts';
import { ConformanceRow } from '../../../src/conformance/conformance.store.ts';
import { onEachEarlierDatabase } from '../access/earlier-data.ts';

const idOf = (number: number): string => `01900000-0000-7000-8000-${String(number).padStart(12, '0')}`;

const DUE = { result: 'failed', isDue: true };
const STORED = [
  [DUE, DUE, { result: 'met' }],
  [DUE, { result: 'failed' }],
  [DUE, { result: 'unknown', isDue: true }],
  [{ result: 'failed' }],
];

onEachEarlierDatabase('the conformance results of an earlier version', (upgrade) => {
  it('no longer count a check that is only due as failed', async () => {
    const app = await upgrade(DueChecks1764000094000, async (insert) => {
      for (const [index, checks] of STORED.entries())
        await insert('conformance_results', {
          subject_id: idOf(index),
          kind: 'cluster',
          arbiter_id: idOf(9),
          state: 'not-conformant',
          failed: checks.filter(({ result }) => result === 'failed').length,
          unseen: checks.filter(({ result }) => result === 'unknown').length,
          checks: JSON.stringify(checks),
          checked_at: 1_000,
          next_at: 2_000,
        });
    });
    const order = { subjectId: 'ASC' } as const;
    const rows = await app.database.read.manager.find(ConformanceRow, { order }).finally(() => app.close());
    expect(rows.map(({ state, failed, due }) => [state, failed, due])).toEqual([
      ['conformant', 0, 2],
      ['not-conformant', 1, 1],
      ['unknown', 0, 1],
      ['not-conformant', 1, 0],
    ]);
  });
});
