import { Controller, Get } from '@nestjs/common';
import { z } from 'zod';
import { demandMsp } from '../changes/freeze/freeze-switch.ts';
import type { Caller } from '../kernel/caller.ts';
import { isoOrNull } from '../kernel/time.ts';
import { Answers, Operation } from '../platform/http/answers.ts';
import { TheCaller } from '../platform/http/caller.ts';
import { Requires } from '../platform/http/requires.ts';
import { resource } from '../platform/http/resource.ts';
import { time } from '../platform/http/schemas.ts';
import { RegularBackups } from './regular-backups.ts';

const backupsSchema = resource('Backups', {
  everyHours: z.number().nullable().describe('null if the service makes no regular backups.'),
  lastAt: time.nullable().describe('The newest backup in `UMPIRE_BACKUP_DIR`, as the process that answers sees it.'),
});

@Controller('v1/backups')
export class BackupsController {
  constructor(private readonly backups: RegularBackups) {}

  @Get()
  @Operation('backups.get', 'Get the time of the last backup', 'It says nothing about copies on other machines.')
  @Requires('admin')
  @Answers(200, 'How often the service makes a backup, and when the last one was made.', backupsSchema)
  async get(@TheCaller() caller: Caller) {
    demandMsp(caller);
    const { everyHours, lastAt } = await this.backups.status();
    return { everyHours, lastAt: isoOrNull(lastAt) };
  }
}
