import type { RevocationReason } from './rules/revocation.ts';
import { count, id, instant, table, word, type Row } from '../platform/database/table.ts';

/**
 * A revocation that was on an arbiter's list but not in this database, because the database was restored from an older backup. It is
 * final, because the job that ordered it is unknown here.
 */
export const FoundRevocation = table('found_revocations', {
  caId: id().primary(),
  serial: word().primary(),
  /** null if the certificate was issued after the backup, so that only its serial is known. */
  certificateId: id().nullable(),
  revokedAt: instant(),
  reason: word<RevocationReason>(),
  /** The arbiter that had the list, and the number of that list. */
  arbiterId: id(),
  listNumber: count(),
  /** The job that read the list. */
  jobId: id(),
  foundAt: instant(),
});
export type FoundRevocation = Row<typeof FoundRevocation>;
