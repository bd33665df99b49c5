import { Body, Controller, Delete, Get, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import {
  Answers,
  AnswersRepeat,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  statusOf,
  TheCaller,
} from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { notFound } from '../../kernel/refusal.ts';
import { MaintenanceWindows } from './maintenance-windows.ts';
import {
  newWindow,
  presentWindow,
  windowPageSchema,
  windowQuery,
  windowSchema,
  type NewWindow,
} from './maintenance.schema.ts';
import { MaintenanceStore } from './maintenance.store.ts';
import { Clock } from '../../kernel/time.ts';

@Controller('v1/maintenance-windows')
export class MaintenanceController {
  constructor(
    private readonly database: Database,
    private readonly store: MaintenanceStore,
    private readonly windows: MaintenanceWindows,
    private readonly clock: Clock,
  ) {}

  @Post()
  @Operation(
    'maintenanceWindows.create',
    'Plan a maintenance window',
    'Outages in it do not count against availability, and most alerts stay quiet. A lost quorum is excused only with `stopsCluster`. The same work for as long, from up to 30 seconds ago, counts as the same period.',
  )
  @Requires('operate')
  @Answers(201, 'The maintenance window. It excuses only outages that begin from now on.', windowSchema)
  @AnswersRepeat('subject and period', windowSchema)
  @LocatedIn('/v1/maintenance-windows')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newWindow }) body: NewWindow,
    @Res({ passthrough: true }) response: Response,
  ) {
    const window = await this.windows.plan(caller, body);
    response.status(statusOf(window));
    return presentWindow(caller.scope, window);
  }

  @Get()
  @Operation(
    'maintenanceWindows.list',
    'List maintenance windows',
    'Includes those that are over. Filter by `state=open` for the present ones.',
  )
  @Requires('read')
  @Answers(200, 'The maintenance windows, newest first.', windowPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: windowQuery }) query: z.output<typeof windowQuery>) {
    const page = await this.store.page(this.database.read, scope, query, this.clock.now(), pageRequest(query));
    return presentPage(mapPage(page, (window) => presentWindow(scope, window)));
  }

  @Get(':id')
  @Operation('maintenanceWindows.get', 'Get a maintenance window', 'It covers one customer, cluster or arbiter.')
  @Requires('read')
  @Answers(200, 'The maintenance window.', windowSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    const window = await this.store.find(this.database.read, scope, id);
    if (!window) throw notFound('maintenance window');
    return presentWindow(scope, window);
  }

  @Delete(':id')
  @Operation(
    'maintenanceWindows.delete',
    'End or cancel a maintenance window',
    'The part that has already passed stays in the history.',
  )
  @Requires('operate')
  @Answers(204, 'The maintenance window has ended, now or earlier, or was deleted if it had not begun.')
  async end(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.windows.end(caller, id, ifMatch);
  }
}
