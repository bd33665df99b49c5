import type { Database, Statement } from 'better-sqlite3';
import { describe, expect, it, vi } from 'vitest';
import { AlertsStore } from '../../../src/alerts/alerts.store.ts';
import type { Session } from '../../../src/platform/database/database.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startApp } from '../app.ts';

/** Resolved alerts are kept for five years, and open ones are queried every two seconds. */
describe('the alert history on SQLite', () => {
  const app = forAllTests(startApp);

  /** SQLite's plans for the queries. */
  const plansOf = async (ask: (alerts: AlertsStore, session: Session) => Promise<unknown>): Promise<string[]> => {
    const { read } = app.database;
    const { databaseConnection } = read.manager.connection.driver as unknown as { databaseConnection: Database };
    const asked = vi.spyOn(Object.getPrototypeOf(databaseConnection.prepare('SELECT 1')) as Statement, 'all');
    await ask(app.umpire.app.get(AlertsStore, { strict: false }), read);
    const statements = asked.mock.calls
      .map((values, at) => [(asked.mock.contexts[at] as Statement).source, values] as const)
      .filter(([sql]) => sql.includes('"alerts"'));
    asked.mockRestore();
    const plans = statements.map(([sql, values]) =>
      read.manager.query<{ detail: string }[]>(`EXPLAIN QUERY PLAN ${sql}`, values),
    );
    return (await Promise.all(plans)).flat().map(({ detail }) => detail);
  };

  it.each<[string, Parameters<typeof plansOf>[0]]>([
    [
      'which subjects have open alerts',
      (alerts, session) => alerts.withAlerts(session, ['job_frozen', 'not_conformant']),
    ],
    ['how many are open', (alerts, session) => alerts.countOpen(session, EVERYTHING)],
    [
      'which are open',
      (alerts, session) => alerts.page(session, EVERYTHING, { state: 'open' }, { limit: 50, after: null }),
    ],
  ])('is not scanned to find out %s', async (_, ask) => {
    const plans = await plansOf(ask);
    expect(plans).toContainEqual(expect.stringMatching(/^SEARCH .* USING INDEX .* \(state=\?/));
    expect(plans).not.toContainEqual(expect.stringMatching(/^SCAN/));
  });
});
