import { z } from 'zod';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { resource, time } from '../platform/http/schemas.ts';
import { BACKUP_STATES, type BackupStatus } from './rules/schedule.ts';

export const backupsSchema = resource('Backups', {
  state: z
    .enum(BACKUP_STATES)
    .describe('overdue: by more than an hour. missing: there is none yet. off: `UMPIRE_BACKUP_DIR` is `off`.'),
  everyHours: z.number().nullable().describe('null if Umpire makes no regular backups.'),
  lastAt: time.nullable().describe('The newest backup in `UMPIRE_BACKUP_DIR`, as the process that answers sees it.'),
});

export const presentBackups = (status: BackupStatus) => withIsoTimes(status, 'lastAt');
