import { Controller, Get, Post } from '@nestjs/common';
import { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { forbidden } from '../kernel/refusal.ts';
import { isoOrNull } from '../kernel/time.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { resource, time } from '../platform/http/schemas.ts';
import { RecheckLog } from './keep-checkpoints.ts';

const checkSchema = resource('AuditCheck', {
  state: z.enum(['intact', 'damaged', 'unchecked']),
  checkedAt: time.nullable().describe('When the last check of the whole log ended. Damage is checked constantly.'),
  damage: z.string().nullable().describe('What was changed.'),
});

@Controller('v1/audit/check')
export class CheckController {
  constructor(private readonly recheck: RecheckLog) {}

  @Get()
  @Operation('audit.lastCheck', 'Get the last check of the audit log', 'Umpire checks all of it about once a day.')
  @Requires('read')
  @Answers(200, 'The time and result of the last check.', checkSchema)
  async last() {
    const { checkedAt, ...result } = await this.recheck.result();
    return { ...result, checkedAt: isoOrNull(checkedAt) };
  }

  @Post()
  @Operation(
    'audit.check',
    'Check the audit log now',
    'Umpire compares every event with its hash and the checkpoints. `umpire audit verify` does so without trusting Umpire.',
  )
  @Requires('operate')
  @Answers(200, 'The result, when the whole log has been read.', checkSchema)
  async run(@TheCaller() { scope }: Caller) {
    if (scope.kind === 'customer')
      throw forbidden('forbidden', { detail: 'A customer’s token cannot start a check of the whole log.' });
    await this.recheck.runInFull();
    return this.last();
  }
}
