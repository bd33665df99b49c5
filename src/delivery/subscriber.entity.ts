import type { ChosenEvent } from '../kernel/notice.ts';
import { count, flag, id, instant, json, type Row } from '../platform/database/table.ts';

/** The columns that webhooks and mail recipients share. */
export const SUBSCRIBER_COLUMNS = {
  id: id().primary(),
  /** Receives only notices about this customer; null: about all. */
  customerId: id().nullable().indexed(),
  /** null: the default, which `rules/notice.ts` decides. */
  events: json<readonly ChosenEvent[]>().nullable(),
  /** It gets a test message every 30 days. */
  monthlyTest: flag().default(false),
  /** How many notices it was sent so far. */
  lastSequence: count(),
  version: count(),
  createdAt: instant(),
};
export type Subscriber = Row<typeof SUBSCRIBER_COLUMNS>;
