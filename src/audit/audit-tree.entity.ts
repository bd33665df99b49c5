import { count, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** The size of the log. Every writer locks this row first, so that positions are assigned one after another. */
export const AuditTreeRow = table('audit_tree', {
  /** Always the same value, so that there can be no second row. */
  key: word<'this'>().primary(),
  size: count(),
  /** Where the next check of rows against their hashes begins, and when the last one ran. */
  recheckFrom: count(),
  recheckedAt: instant(),
  /** When that check last reached the end of the log without a fault. */
  intactAt: instant().nullable(),
  /** What that check found, as a sentence. While this is set, nothing is signed. */
  damage: text().nullable(),
});
export type AuditTreeRow = Row<typeof AuditTreeRow>;

/** The hash of the 256^tier leaves from leaf `position * 256^tier` on, so that no proof has to read many leaves. */
export const AuditNodeRow = table('audit_nodes', {
  tier: count().primary(),
  position: count().primary(),
  /** In base64. */
  hash: word(),
});
export type AuditNodeRow = Row<typeof AuditNodeRow>;
