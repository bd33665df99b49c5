import type { Actor } from '../kernel/actor.ts';
import { count, id, instant, json, table, word, type Row } from '../platform/database/table.ts';
import { optional } from '../platform/database/index-choice.ts';

/*
 * The conditions of the partial indexes. A query uses such an index only if it repeats the condition literally. They read the signed
 * column itself, because a column outside the signature could be changed to hide an event.
 */
export const byAToken = (actor: string): string => `${actor} LIKE '%"tokenId":%'`;
export const byAPerson = (actor: string): string =>
  `${actor} LIKE '%"kind":"token"%' AND ${actor} NOT LIKE '%"campaignId":%'`;
/** The same as `byAPerson`, for a row that has been read. */
export const isByAPerson = (actor: string): boolean =>
  actor.includes('"kind":"token"') && !actor.includes('"campaignId":');
export const byAJob = (actor: string): string => `${actor} LIKE '{"jobId":%'`;

/** What was done, by whom, and to which customer. Rows are only ever added. */
export const AuditEventRow = table('audit_events', {
  id: id().primary(),
  at: instant().indexed(),
  kind: word(),
  /** The customer that it concerns; null for the MSP. */
  customerId: id().nullable(),
  actor: json<Actor>(),
  data: json<Readonly<Record<string, unknown>>>(),
  /** Its position in the log: 0, 1, 2 … without gaps, in the order of commits. */
  seq: count().indexed({ unique: true }),
  /** The hash of its leaf in the tree, in base64 (`audit/rules/leaf.ts`). */
  leafHash: word(),
})
  .index(['customerId', 'seq'])
  .index(['kind', 'at'], { name: 'audit_events_by_kind', where: optional('kind') })
  .index(['id'], { name: 'audit_events_of_tokens', where: byAToken('actor') })
  .index(['id'], { name: 'audit_events_of_people', where: byAPerson('actor') })
  .index(['customerId', 'id'], { name: 'audit_events_of_people_by_customer', where: byAPerson('actor') })
  .index(['actor', 'id'], { name: 'audit_events_of_jobs', where: byAJob('actor') });
export type AuditEventRow = Row<typeof AuditEventRow>;

/** An event of the provider that concerned this customer when it was recorded (`rules/audience.ts`). */
export const SharedEventRow = table('audit_shared_events', { customerId: id().primary(), seq: count().primary() });
