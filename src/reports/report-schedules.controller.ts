import { Body, Controller, Delete, Get, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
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
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  newReportSchedule,
  presentReportSchedule,
  reportScheduleChange,
  reportSchedulePageSchema,
  reportScheduleQuery,
  reportScheduleSchema,
  type NewReportSchedule,
  type ReportScheduleChange,
} from './report-schedules.schema.ts';
import type { ReportSchedule } from './report.entity.ts';
import { DeliverReports } from './deliver-reports.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import { ReportSchedules } from './report-schedules.ts';

@Controller('v1/report-schedules')
export class ReportSchedulesController {
  constructor(
    private readonly database: Database,
    private readonly store: ReportSchedulesStore,
    private readonly schedules: ReportSchedules,
    private readonly deliver: DeliverReports,
  ) {}

  @Post()
  @Operation('reportSchedules.create', 'Schedule a report', 'Each run covers the previous day, week or month.')
  @Requires('report')
  @Answers(201, 'The schedule.', reportScheduleSchema)
  @AnswersRepeat('customers, kind, period, format and language', reportScheduleSchema)
  @LocatedIn('/v1/report-schedules')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newReportSchedule }) body: NewReportSchedule,
    @Res({ passthrough: true }) response: Response,
  ) {
    const schedule = await this.schedules.create(caller, body);
    response.status(statusOf(schedule));
    return this.present(schedule);
  }

  @Get()
  @Operation('reportSchedules.list', 'List report schedules', 'Each has the time of its next run.')
  @Requires('report')
  @Answers(200, 'The schedules, newest first.', reportSchedulePageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: reportScheduleQuery }) query: z.output<typeof reportScheduleQuery>,
  ) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    const items = await Array.fromAsync(page.items, (schedule) => this.present(schedule));
    return { ...presentPage({ ...page, items }), provider: await this.schedules.provider() };
  }

  @Get(':id')
  @Operation('reportSchedules.get', 'Get a report schedule', 'Includes the time of its next run.')
  @Requires('report')
  @Answers(200, 'The schedule.', reportScheduleSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return this.present(await this.schedules.get(caller, id));
  }

  @Patch(':id')
  @Operation('reportSchedules.update', 'Change a report schedule', 'Fields that you leave out keep their values.')
  @Requires('report')
  @Answers(200, 'The schedule as it is now.', reportScheduleSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: reportScheduleChange }) change: ReportScheduleChange,
  ) {
    return this.present(await this.schedules.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation('reportSchedules.delete', 'Delete a report schedule', 'No further report is made.')
  @Requires('report')
  @Answers(204, 'The schedule is deleted. Its reports stay.')
  async delete(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.schedules.delete(caller, id, ifMatch);
  }

  private async present(schedule: ReportSchedule) {
    return { ...presentReportSchedule(schedule), warning: await this.deliver.warningOf(this.database.read, schedule) };
  }
}
