import { id, json, table, word, type Row } from '../platform/database/table.ts';
import type { Labels } from './rules/receivers/format.ts';

/** The labels under which the receiver of a webhook has an open problem. */
export const SentLabels = table('sent_labels', {
  webhookId: id().primary(),
  dedupKey: word().primary(),
  labels: json<Labels>(),
});
export type SentLabels = Row<typeof SentLabels>;
