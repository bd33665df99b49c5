import { Controller, Get, Post, Query } from '@nestjs/common';
import { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { forbidden } from '../kernel/refusal.ts';
import { isoOrNull } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { resource, time, pageRequest, presentPage } from '../platform/http/schemas.ts';
import { auditPageSchema, auditQuery, presentAuditEvent } from './audit.schema.ts';
import { AuditStore } from './audit.store.ts';
import { RecheckLog } from './keep-checkpoints.ts';

const checkSchema = resource('AuditCheck', {
  state: z.enum(['intact', 'damaged', 'unchecked']),
  checkedAt: time.nullable().describe('When the last check of the whole log ended. Damage is checked constantly.'),
  damage: z.string().nullable().describe('What was changed.'),
});

@Controller('v1/audit')
export class AuditController {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly recheck: RecheckLog,
  ) {}

  @Get('events')
  @Operation(
    'audit.list',
    'List audit events',
    'Who did what, and when. Each event is recorded in the transaction that makes it. A customer’s events include the provider’s changes that concern it.',
  )
  @Requires('read')
  @Answers(200, 'The events, newest first.', auditPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: auditQuery }) query: z.output<typeof auditQuery>) {
    const page = await this.audit.page(this.database.read, caller.scope, query, pageRequest(query));
    return presentPage(mapPage(page, (event) => presentAuditEvent(caller.scope, event)));
  }

  @Get('check')
  @Operation('audit.lastCheck', 'Get the last check of the audit log', 'Umpire checks all of it about once a day.')
  @Requires('read')
  @Answers(200, 'The time and result of the last check.', checkSchema)
  async lastCheck() {
    const { checkedAt, ...result } = await this.recheck.result();
    return { ...result, checkedAt: isoOrNull(checkedAt) };
  }

  @Post('check')
  @Operation(
    'audit.check',
    'Check the audit log now',
    'Umpire compares every event with its hash and the checkpoints. `umpire audit verify` does so without trusting Umpire.',
  )
  @Requires('operate')
  @Answers(200, 'The result, when the whole log has been read.', checkSchema)
  async check(@TheCaller() { scope }: Caller) {
    if (scope.kind === 'customer')
      throw forbidden('forbidden', { detail: 'A customer’s token cannot start a check of the whole log.' });
    await this.recheck.runInFull();
    return this.lastCheck();
  }
}
