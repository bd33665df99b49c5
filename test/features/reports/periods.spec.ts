import { describe, expect, it } from 'vitest';
import { iso } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startApp } from '../app.ts';
import { ask, PATH, shown } from './reports-app.ts';

const REPORT = { kind: 'certificates', format: 'csv' };

describe('the period of a report, on 22 November 2026', () => {
  const app = forAllTests(startApp);

  it.each([
    ['2025', '2025-01-01', '2026-01-01', '2025'],
    ['2024', '2024-01-01', '2025-01-01', '2024'],
    ['2025-Q4', '2025-10-01', '2026-01-01', '2025-Q4'],
    ['2026-q1', '2026-01-01', '2026-04-01', '2026-Q1'],
    ['2026-02', '2026-02-01', '2026-03-01', '2026-02'],
    ['2026-02-10..2026-02-28', '2026-02-10', '2026-03-01', '2026-02-10-to-2026-02-28'],
    ['2026-02-10..2026-02-10', '2026-02-10', '2026-02-11', '2026-02-10'],
    ['2026-04-01..2026-06-30', '2026-04-01', '2026-07-01', '2026-Q2'],
  ])('%s includes its last day, and names the file', async (period, from, to, name) => {
    expect(await shown(app.admin, await ask(app.admin, { ...REPORT, period }))).toMatchObject({
      from: `${from}T00:00:00.000Z`,
      to: `${to}T00:00:00.000Z`,
      fileName: `umpire-certificates-${name}.csv`,
    });
  });

  it('ends now if it is not over, and its file is not named like the whole', async () => {
    expect(await shown(app.admin, await ask(app.admin, { ...REPORT, period: '2026-Q4' }))).toMatchObject({
      to: iso(app.clock.now()),
      fileName: 'umpire-certificates-2026-10-01-to-2026-11-22.csv',
    });
  });

  it.each([
    [{ period: '2027' }, 'period_in_future'],
    [{ period: '2026-Q5' }, 'period_invalid'],
    [{ period: '2026-02-01..2026-02-30' }, 'period_invalid'],
    [{ period: '2026-02-02..2026-02-01' }, 'period_invalid'],
    [{ period: '2024-01-01..2025-01-01' }, 'period_too_long'],
    [{ period: '2025', to: '2025-06-01T00:00:00Z' }, 'period_invalid'],
    [{ from: '2025-06-01T00:00:00Z' }, 'period_invalid'],
    [{}, 'period_invalid'],
  ])('%j is refused', async (period, code) => {
    const { body } = await app.admin.post(PATH).send({ ...REPORT, ...period });
    expect(body).toMatchObject({ status: 400, code });
  });
});
