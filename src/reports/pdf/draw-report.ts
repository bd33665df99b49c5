import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import type { ReportDocument } from '../rules/document.ts';
import { wordsIn, type Words } from '../rules/words/words.ts';
import { asDate } from '../../kernel/time.ts';
import { drawBrief } from './draw-brief.ts';
import { drawChart } from './draw-chart.ts';
import { drawCover, periodOf } from './draw-cover.ts';
import { drawTable } from './draw-table.ts';
import { INK, QUIET_INK, PAGE, Sheet, UPRIGHT_PAGE } from './sheet.ts';
import { TypeSetter, type TextStyle } from './type-setter.ts';

const NOTE: TextStyle = { face: 'regular', size: 9, color: INK };
const CHECKPOINT: TextStyle = { face: 'mono', size: 7.4, color: QUIET_INK };

/**
 * Lays a report out twice, because every page shows the number of pages. Keeping hundreds of pages in memory until it is known would
 * take hundreds of megabytes.
 */
export const drawReport = async (report: ReportDocument): Promise<Uint8Array> => {
  // Only a brief can fit on one page.
  const { pages, bytes } = await draw(report, 1, !report.brief);
  return pages === 1 ? bytes : (await draw(report, pages)).bytes;
};

const draw = async (
  report: ReportDocument,
  pages: number,
  onlyCounts = false,
): Promise<{ readonly bytes: Uint8Array; readonly pages: number }> => {
  const { title, language, customer } = report;
  const words = wordsIn(language);
  const subject = `${title} · ${customer?.name ?? words.everything}`;
  const doc = documentFor(report, words);
  const bytes = buffer(doc);
  const sheet = new Sheet(
    new TypeSetter(doc, onlyCounts),
    {
      head: subject,
      foot: periodOf(report, words),
      pageOf: (page) => words.page(page, pages),
    },
    report.brand.color,
  );
  if (report.brief) drawBrief(sheet, report, report.brief, words);
  else await drawInFull(sheet, report, words);
  doc.end();
  return { bytes: await bytes, pages: sheet.pages };
};

const drawInFull = async (sheet: Sheet, report: ReportDocument, words: Words): Promise<void> => {
  const { chart, tables, language } = report;
  drawCover(sheet, report, words);
  sheet.addPage();
  if (chart) drawChart(sheet, chart, language);
  for (const table of tables) await drawTable(sheet, table, { language, words });
  drawEnd(sheet, report, words);
};

const documentFor = (
  { title, issuer, madeAt, language, customer, brief }: ReportDocument,
  words: Words,
): PDFKit.PDFDocument =>
  new PDFDocument({
    size: brief ? [UPRIGHT_PAGE.width, UPRIGHT_PAGE.height] : [PAGE.width, PAGE.height],
    margin: 0,
    pdfVersion: '1.7',
    lang: language,
    displayTitle: true,
    info: {
      Title: `${title} – ${customer?.name ?? words.everything}`,
      ...(issuer === null ? {} : { Author: issuer }),
      Producer: 'Umpire',
      CreationDate: asDate(madeAt),
    },
  });

const drawEnd = (sheet: Sheet, { notes, checkpoint }: ReportDocument, words: Words): void => {
  if (notes.length > 0) sheet.section(words.notes, '', 40);
  for (const note of notes) {
    sheet.paragraph(note, NOTE);
    sheet.y += 4;
  }
  sheet.section(words.evidence, words.checkpointAbout, 70);
  sheet.paragraph(checkpoint.text.trimEnd(), CHECKPOINT, sheet.width);
};
