import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import { AuditCheckpoints } from '../../audit/checkpoints.ts';
import { ExportAudit } from '../../audit/export-audit.ts';
import { LogKey } from '../../audit/log-key.ts';
import { vkeyText } from '../../audit/rules/signed-note.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import { asDate, plus } from '../../kernel/time.ts';
import { encoded, MakeReport, requireSmall, type MadeReport } from '../make-report.ts';
import { drawInThread } from '../pdf/pdf-thread.ts';
import type { Report } from '../report.entity.ts';
import { Pace } from '../report-source.ts';
import { csvOfTable } from '../rules/csv.ts';
import { REPORT_KINDS } from '../rules/report-kind.ts';
import { archivePage, type ReportInArchive } from '../rules/archive-page.ts';
import { createZipArchive, ZipEntry } from './node-zip.ts';

/** The build copies it to the same place beside `src`. */
const VERIFIER = new URL('../../../docs/verify-audit.py', import.meta.url);

type Piece = string | Uint8Array;
type File = readonly [name: string, content: Iterable<Piece> | AsyncIterable<Piece>];

/** Makes the archive for an auditor. Each file is compressed before the next is made, so only one report is in memory at a time. */
@Injectable()
export class MakeArchive {
  constructor(
    private readonly make: MakeReport,
    private readonly exportAudit: ExportAudit,
    private readonly checkpoints: AuditCheckpoints,
    private readonly key: LogKey,
  ) {}

  /** @throws ReportFailure, or what the signal was aborted with */
  async run(report: Report, signal: AbortSignal): Promise<MadeReport> {
    const pieces: Buffer[] = [];
    let length = 0;
    const outcome = Promise.withResolvers<MadeReport['document']>();
    const files = this.files(report, signal, outcome.resolve);
    for await (const piece of createZipArchive(this.entries(report, files)) as AsyncIterable<Buffer>) {
      pieces.push(piece);
      length += piece.length;
      signal.throwIfAborted();
      requireSmall(length);
    }
    return { bytes: Buffer.concat(pieces), document: await outcome.promise };
  }

  private async *files(
    report: Report,
    signal: AbortSignal,
    tell: (outcome: MadeReport['document']) => void,
  ): AsyncGenerator<File> {
    const { customerId, from, to } = report;
    const made: ReportInArchive[] = [];
    for (const kind of REPORT_KINDS) made.push(yield* this.filesOf({ ...report, kind }, signal));
    // With the customer's own scope, because its tokens and recipients get the archive. It comes last, so that it covers the reports.
    const scope = customerId === null ? EVERYTHING : onlyCustomer(customerId);
    const log = await this.exportAudit.begin(scope, { format: 'ndjson', from, to: plus(to, -1) });
    const { text, size, rootHash } = await this.checkpoints.at(log.size);
    yield ['audit.ndjson', log.chunks];
    yield ['checkpoint.txt', [text]];
    yield ['key.txt', [`${vkeyText(await this.key.verifier())}\n`]];
    yield ['verify-audit.py', [await readFile(VERIFIER)]];
    yield ['README.txt', [archivePage(made)]];
    tell({ checkpoint: { text, size, rootHash }, caveat: made.find(({ caveat }) => caveat)?.caveat });
  }

  private async *filesOf(
    report: Parameters<MakeReport['document']>[0],
    signal: AbortSignal,
  ): AsyncGenerator<File, ReportInArchive> {
    const document = await this.make.document(report, signal);
    const { tables, ...withoutTables } = document;
    yield [`reports/${report.kind}.pdf`, [await drawInThread(document, signal)]];
    for (const table of tables)
      yield [`tables/${report.kind}-${table.key}.csv`, [await encoded(csvOfTable(table), new Pace(signal))]];
    return withoutTables;
  }

  /** The files in one folder, and then the signed list of their hashes, in the format of `sha256sum`. */
  private async *entries({ fileName, createdAt }: Report, files: AsyncIterable<File>): AsyncGenerator<ZipEntry> {
    const folder = fileName.replace(/\.zip$/, '');
    const options = { modified: asDate(createdAt) };
    const lines: string[] = [];
    const listed = async function* ([name, content]: File): AsyncGenerator<Uint8Array> {
      const hash = createHash('sha256');
      for await (const piece of content) {
        hash.update(piece);
        yield typeof piece === 'string' ? Buffer.from(piece) : piece;
      }
      lines.push(`${hash.digest('hex')}  ${name}\n`);
    };
    for await (const file of files) yield ZipEntry.createStream(`${folder}/${file[0]}`, listed(file), options);
    const list = Buffer.from(lines.join(''));
    const { signature } = await this.checkpoints.sign(list);
    yield ZipEntry.create(`${folder}/SHA256SUMS`, list, options);
    yield ZipEntry.create(`${folder}/SHA256SUMS.sig`, Uint8Array.fromBase64(signature), options);
  }
}
