import { Body, Controller, Delete, Get, Post, Query, Res, StreamableFile } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { customerQuery } from '../customers/customers.schema.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { MEDIA_TYPES } from './rules/report-kind.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import {
  Answers,
  AnswersWithFile,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  TheCaller,
} from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  fileQuery,
  newReport,
  presentReport,
  presentSignature,
  reportCustomerPageSchema,
  reportPageSchema,
  reportQuery,
  reportSchema,
  signatureSchema,
  type NewReport,
} from './reports.schema.ts';
import { requireMayRead } from './archive/check-request.ts';
import { ReportsStore } from './reports.store.ts';
import { Reports } from './reports.ts';
import { WorkReports } from './work-reports.ts';

@Controller('v1/reports')
export class ReportsController {
  constructor(
    private readonly database: Database,
    private readonly store: ReportsStore,
    private readonly customerStore: CustomersStore,
    private readonly reports: Reports,
    private readonly work: WorkReports,
  ) {}

  @Post()
  @Operation('reports.create', 'Make a report', 'Covers a past period, for one customer or for all.')
  @Requires('report')
  @Answers(202, 'The queued report. Within seconds or minutes its file is available at …/file.', reportSchema)
  @LocatedIn('/v1/reports')
  async create(@TheCaller() caller: Caller, @Body({ schema: newReport }) body: NewReport) {
    const report = await this.reports.create(caller, body);
    await this.work.wake();
    return presentReport(report);
  }

  @Get()
  @Operation('reports.list', 'List reports', 'Includes those that schedules have made.')
  @Requires('report')
  @Answers(200, 'The reports, newest first.', reportPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: reportQuery }) query: z.output<typeof reportQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(mapPage(page, presentReport));
  }

  @Get('customers')
  @Operation('reports.customers', 'List the customers for reports', 'For a token that may only make reports.')
  @Requires('report')
  @Answers(200, 'Their ids and names, newest first.', reportCustomerPageSchema)
  async customers(
    @TheCaller() { scope }: Caller,
    @Query({ schema: customerQuery }) query: z.output<typeof customerQuery>,
  ) {
    return presentPage(await this.customerStore.page(this.database.read, scope, query, pageRequest(query)));
  }

  @Get(':id')
  @Operation('reports.get', 'Get a report', 'Its file is ready when the state is `done`.')
  @Requires('report')
  @Answers(200, 'The report and its state.', reportSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentReport(await this.reports.get(scope, id));
  }

  @Get(':id/file')
  @Operation('reports.file', 'Download a report', 'The content type depends on the format of the report.')
  @Requires('report')
  @AnswersWithFile(
    'The file; 409 `report_not_ready` until it is done, 409 `report_failed` if it failed.',
    'application/pdf',
    'application/json',
    'text/csv',
    'application/zip',
  )
  async file(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: fileQuery }) { disposition }: z.output<typeof fileQuery>,
    @Res({ passthrough: true }) response: Response,
  ) {
    const report = await this.reports.getFinished(caller.scope, id);
    requireMayRead(caller, report.kind);
    response.setHeader('Cache-Control', 'private, no-store');
    return new StreamableFile(this.reports.file(report), {
      type: MEDIA_TYPES[report.format],
      disposition: `${disposition}; filename="${report.fileName}"`,
      length: report.byteCount,
    });
  }

  @Get(':id/signature')
  @Operation(
    'reports.signature',
    'Get the signature of a report',
    'Lets the recipient verify that the file is unchanged.',
  )
  @Requires('report')
  @Answers(200, 'The signature of the file by the key of the audit log.', signatureSchema)
  async signature(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentSignature(await this.reports.getFinished(scope, id));
  }

  @Delete(':id')
  @Operation('reports.delete', 'Delete a report', 'Old reports are also deleted automatically.')
  @Requires('report')
  @Answers(204, 'The report and its file are deleted.')
  async delete(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.reports.delete(caller, id, ifMatch);
  }
}
