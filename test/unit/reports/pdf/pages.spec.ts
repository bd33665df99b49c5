/** @module-tag thorough */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Brief, ReportDocument } from '../../../../src/reports/rules/document.ts';
import { writtenCell } from '../../../../src/reports/rules/formats.ts';
import { drawReport } from '../../../../src/reports/pdf/draw-report.ts';
import { drawInThread } from '../../../../src/reports/pdf/pdf-thread.ts';
import { summaries } from '../rules/months.ts';
import { LONG_NAME, report, reports } from '../rules/world.ts';
import { runsEverything } from '../../../runner/selection.ts';

/** Drawing is slow, so `npm test` draws each kind of report in only one language. */
const drawnReports = reports().filter((_, index) => runsEverything || [0, 4, 8].includes(index % 9));
const never = new AbortController().signal;
const pack = (text: string): string => text.replace(/[\s\u00a0]+/g, '');

describe('A report drawn in its own thread', () => {
  it('is a PDF file', async () => {
    const bytes = Buffer.from(await drawInThread(report('changes'), never));
    expect(bytes.subarray(0, 8).toString()).toBe('%PDF-1.7');
    expect(bytes.subarray(-6).toString().trim()).toBe('%%EOF');
  });

  it('can be aborted', async () => {
    const stopping = new AbortController();
    const drawing = drawInThread(report('changes'), stopping.signal);
    stopping.abort(new Error('stopping'));
    await expect(drawing).rejects.toThrow('stopping');
  });

  // The main thread may be collecting the garbage of earlier files just then.
  it('hardly uses the main thread', { retry: 2 }, async () => {
    const ofThread = process.threadCpuUsage();
    const ofAll = process.cpuUsage();
    await drawInThread(longer(report('availability'), 300), never);
    const worked = ({ user, system }: NodeJS.CpuUsage): number => user + system;
    expect(worked(process.threadCpuUsage(ofThread)) / worked(process.cpuUsage(ofAll))).toBeLessThan(0.2);
  });
});

const longer = (one: ReportDocument, rows: number): ReportDocument => ({
  ...one,
  tables: one.tables.map((table) => ({
    ...table,
    rows: Array.from({ length: rows }, (_, index) => table.rows[index % table.rows.length] ?? []),
  })),
});

const textsOf = ({ headline, figures, paragraphs }: Brief): string[] => [
  headline,
  ...figures.flatMap(({ label, text }) => [label, text]),
  ...paragraphs.flatMap(({ lines, rows }) => rows?.flatMap(({ when, what }) => [when, what]) ?? lines),
];

describe('The pages of a report', { tags: 'viewers' }, () => {
  let directory: string;
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'umpire-pdf-'));
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  const drawn = new Map<string, string>();
  const kept = async (one: ReportDocument): Promise<string> => {
    const key = `${one.kind} ${one.language} ${one.tables[0]?.rows.length} ${one.customer?.name}`;
    const known = drawn.get(key) ?? (await drawToFile(one));
    drawn.set(key, known);
    return known;
  };
  const drawToFile = async (one: ReportDocument): Promise<string> => {
    const file = join(directory, `${one.kind}-${one.language}-${one.tables[0]?.rows.length}.pdf`);
    writeFileSync(file, await drawInThread(one, never));
    return file;
  };
  const run = (tool: string, ...options: string[]): string =>
    execFileSync(tool, options, { encoding: 'utf8', stdio: 'pipe' });

  /** Every word with its position, as a PDF viewer finds it. */
  const wordsOf = (file: string) => {
    const pages = run('pdftotext', '-bbox', file, '-').split('<page ').slice(1);
    return pages.map((page) => {
      const numbers = (text: string) => [...text.matchAll(/="([\d.-]+)"/g)].map(([, number]) => Number(number));
      const [width = 0, height = 0] = numbers(page.split('>')[0] ?? '');
      const words = [...page.matchAll(/<word ([^>]*)>([^<]*)<\/word>/g)].map(([, place = '', text = '']) => ({
        text,
        box: numbers(place),
      }));
      return { width, height, words };
    });
  };

  it.each(drawnReports)('$kind in $language: every page renders with all of its text', async (one) => {
    const file = await kept(one);
    const pages = wordsOf(file);
    if (one.brief) expect(pages).toHaveLength(1);
    else expect(pages.length).toBeGreaterThan(2);
    for (const { width, height, words } of pages) {
      expect(words.length).toBeGreaterThan(5);
      for (const { text, box } of words) {
        const [left = -1, top = -1, right = Infinity, bottom = Infinity] = box;
        const isOnPage = left >= 40 && top >= 20 && right <= width - 40 && bottom <= height - 15;
        expect(isOnPage, `${text} at ${box.join()}`).toBe(true);
      }
    }
    const text = run('pdftotext', '-layout', file, '-');
    expect(text).not.toMatch(/[\ufffd\u25a1]/u);
    expect(
      run('pdffonts', file)
        .split('\n')
        .slice(2, -1)
        .every((line) => / yes +yes +yes /.test(line)),
    ).toBe(true);
    run('pdftoppm', '-r', '40', '-png', file, `${file}-page`);
    const pictures = readdirSync(directory).filter((name) =>
      name.startsWith(`${one.kind}-${one.language}-${one.tables[0]?.rows.length}.pdf-page`),
    );
    expect(pictures).toHaveLength(pages.length);
    for (const picture of pictures) expect(statSync(join(directory, picture)).size).toBeGreaterThan(1_500);
  });

  it.each(drawnReports)('$kind in $language: all content can be selected as text', async (one) => {
    const text = pack(run('pdftotext', '-raw', await kept(one), '-'));
    for (const { value, kind, label } of one.brief ? [] : one.summary) {
      expect(text).toContain(pack(label));
      expect(text).toContain(pack(writtenCell(value, { kind }, one.language)));
    }
    for (const { rows, columns } of one.brief ? [] : one.tables)
      for (const row of rows)
        for (const [index, column] of columns.entries())
          expect(text).toContain(pack(writtenCell(row[index] ?? null, column, one.language)));
    const { brief, checkpoint } = one;
    const rest = brief ? [checkpoint.rootHash, ...textsOf(brief)] : [checkpoint.text, LONG_NAME];
    for (const part of rest) expect(text).toContain(pack(part));
  });

  it.each(summaries())('are one for the summary of the $name month in $language', async ({ name, summary }) => {
    const file = join(directory, `${name}-${summary.language}.pdf`);
    writeFileSync(file, await drawReport(summary));
    const [page, ...more] = wordsOf(file);
    expect(more).toEqual([]);
    const aboveFoot = ['-x', '45', '-y', '0', '-W', '505', '-H', String(Math.floor((page?.height ?? 0) - 72))];
    const text = pack(run('pdftotext', '-raw', ...aboveFoot, file, '-'));
    for (const part of [summary.caveat ?? '', ...(summary.brief ? textsOf(summary.brief) : ['no brief'])])
      expect(text).toContain(pack(part));
    // Text of 9 points is this high. Only the longest names in every sentence may need less.
    const heights = page?.words
      .filter(({ text: word }) => word.startsWith('pve-'))
      .map(({ box }) => (box[3] ?? 0) - (box[1] ?? 0));
    if (name !== 'crowded') expect(Math.min(...(heights ?? []))).toBeGreaterThan(12);
  });

  it('do not break a duration, even beside long titles', async () => {
    const text = run('pdftotext', '-layout', await kept(report('availability', 'de')), '-');
    expect(text.replaceAll('\u00a0', ' ')).toContain('27 T 17:59:34');
  });

  it('have page numbers, and repeat the column titles of long tables', async () => {
    const one = longer(report('certificates'), 120);
    const pages = run('pdftotext', '-layout', await kept(one), '-')
      .split('\f')
      .slice(0, -1);
    for (const [index, page] of pages.slice(1).entries())
      expect(page).toContain(`Page ${index + 2} of ${pages.length}`);
    const inside = pages.slice(1, 8);
    for (const page of inside) expect(page).toContain('Serial number');
  });

  it('show names in any script, and a placeholder for missing characters', async () => {
    const one = report('availability', 'en', { customer: { id: 'c', name: 'Ελλάδα кластер بيت 集群 \u0007' } });
    const text = run('pdftotext', await kept(one), '-');
    expect(text).toContain('Ελλάδα кластер');
    expect(text).toContain('\ufffd\ufffd');
  });

  it('mark shortened names', async () => {
    const name = 'é'.repeat(255);
    const file = await kept(report('changes', 'en', { customer: { id: 'c', name } }));
    const [cover] = wordsOf(file);
    for (const { box } of cover?.words ?? []) expect(box[2]).toBeLessThan((cover?.width ?? 0) - 40);
    expect(readFileSync(file).length).toBeGreaterThan(10_000);
  });
});
