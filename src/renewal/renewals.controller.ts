import { Controller, Get, Param, Query } from '@nestjs/common';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { idParam, pageRequest, presentPage } from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import {
  presentRenewal,
  renewalPageSchema,
  renewalQuery,
  renewalSchema,
  weeksQuery,
  weeksSchema,
} from './renewals.schema.ts';
import { RenewalsStore } from './renewals.store.ts';

@Controller('v1/renewals')
export class RenewalsController {
  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
  ) {}

  @Get()
  @Operation('renewals.list', 'List renewals', 'An entry with `failures` needs attention before `endsAt`.')
  @Requires('read')
  @Answers(
    200,
    'Which certificates will be renewed, when and why, and what that waits for: one entry per cluster and qnetd.',
    renewalPageSchema,
  )
  async list(@TheCaller() { scope }: Caller, @Query({ schema: renewalQuery }) query: z.output<typeof renewalQuery>) {
    const { limit, cursor, ...filter } = query;
    const page = await this.renewals.page(this.database.read, scope, filter, pageRequest({ limit, cursor }));
    return presentPage(mapPage(page, presentRenewal));
  }

  @Get('weeks')
  @Operation(
    'renewals.weeks',
    'Count renewals by week',
    'To list those of one week, pass its `week` to `renewals.list`.',
  )
  @Requires('read')
  @Answers(200, 'The weeks in which a renewal is or was due, earliest first.', weeksSchema)
  async weeks(@TheCaller() { scope }: Caller, @Query({ schema: weeksQuery }) query: z.output<typeof weeksQuery>) {
    return { items: await this.renewals.weeks(this.database.read, scope, query.clusterId ?? null) };
  }

  @Get(':id')
  @Operation('renewals.get', 'Get a renewal', 'Says what the renewal waits for, if it is due.')
  @Requires('read')
  @Answers(200, 'The renewal of one cluster or qnetd.', renewalSchema)
  async one(@TheCaller() { scope }: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    const renewal = await this.renewals.find(this.database.read, scope, id);
    if (!renewal) throw notFound('renewal');
    return presentRenewal(renewal);
  }
}
