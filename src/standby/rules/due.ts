import { backupsToDelete, type StoredBackup } from '../../backups/rules/schedule.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { Recurrence } from '../../kernel/schedule.ts';
import { HOUR_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';

export interface BackupsOnBoth {
  readonly here: readonly StoredBackup[];
  readonly there: readonly StoredBackup[];
  readonly requestedAt: Instant;
  /** Older backups there are of an earlier installation, and stay (invariant 49). */
  readonly installedAt: Instant;
  readonly days: number;
  readonly now: Instant;
}

export interface BackupChanges {
  /** Oldest first. */
  readonly send: readonly StoredBackup[];
  /** Once the last one has arrived. */
  readonly remove: readonly StoredBackup[];
}

/** The standby gets every new backup, and deletes old ones by the same rule as the first server. */
export const backupChanges = ({ here, there, requestedAt, installedAt, days, now }: BackupsOnBoth): BackupChanges => {
  // Names have whole seconds, and may be from a clock that was ahead.
  const since = Math.max(Math.min(requestedAt, now) - SECOND_MS, ...there.map(({ at }) => (at <= now ? at : 0)));
  const send = here.filter(({ at }) => at > since).toSorted((one, other) => one.at - other.at);
  const old = backupsToDelete([...there.filter(({ at }) => at > installedAt - SECOND_MS), ...send], days, now);
  return { send: send.filter((one) => !old.includes(one)), remove: there.filter((one) => old.includes(one)) };
};

export interface CopyTest {
  readonly tested: string | null;
  readonly testedAt: Instant | null;
  readonly finding: Finding | null;
}

/** The copy is tested whenever it has changed, with the tests of the night, and an hour after a failure. */
export const isTestDue = (last: CopyTest, toTest: string, schedule: Recurrence | null, now: Instant): boolean => {
  if (last.testedAt === null || last.tested !== toTest) return true;
  if (last.finding && now - last.testedAt >= HOUR_MS) return true;
  return (schedule?.next(last.testedAt) ?? Infinity) <= now;
};
