import { z } from 'zod';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { findingSchema, resource, time } from '../platform/http/schemas.ts';
import { COPY_STATES, type CopyStatus } from './rules/copy-status.ts';

export const standbyCopySchema = resource('StandbyCopy', {
  state: z
    .enum(COPY_STATES)
    .describe('ready: the copy of Umpire and that of each qnetd have passed their tests. copying: not all have yet.'),
  name: z.string().nullable().describe('Of the standby; null if there is no copy.'),
  backupAt: time.nullable().describe('When the newest backup on the standby was made.'),
  testedAt: time.nullable(),
  hasKey: z.boolean().describe('Whether the standby has the key file.'),
  qnetds: z.object({ total: z.int().min(0), ready: z.int().min(0) }),
  finding: findingSchema.nullable().describe('Why it is failing, or a warning.'),
});

export const presentCopy = (status: CopyStatus) => withIsoTimes(status, 'backupAt', 'testedAt');
