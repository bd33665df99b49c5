import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { Controller, Get, Logger, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { tooOften } from '../kernel/refusal.ts';
import { customerOf } from '../kernel/scope.ts';
import { AnswersWithFile, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { auditQuery } from './audit.schema.ts';
import { EXPORT_FORMATS, ExportAudit, type ExportFormat } from './export-audit.ts';

const exportQuery = auditQuery.omit({ limit: true, cursor: true, jobId: true, clusterId: true }).extend({
  format: z.enum(EXPORT_FORMATS).default('ndjson'),
  by: z.enum(['people', 'all']).default('all').describe('people: without what jobs, campaigns and Umpire did.'),
  after: z.coerce.number().int().min(0).optional().describe('Only the events with a higher `seq`.'),
});

const TYPES: Readonly<Record<ExportFormat, string>> = {
  ndjson: 'application/x-ndjson; charset=utf-8',
  csv: 'text/csv; charset=utf-8; header=present',
  cef: 'text/plain; charset=utf-8',
};

/** At once for each customer, and for the MSP, so that slow readers block only their own organisation. */
const AT_MOST = 4;
const RETRY_SECONDS = 30;

@Controller('v1/audit/export')
export class ExportController {
  private readonly log = new Logger('audit');
  /** Whose exports are running; null for the MSP. */
  private readonly running: (string | null)[] = [];

  constructor(private readonly exportAudit: ExportAudit) {}

  @Get()
  @Operation(
    'audit.export',
    'Export the audit log',
    'NDJSON is for verifying, CSV for spreadsheets, and CEF for a SIEM.',
  )
  @Requires('read')
  @AnswersWithFile(
    'The log as a file. NDJSON can be verified offline; it contains only hashes for events that the token cannot read or that you left out.',
    'application/x-ndjson',
    'text/csv',
    'text/plain',
  )
  async run(
    @TheCaller() caller: Caller,
    @Query({ schema: exportQuery }) query: z.output<typeof exportQuery>,
    @Res() response: Response,
  ) {
    const { format } = query;
    const asked = { ...query, onlyPeople: query.by === 'people' };
    const whose = customerOf(caller.scope);
    if (this.running.filter((other) => other === whose).length >= AT_MOST)
      throw tooOften('too_many_exports', RETRY_SECONDS, { max: AT_MOST });
    this.running.push(whose);
    try {
      const { size, chunks } = await this.exportAudit.begin(caller.scope, asked);
      response.set({
        'Content-Type': TYPES[format],
        'Content-Disposition': `attachment; filename="umpire-audit-${size}.${format}"`,
        'Cache-Control': 'no-store',
      });
      await this.send(whileAuthorized(caller, chunks, response), response);
    } finally {
      this.running.splice(this.running.indexOf(whose), 1);
    }
  }

  private async send(chunks: AsyncGenerator<string>, response: Response): Promise<void> {
    try {
      // The pipeline waits for slow readers, and ends when the client disconnects.
      await pipeline(Readable.from(chunks, { objectMode: true, highWaterMark: 1 }), response);
    } catch (thrown) {
      // The answer has begun, so the connection is closed. The missing last line shows that the export is incomplete.
      const hasDisconnected = (thrown as NodeJS.ErrnoException).code === 'ERR_STREAM_PREMATURE_CLOSE';
      if (!hasDisconnected) this.log.error(thrown, 'exporting the audit log');
    }
  }
}

/** Passes on the chunks while the caller's token is valid; then closes the connection. */
const whileAuthorized = async function* (caller: Caller, chunks: AsyncGenerator<string>, response: Response) {
  for await (const chunk of chunks) {
    if (!(await caller.isStillValid())) return void response.destroy();
    if (chunk !== '') yield chunk;
  }
};
