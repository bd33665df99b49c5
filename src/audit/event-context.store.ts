import type { Session } from '../platform/database/database.ts';
import { plainRows } from '../platform/database/rows.ts';
import { audienceOf, type Audience } from './rules/audience.ts';
import type { AuditEvent } from './rules/event.ts';
import type { ChangedValues } from './rules/values.ts';

/*
 * What is looked up when an event is recorded, because it may be different later. It is plain SQL, because every room writes events, so
 * this one cannot import theirs.
 */

const JUMP_HOSTS = 'SELECT id FROM jump_hosts WHERE ? IN (id, credential_id, host_key_id)';
/** A standby counts as its arbiter. */
const ARBITERS = `SELECT COALESCE(standby_for, id) FROM arbiters WHERE ? IN (id, credential_id, host_key_id) OR via IN (${JUMP_HOSTS})`;
/** The customers that use an arbiter, a jump host, or the credential or host key of one. */
const USERS_OF_HOST = `SELECT customer_id FROM clusters WHERE arbiter_id IN (${ARBITERS})
  UNION SELECT customer_id FROM nodes WHERE credential_id = ?
  UNION SELECT customer_id FROM jump_hosts WHERE credential_id = ?`;

const usersOfQnetd = (id: string): string =>
  `SELECT customer_id FROM clusters WHERE instance_id = ${id} UNION SELECT customer_id FROM qnetd_instances WHERE id = ${id}`;

/** Each `?` is the id from the event. */
const CUSTOMERS: Readonly<Record<Audience, string>> = {
  everybody: 'SELECT id AS customer_id FROM customers',
  withTunnels: 'SELECT DISTINCT customer_id FROM tunnels',
  arbiterId: USERS_OF_HOST,
  jumpHostId: USERS_OF_HOST,
  credentialId: USERS_OF_HOST,
  hostKeyId: USERS_OF_HOST,
  instanceId: usersOfQnetd('?'),
  certificateId: usersOfQnetd(
    "(SELECT instance_id FROM certificate_authorities WHERE id = (SELECT ca_id FROM certificates WHERE id = ? AND purpose || '' = 'server'))",
  ),
  campaignId: 'SELECT DISTINCT customer_id FROM campaign_members WHERE campaign_id = ?',
};

/** The customers that an event of the provider concerns now. */
export const concernedBy = async (session: Session, event: AuditEvent): Promise<string[]> => {
  const found = audienceOf(event);
  if (found === null) return [];
  const sql = CUSTOMERS[found.audience];
  const ids = Array.from(sql.matchAll(/\?/g), () => found.id);
  const rows = await plainRows<{ customer_id: string | null }>(session, sql, ids);
  return rows.flatMap((row) => row.customer_id ?? []);
};

const NAME_OF_ARBITER = 'SELECT name FROM arbiters WHERE id = ?';

/** By the last part of a field's path. */
const NAMES = new Map([
  ['arbiterId', NAME_OF_ARBITER],
  ['standbyFor', NAME_OF_ARBITER],
  ['clusterId', 'SELECT name FROM clusters WHERE id = ?'],
  ['credentialId', 'SELECT name FROM ssh_credentials WHERE id = ?'],
  ['via', 'SELECT name FROM jump_hosts WHERE id = ?'],
]);

export const withNamesOfIds = async (session: Session, values: ChangedValues): Promise<ChangedValues> => {
  const named = { ...values };
  for (const [path, change] of Object.entries(values)) {
    const sql = NAMES.get(path.split('.').at(-1) ?? '');
    if (sql === undefined || change === 'changed') continue;
    const nameOf = async (id: unknown): Promise<string | undefined> =>
      typeof id === 'string' ? (await plainRows<{ name: string }>(session, sql, [id]))[0]?.name : undefined;
    named[path] = { ...change, fromName: await nameOf(change.from), toName: await nameOf(change.to) };
  }
  return named;
};
