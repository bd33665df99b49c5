import { newestFirst, type StoredBackup } from './schedule.ts';

/** Whose a database or a backup is, and whether it has anything to lose. */
export type Contents = {
  /** Earlier versions chose the id only when they first needed it. */
  readonly installation: string | null;
  readonly clusters: number;
  /** 0 if the audit log is empty. */
  readonly lastEventAt: number;
};

export const NOTHING: Contents = { installation: null, clusters: 0, lastEventAt: 0 };

export interface FoundBackup extends StoredBackup {
  readonly path: string;
  /** null if the file cannot be read. */
  readonly contents: Contents | null;
}

/** Only these count as backups of an installation, and only these may be deleted by it (invariant 49). */
export const ownBackups = (backups: readonly FoundBackup[], installation: string): FoundBackup[] =>
  backups.filter(
    ({ contents }) =>
      contents?.installation === installation || (contents?.installation === null && contents.clusters === 0),
  );

/**
 * The backup to restore, if a database without clusters is not what became of it (invariant 49).
 * @returns the newest that has clusters, or else one that cannot be read; null if Umpire may start
 */
export const backupToRestore = (database: Contents, backups: readonly FoundBackup[]): FoundBackup | null => {
  if (database.clusters > 0) return null;
  const sorted = newestFirst(backups);
  const newest = sorted.find(({ contents }) => contents !== null && contents.clusters > 0);
  if (!newest?.contents)
    return database.installation === null ? (sorted.find(({ contents }) => contents === null) ?? null) : null;
  const { installation, lastEventAt } = newest.contents;
  const wereClustersDeleted = installation === database.installation && lastEventAt <= database.lastEventAt;
  return wereClustersDeleted ? null : newest;
};
