import { expect, it } from 'vitest';
import { LastingAlerts1764000093000 } from '../../../migrations/1764000093000-lasting-alerts.ts';
import { Alert } from '../../../src/alerts/alert.entity.ts';
import { onEachEarlierDatabase } from '../access/earlier-data.ts';

const idOf = (number: number): string => `01900000-0000-7000-8000-${String(number).padStart(12, '0')}`;
const SINCE = 1_000;

const alertRow = (number: number) => ({
  id: idOf(number),
  dedup_key: `vote_absent:${idOf(number)}`,
  rule: 'vote_absent',
  severity: 'critical',
  subject_kind: 'cluster',
  subject_id: idOf(number),
  summary: 'The vote is absent.',
  findings: '[]',
  details: '{}',
  since: SINCE,
  opened_at: 2_000,
  updated_at: 3_000,
  updates: 0,
  recurrences: 0,
  essence: '',
  told: '',
  told_at: 2_000,
  version: 1,
});

onEachEarlierDatabase('the alerts of an earlier version', (upgrade) => {
  it('have lasted since their beginning, unless they are cleared', async () => {
    const app = await upgrade(LastingAlerts1764000093000, async (insert) => {
      await insert('alerts', { ...alertRow(1), state: 'open' });
      await insert('alerts', { ...alertRow(2), state: 'open', cleared_at: 3_000 });
    });
    const alerts = await app.database.read.manager.find(Alert, { order: { id: 'ASC' } }).finally(() => app.close());
    expect(alerts.map(({ lastingSince }) => lastingSince)).toEqual([SINCE, null]);
  });
});
