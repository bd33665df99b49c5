import type { Actor } from '../../kernel/actor.ts';
import { count, flag, instant, json, table, text, word, type Row } from '../../platform/database/table.ts';

/**
 * The switch that stops all work on hosts, on every instance that shares the database. A migration creates its only row.
 */
export const Freeze = table('freezes', {
  name: word().primary(),
  frozen: flag(),
  /** As entered by the person who began it; null without a change freeze. */
  reason: text().nullable(),
  since: instant().nullable(),
  by: json<Actor>().named('set_by').nullable(),
  version: count(),
});
export type Freeze = Row<typeof Freeze>;
