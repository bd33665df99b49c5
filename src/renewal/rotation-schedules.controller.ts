import { Body, Controller, Delete, Get, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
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
} from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import { RotationSchedules } from './rotation-schedules.ts';
import { RotationSchedulesStore } from './rotation-schedules.store.ts';
import {
  newSchedule,
  presentSchedule,
  schedulePageSchema,
  scheduleQuery,
  scheduleSchema,
  type NewSchedule,
} from './rotation-schedules.schema.ts';

@Controller('v1/rotation-schedules')
export class RotationSchedulesController {
  constructor(
    private readonly database: Database,
    private readonly store: RotationSchedulesStore,
    private readonly schedules: RotationSchedules,
    private readonly clock: Clock,
  ) {}

  @Post()
  @Operation(
    'rotationSchedules.create',
    'Limit renewals to certain hours',
    'Applies to one customer, cluster or arbiter. For the whole fleet, leave out `customerId`, `clusterId` and `arbiterId`.',
  )
  @Requires('operate')
  @Answers(
    201,
    'The schedule. Outside its hours, automatic rotations begin only if they are urgent or past their last call.',
    scheduleSchema,
  )
  @AnswersRepeat('subject, `cron`, time zone and duration', scheduleSchema)
  @LocatedIn('/v1/rotation-schedules')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newSchedule }) body: NewSchedule,
    @Res({ passthrough: true }) response: Response,
  ) {
    const schedule = await this.schedules.create(caller, body);
    response.status(statusOf(schedule));
    return presentSchedule(caller.scope, schedule, this.clock.now());
  }

  @Get()
  @Operation('rotationSchedules.list', 'List rotation schedules', 'Each has the time at which it next opens.')
  @Requires('read')
  @Answers(200, 'The schedules, newest first.', schedulePageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: scheduleQuery }) query: z.output<typeof scheduleQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(mapPage(page, (schedule) => presentSchedule(scope, schedule, this.clock.now())));
  }

  @Get(':id')
  @Operation('rotationSchedules.get', 'Get a rotation schedule', 'Includes the time at which it next opens.')
  @Requires('read')
  @Answers(200, 'The schedule.', scheduleSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    const schedule = await this.store.find(this.database.read, scope, id);
    if (!schedule) throw notFound('rotation schedule');
    return presentSchedule(scope, schedule, this.clock.now());
  }

  @Delete(':id')
  @Operation(
    'rotationSchedules.delete',
    'Delete a rotation schedule',
    'Without a schedule, renewals may begin at any time.',
  )
  @Requires('operate')
  @Answers(204, 'The schedule was deleted. Rotations under way continue.')
  async delete(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.schedules.delete(caller, id, ifMatch);
  }
}
