import { Injectable, Logger } from '@nestjs/common';
import { error, type Finding } from '../kernel/finding.ts';
import { Clock, MINUTE_MS, plus, SECOND_MS } from '../kernel/time.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { AuditCheckpoints } from '../audit/checkpoints.ts';
import { MakeArchive } from './archive/make-archive.ts';
import { MakeReport, type MadeReport } from './make-report.ts';
import type { Report } from './report.entity.ts';
import { ReportFailure } from './report-source.ts';
import { ReportsStore } from './reports.store.ts';
import { DeliverReports } from './deliver-reports.ts';

/** A run that has not extended its lease for this long is dead, and another one takes over. */
export const LEASE_MS = 2 * MINUTE_MS;
const EXTEND_EVERY_MS = 20 * SECOND_MS;
const MAX_ATTEMPTS = 3;
/** A part is one row of the database. */
const PART_BYTES = 96 * 1024;
const PARTS_PER_TRANSACTION = 4;

/** Creates the file of one report. Only one run works on a report at a time, and another one takes over if it dies. */
@Injectable()
export class RunReport {
  private readonly log = new Logger('reports');

  constructor(
    private readonly database: Database,
    private readonly reports: ReportsStore,
    private readonly make: MakeReport,
    private readonly makeArchive: MakeArchive,
    private readonly checkpoints: AuditCheckpoints,
    private readonly deliver: DeliverReports,
    private readonly clock: Clock,
  ) {}

  /** @param signal when aborted, releases the report for another run */
  async run(report: Report, signal: AbortSignal): Promise<void> {
    const taken = await this.database.write((tx) =>
      this.reports.take(tx, report, randomUUIDv7(), plus(this.clock.now(), LEASE_MS)),
    );
    if (taken === null) return;
    if (taken.attempts > MAX_ATTEMPTS) return this.fail(taken, GAVE_UP);
    const lost = new AbortController();
    const keeper = setInterval(() => void this.extend(taken, lost), EXTEND_EVERY_MS);
    // The database is closed soon after this.
    signal.addEventListener('abort', () => clearInterval(keeper), { once: true });
    try {
      const make = taken.kind === 'audit' ? this.makeArchive : this.make;
      await this.keep(taken, await make.run(taken, AbortSignal.any([signal, lost.signal])));
    } catch (thrown) {
      if (lost.signal.aborted) return;
      // An interrupted attempt does not count.
      if (signal.aborted) await this.release(taken, taken.attempts - 1);
      else await this.handleFailure(taken, thrown);
    } finally {
      clearInterval(keeper);
    }
  }

  private async extend({ id, run }: Report, lost: AbortController): Promise<void> {
    try {
      const until = plus(this.clock.now(), LEASE_MS);
      const isOurs = await this.database.write((tx) => this.reports.extend(tx, id, run ?? '', until));
      if (!isOurs) lost.abort(new Error('another run has taken over, or the report was deleted'));
    } catch (thrown) {
      // If the database stays unavailable, the lease expires.
      this.log.warn(thrown);
    }
  }

  private async keep(report: Report, { bytes, document }: MadeReport): Promise<void> {
    await this.keepParts(report, bytes);
    const outcome = {
      state: 'done' as const,
      byteCount: bytes.length,
      sha256: sha256(bytes),
      endedAt: this.clock.now(),
      checkpoint: document.checkpoint,
      signature: await this.checkpoints.sign(bytes),
    };
    const isKept = await this.database.write(async (tx) => {
      const isOurs = await this.reports.end(tx, report, outcome);
      if (isOurs) await this.deliver.send(tx, { ...report, ...outcome }, document);
      else await this.reports.dropParts(tx, [report.run ?? '']);
      return isOurs;
    });
    if (!isKept) this.log.warn(`report ${report.id}: another run has taken over, or it was deleted`);
  }

  /** Stops as soon as the run has lost the report, because the parts of a lost run have already been deleted. */
  private async keepParts({ id, run }: Report, bytes: Uint8Array): Promise<void> {
    const yielder = new EventLoopYielder();
    for (let from = 0; from < bytes.length; from += PART_BYTES * PARTS_PER_TRANSACTION) {
      await yielder.yieldIfDue();
      const parts = Array.from({ length: PARTS_PER_TRANSACTION }, (_, index) => from + index * PART_BYTES)
        .filter((begin) => begin < bytes.length)
        .map((begin) => ({
          run: run ?? '',
          position: begin / PART_BYTES,
          content: Buffer.from(bytes.subarray(begin, begin + PART_BYTES)).toString('base64'),
        }));
      const until = plus(this.clock.now(), LEASE_MS);
      const isKept = await this.database.write(async (tx) => {
        const isOurs = await this.reports.extend(tx, id, run ?? '', until);
        if (isOurs) await this.reports.keepParts(tx, parts);
        return isOurs;
      });
      if (!isKept) return;
    }
  }

  private async handleFailure(report: Report, thrown: unknown): Promise<void> {
    if (thrown instanceof ReportFailure) return this.fail(report, thrown.finding);
    this.log.error(thrown);
    if (report.attempts >= MAX_ATTEMPTS) return this.fail(report, GAVE_UP);
    await this.release(report, report.attempts);
  }

  private async release(report: Report, attempts: number): Promise<void> {
    await this.database.write((tx) => this.reports.release(tx, report, { dueAt: this.clock.now(), attempts }));
  }

  private async fail(report: Report, finding: Finding): Promise<void> {
    const outcome = { state: 'failed' as const, finding, endedAt: this.clock.now() };
    await this.database.write(async (tx) => {
      await this.reports.dropParts(tx, [report.run ?? '']);
      if (await this.reports.end(tx, report, outcome)) await this.deliver.send(tx, { ...report, ...outcome });
    });
  }
}

const GAVE_UP = error('report_gave_up', 'report');
