import { Inject, Injectable } from '@nestjs/common';
import { readNames } from './known-names.ts';
import { ReportSourcesStore } from './report-sources.store.ts';
import { csvOf } from './rules/csv.ts';
import type { ReportDocument } from './rules/document.ts';
import { jsonOf } from './rules/json.ts';
import { reportDocument } from './rules/report-document.ts';
import type { ReportKind } from './rules/report-kind.ts';
import { wordsIn } from './rules/words/words.ts';
import { Clock } from '../kernel/time.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { localTimeZone } from '../platform/clock/cron.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING, onlyCustomer } from '../kernel/scope.ts';
import { drawInThread } from './pdf/pdf-thread.ts';
import { error } from '../kernel/finding.ts';
import { AuditCheckpoints } from '../audit/checkpoints.ts';
import type { Report } from './report.entity.ts';
import { ReportSchedules } from './report-schedules.ts';
import { Pace, ReportFailure, tooLarge } from './report-source.ts';
import { Sources } from './sources.ts';

/** Reports are kept for more than a year, and nobody reads larger files. */
const MAX_BYTES = 32 * 1024 * 1024;
const MEBIBYTE = 1024 * 1024;

/** @throws ReportFailure for a file with too many bytes */
export const requireSmall = (length: number): void => {
  if (length > MAX_BYTES) throw new ReportFailure(tooLarge(`${MAX_BYTES / MEBIBYTE} MiB`));
};

const WRITERS = { csv: csvOf, json: jsonOf };

export interface MadeReport {
  readonly bytes: Uint8Array;
  readonly document: Pick<ReportDocument, 'checkpoint' | 'brief' | 'caveat'>;
}

@Injectable()
export class MakeReport {
  constructor(
    private readonly database: Database,
    private readonly sources: Sources,
    private readonly store: ReportSourcesStore,
    private readonly customers: CustomersStore,
    private readonly schedules: ReportSchedules,
    private readonly checkpoints: AuditCheckpoints,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** @throws ReportFailure, or what the signal was aborted with */
  async run(report: Report, signal: AbortSignal): Promise<MadeReport> {
    const { kind, format } = report;
    if (kind === 'audit' || format === 'zip') throw new TypeError('an archive is not a single report');
    const document = await this.document({ ...report, kind }, signal);
    const bytes = await (format === 'pdf'
      ? drawInThread(document, signal)
      : encoded(WRITERS[format](document), new Pace(signal)));
    requireSmall(bytes.length);
    return { bytes, document };
  }

  /** What a report says, in no format yet. @throws as `run` does */
  async document(report: Report & { readonly kind: ReportKind }, signal: AbortSignal): Promise<ReportDocument> {
    const { id, kind, language, frameworks, customerId, from, to } = report;
    const customer = await this.customerOf(report);
    const pace = new Pace(signal);
    const frame = {
      id,
      kind,
      language,
      frameworks,
      customer,
      issuer: await this.schedules.provider(),
      brand: this.config.brand,
      period: { from, to },
      // The command makes its schedules in UTC, which says nothing about where their readers are.
      timeZone: report.timeZone === 'UTC' ? localTimeZone() : report.timeZone,
      madeAt: this.clock.now(),
    };
    const scope = customerId === null ? EVERYTHING : onlyCustomer(customerId);
    const session = this.database.read;
    const names = await readNames(this.store, session, scope);
    const words = wordsIn(language);
    const body = await this.sources.of(kind).gather({ session, names, scope, frame, words, pace });
    // Taken after the data was read, so that it covers every event in the report.
    const { text, size, rootHash } = await this.checkpoints.current();
    return reportDocument({ ...frame, checkpoint: { text, size, rootHash } }, body, words);
  }

  private async customerOf({ customerId }: Report): Promise<{ readonly id: string; readonly name: string } | null> {
    if (customerId === null) return null;
    const customer = await this.customers.find(this.database.read, EVERYTHING, customerId);
    if (customer) return { id: customer.id, name: customer.name };
    throw new ReportFailure(error('report_customer_gone', customerId));
  }
}

/** Encoding every piece separately would take far more memory. */
const PIECES_PER_BUFFER = 1_000;

export const encoded = async (pieces: Iterable<string>, pace: Pace): Promise<Uint8Array> => {
  const buffers: Buffer[] = [];
  let waiting: string[] = [];
  let length = 0;
  const encode = (): void => {
    const bytes = Buffer.from(waiting.join(''));
    buffers.push(bytes);
    length += bytes.length;
    waiting = [];
    requireSmall(length);
  };
  for (const piece of pieces) {
    waiting.push(piece);
    if (waiting.length < PIECES_PER_BUFFER) continue;
    encode();
    await pace.between();
  }
  encode();
  return Buffer.concat(buffers);
};
