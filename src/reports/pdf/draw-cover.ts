import type { ReportDocument } from '../rules/document.ts';
import { localPeriod, writtenCell, writtenCount, writtenDay, writtenTime } from '../rules/formats.ts';
import type { Words } from '../rules/words/words.ts';
import { INK, legible, QUIET_INK, type Sheet } from './sheet.ts';
import type { TextStyle } from './type-setter.ts';
import type { Instant } from '../../kernel/time.ts';

const TITLE: TextStyle = { face: 'bold', size: 34, color: INK };
const ABOUT: TextStyle = { face: 'regular', size: 12, color: QUIET_INK };
const CUSTOMER: TextStyle = { face: 'bold', size: 17, color: INK };
const PERIOD: TextStyle = { face: 'regular', size: 12, color: INK };
const LABEL: TextStyle = { face: 'regular', size: 9, color: QUIET_INK };
export const CAVEAT: TextStyle = { face: 'bold', size: 9.5, color: INK };
const SMALL: TextStyle = { face: 'regular', size: 8, color: QUIET_INK };
const HASH: TextStyle = { face: 'mono', size: 7, color: QUIET_INK };
const LOGO: [width: number, height: number] = [160, 48];
const FIGURES_PER_LINE = 5;
const FIGURE_HEIGHT = 54;

export const drawCover = (sheet: Sheet, report: ReportDocument, words: Words): void => {
  const { type, left: x, width } = sheet;
  let y = drawBrand(sheet, report, words, 64) + 6;
  y = type.draw(type.lines(report.title, TITLE, width, 1), TITLE, { x, y }) + 2;
  y = type.draw(type.lines(report.about, ABOUT, width, 1), ABOUT, { x, y }) + 22;
  const customer = report.customer?.name ?? words.everything;
  y = type.draw(type.lines(customer, CUSTOMER, width, 2), CUSTOMER, { x, y }) + 2;
  y = type.draw(type.lines(periodOf(report, words), PERIOD, width, 1), PERIOD, { x, y }) + 20;
  sheet.rule(y);
  drawFigures(sheet, report, y + 18);
  if (report.caveat) type.draw(type.lines(report.caveat, CAVEAT, width, 2), CAVEAT, { x, y: footOf(sheet) - 32 });
  drawFoot(sheet, report, words);
};

/** The MSP's colour, name and logo. @returns the `y` below its name */
export const drawBrand = (sheet: Sheet, { issuer, brand }: ReportDocument, { report }: Words, top: number): number => {
  const { doc, type, left: x, width, accent } = sheet;
  doc.rect(x, top, 44, 4).fill(accent);
  if (brand.logo) doc.image(Buffer.from(brand.logo), x + width - LOGO[0], top - 6, { fit: LOGO, align: 'right' });
  const style: TextStyle = { face: 'bold', size: 9.5, color: legible(accent) };
  const lines = type.lines(issuer === null ? report : `${report} · ${issuer}`, style, width - LOGO[0], 1);
  return type.draw(lines, style, { x, y: top + 18 });
};

export const periodOf = ({ period, timeZone, language }: ReportDocument, words: Words): string => {
  const local = localPeriod(period, timeZone);
  return words.until(writtenTime(local.from, language), writtenTime(local.to, language), local.timeZone);
};

const drawFigures = (sheet: Sheet, { summary, language }: ReportDocument, top: number): void => {
  const { type, width } = sheet;
  const slot = width / FIGURES_PER_LINE;
  for (const [index, figure] of summary.entries()) {
    const x = sheet.left + (index % FIGURES_PER_LINE) * slot;
    const y = top + Math.floor(index / FIGURES_PER_LINE) * FIGURE_HEIGHT;
    const style: TextStyle = { face: 'bold', size: 19, color: legible(sheet.accent) };
    const text =
      figure.kind === 'time'
        ? writtenDay(figure.value as Instant, language)
        : writtenCell(figure.value, figure, language);
    const below = type.draw(type.lines(text, style, slot - 12, 1), style, { x, y });
    type.draw(type.lines(figure.label, LABEL, slot - 14, 2), LABEL, { x, y: below - 1 });
  }
};

export const footOf = ({ doc }: Sheet): number => doc.page.height - 72;

export const drawFoot = (sheet: Sheet, report: ReportDocument, words: Words): void => {
  const { type, left: x, width } = sheet;
  const { madeAt, language, id, checkpoint } = report;
  const y = footOf(sheet);
  sheet.rule(y);
  const half = width / 2 - 12;
  const made = words.madeOn(writtenTime(madeAt, language, { seconds: true }));
  const below = type.draw(type.lines(made, SMALL, half, 1), SMALL, { x, y: y + 10 });
  type.draw(type.lines(`${words.reportId} ${id}`, SMALL, half, 1), SMALL, { x, y: below + 1 });
  const right = x + width / 2;
  const events = words.events(writtenCount(checkpoint.size, language));
  const caption = type.lines(`${words.checkpoint} – ${events}`, SMALL, half, 1);
  const beneath = type.draw(caption, SMALL, { x: right, y: y + 10 });
  type.draw(type.lines(checkpoint.rootHash, HASH, half, 2), HASH, { x: right, y: beneath + 2 });
};
