import { id, instant, json, table, type Row } from '../../../platform/database/table.ts';
import type { NodeCursor } from '../../rules/events/cursor.ts';

/** How far the journals of a cluster's nodes have been read. It changes only after something has happened. */
export const JournalCursor = table('journal_cursors', {
  clusterId: id().primary(),
  customerId: id(),
  /** The events before this are final. */
  at: instant(),
  /** By the id of the node. */
  nodes: json<Readonly<Record<string, NodeCursor>>>(),
});
export type JournalCursor = Row<typeof JournalCursor>;
