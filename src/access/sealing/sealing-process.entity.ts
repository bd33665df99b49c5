import { id, instant, json, table, word, type Row } from '../../platform/database/table.ts';

/** A process that shares this database, and the key-encryption keys that it has. */
export const SealingProcess = table('sealing_processes', {
  id: id().primary(),
  /** The name of its machine. */
  host: word(),
  keyIds: json<readonly string[]>(),
  seenAt: instant(),
});
export type SealingProcess = Row<typeof SealingProcess>;
