import type { Session } from '../platform/database/database.ts';
import { plainRows } from '../platform/database/rows.ts';

/** One kind of thing that keeps a customer from being deleted. */
export interface Belongings {
  /** In the plural. */
  readonly noun: string;
  readonly ids: readonly string[];
  readonly names: readonly string[];
}

const own = (table: string, name = 'name'): string =>
  `SELECT id, ${name} AS name FROM ${table} WHERE customer_id = ? ORDER BY id`;

/** Every table with a foreign key to customers, except those whose rows go with their cluster or their customer. */
const QUERIES: Readonly<Record<string, string>> = {
  clusters: own('clusters'),
  qnetds: `SELECT q.id, 'on ' || a.name AS name FROM qnetd_instances q JOIN arbiters a ON a.id = q.arbiter_id
    WHERE q.customer_id = ? ORDER BY q.id`,
  'jump hosts': own('jump_hosts'),
  'SSH credentials': own('ssh_credentials'),
  tokens: own('tokens'),
  webhooks: own('webhooks'),
  'mail recipients': own('mail_recipients', 'address'),
  'report schedules': own('report_schedules', 'kind'),
};

/** Only for the provider: it names arbiters, and the provider's webhooks. */
export const belongingsOf = async (
  session: Session,
  customerId: string,
  exceptIds: ReadonlySet<string>,
): Promise<Belongings[]> => {
  const all = await Array.fromAsync(Object.entries(QUERIES), async ([noun, sql]) => {
    const found = await plainRows<{ id: string; name: string }>(session, sql, [customerId]);
    const rows = found.filter(({ id }) => !exceptIds.has(id));
    return { noun, ids: rows.map(({ id }) => id), names: rows.map(({ name }) => name) };
  });
  return all.filter(({ ids }) => ids.length > 0);
};
