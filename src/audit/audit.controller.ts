import { Controller, Get, Query } from '@nestjs/common';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { type Caller } from '../kernel/caller.ts';
import { auditPageSchema, auditQuery, presentAuditEvent } from './audit.schema.ts';
import { AuditStore } from './audit.store.ts';
import type { z } from 'zod';

@Controller('v1/audit/events')
export class AuditController {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
  ) {}

  @Get()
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
}
