import { Controller, Get, Post } from '@nestjs/common';
import { requireProvider } from '../changes/freeze/freeze-switch.ts';
import type { Caller } from '../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { RegularBackups } from './regular-backups.ts';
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

@Controller('v1/backups')
export class BackupsController {
  constructor(private readonly backups: RegularBackups) {}

  @Get()
  @Operation('backups.get', 'Get the time of the last backup', 'It says nothing about copies on other machines.')
  @Requires('admin')
  @Answers(200, 'How often Umpire makes a backup, and when the last one was made.', backupsSchema)
  async get(@TheCaller() caller: Caller) {
    requireProvider(caller);
    return presentBackups(await this.backups.status());
  }

  @Post()
  @Operation(
    'backups.create',
    'Make a backup now',
    'The process that answers writes it to its `UMPIRE_BACKUP_DIR`, where the newest three extra backups stay.',
  )
  @Requires('admin')
  @Answers(200, 'The backup is complete.', backupsSchema)
  async create(@TheCaller() caller: Caller) {
    requireProvider(caller);
    await this.backups.request(caller);
    return presentBackups(await this.backups.status());
  }
}
