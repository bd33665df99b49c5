import type { AuditEvent } from '../../audit/rules/event.ts';
import { DAY_MS, HOUR_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';

/** A file in the directory of backups. */
export interface StoredBackup {
  readonly name: string;
  readonly at: Instant;
  /** Made between the regular ones, because of a change or on request. */
  readonly isExtra: boolean;
  /** Counts the backups of a directory, so that their order does not depend on the clock. Not known for those of 1.2.0, or on a standby. */
  readonly serial?: number;
}

/** What a restore cannot read back from the hosts: a customer, a key, or where a host is and how to log in there. */
export const CHANGES_TO_BACK_UP: readonly AuditEvent['kind'][] = [
  'customer.created',
  'ca.created',
  'ssh-credential.created',
  'ssh-credential.rotation-begun',
  'ssh-credential.rotation-ended',
  'sealing.rekeyed',
  'sealing.key-lost',
  'arbiter.registered',
  'arbiter.changed',
  'jump-host.registered',
  'tunnel.enrolled',
  'tunnel-keys.replacement-begun',
  'tunnel-keys.switched',
  'signer.added',
  'signer.removed',
  'cluster.registered',
  'cluster.onboarded',
  'cluster.reconciled',
];

/** What a restore would undo: access that was taken away (invariant 43), and announced maintenance. These can come by the hundred. */
export const DECISIONS_TO_BACK_UP: readonly AuditEvent['kind'][] = [
  'token.revoked',
  'token.rotated',
  'agent-token.revoked',
  'subject.refused',
  'approval.rejected',
  'signer.removed',
  'access-window.closed',
  'invitation.revoked',
  'onboarding.deleted',
  'tunnel.removal-begun',
  'tunnel.deleted',
  'certificate.revocation-ordered',
  'certificate.revoked',
  'ca.distrusted',
  'ca.key-shredded',
  'ssh-credential.deleted',
  'customer.deleted',
  'customer.erasure-begun',
  'customer.erased',
  'cluster.restricted',
  'cluster.offboarded',
  'cluster.forgotten',
  'cluster.deleted',
  'node.deleted',
  'jump-host.deleted',
  'instance.deleted',
  'arbiter.deleted',
  'status-page.shared',
  'status-page.withdrawn',
  'webhook.changed',
  'webhook.secret-rotated',
  'webhook.deleted',
  'mail-recipient.changed',
  'mail-recipient.deleted',
  'report-schedule.changed',
  'report-schedule.deleted',
  'maintenance.planned',
  'maintenance.ended',
  'maintenance.cancelled',
];

/** An event is committed a little after its time, so a backup may lack one that is this much older. */
const COMMIT_DELAY_MS = 10 * SECOND_MS;
/** Changes come in groups, such as the steps of an onboarding. */
const QUIET_MS = MINUTE_MS;
/** How long changes that never pause, as in a large import, stay without a backup. */
const LONGEST_WAIT_MS = 15 * MINUTE_MS;
/** Decisions wait no longer than this for a backup, and cause none more often. */
const DECISIONS_EVERY_MS = 5 * MINUTE_MS;
/** Each is as large as a regular one. More than one is kept, in case the newest was made of the wrong database. */
const MAX_EXTRA = 3;
/** This many regular backups stay however old they seem, because the clock may be wrong (invariant 49). */
const ALWAYS_KEPT = 3;

export const newestFirst = <Backup extends StoredBackup>(backups: readonly Backup[]): Backup[] =>
  backups.toSorted((a, b) => (b.serial ?? 0) - (a.serial ?? 0) || b.at - a.at);

export const newestOf = (backups: readonly StoredBackup[]): Instant | null =>
  backups.length > 0 ? instant(Math.max(...backups.map(({ at }) => at))) : null;

export const BACKUP_STATES = ['ok', 'overdue', 'missing', 'off'] as const;

export interface BackupStatus {
  readonly state: (typeof BACKUP_STATES)[number];
  readonly everyHours: number | null;
  readonly lastAt: Instant | null;
}

/** A backup that is due may take a while, or be tried again. */
const GRACE_MS = HOUR_MS;

export const statusOf = (lastAt: Instant | null, everyHours: number, now: Instant): BackupStatus => {
  if (lastAt === null) return { state: 'missing', everyHours, lastAt };
  return { state: now - lastAt > everyHours * HOUR_MS + GRACE_MS ? 'overdue' : 'ok', everyHours, lastAt };
};

/** Extra backups do not postpone it. @returns null if there is no regular one yet */
export const regularDueAt = (backups: readonly StoredBackup[], everyHours: number): Instant | null => {
  const lastAt = newestOf(backups.filter(({ isExtra }) => !isExtra));
  return lastAt === null ? null : plus(lastAt, everyHours * HOUR_MS);
};

/** @param changedAt the time of the latest of `CHANGES_TO_BACK_UP` @returns null if a backup has it */
export const extraDueAt = (backups: readonly StoredBackup[], changedAt: Instant | null): Instant | null => {
  const lastAt = newestOf(backups);
  if (lastAt === null || changedAt === null || changedAt < lastAt - COMMIT_DELAY_MS) return null;
  return instant(Math.min(changedAt + QUIET_MS, Math.max(changedAt, lastAt + LONGEST_WAIT_MS)));
};

/** @param decidedAt the time of the latest of `DECISIONS_TO_BACK_UP` @returns null if a backup has it */
export const decisionDueAt = (backups: readonly StoredBackup[], decidedAt: Instant | null): Instant | null => {
  const lastAt = newestOf(backups);
  if (lastAt === null || decidedAt === null || decidedAt < lastAt - COMMIT_DELAY_MS) return null;
  return instant(Math.max(decidedAt, lastAt + DECISIONS_EVERY_MS));
};

/** Regular backups go only by their age, however many extra ones were made. */
export const backupsToDelete = <Backup extends StoredBackup>(
  backups: readonly Backup[],
  days: number,
  now: Instant,
): Backup[] => {
  const sorted = newestFirst(backups.filter(({ at }) => at <= now));
  const oldestKept = sorted.filter(({ isExtra }) => !isExtra)[ALWAYS_KEPT - 1];
  const older = oldestKept ? sorted.slice(sorted.indexOf(oldestKept) + 1) : [];
  const surplus = sorted.filter(({ isExtra }) => isExtra).slice(MAX_EXTRA);
  return [...new Set([...older.filter(({ at }) => now - at >= days * DAY_MS), ...surplus])];
};

/** A database from before a restore or an upgrade stays as long as a backup, and until enough regular ones have followed it. */
export const isCopyOutdated = (
  { at }: StoredBackup,
  backups: readonly StoredBackup[],
  days: number,
  now: Instant,
): boolean =>
  now - at >= days * DAY_MS &&
  backups.filter((one) => !one.isExtra && one.at > at && one.at <= now).length >= ALWAYS_KEPT;
