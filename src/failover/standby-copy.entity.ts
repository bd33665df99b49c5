import type { Finding } from '../kernel/finding.ts';
import { flag, id, instant, json, table, word, type Row } from '../platform/database/table.ts';

/** The standby of Umpire's own server, if that also has a stopped copy of Umpire. There is at most one. */
export const StandbyCopy = table('standby_copies', {
  standbyId: id().primary(),
  /** Whether a person has asked for the key file to be copied. */
  copiesKey: flag(),
  /** Whether it was found there. A former first server has it without being asked. */
  hasKey: flag(),
  /** Earlier backups do not know the standby, so they are not sent. */
  requestedAt: instant(),
  /** When the newest backup there was made. */
  backupAt: instant().nullable(),
  /** A digest of what the last test was about; null if it could not begin. */
  tested: word().nullable(),
  testedAt: instant().nullable(),
  /** An error means that a take-over would fail. */
  finding: json<Finding>().nullable(),
});
export type StandbyCopy = Row<typeof StandbyCopy>;
