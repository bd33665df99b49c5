import type { Brief, BriefParagraph, ReportDocument } from '../rules/document.ts';
import { localPeriod, writtenDays } from '../rules/formats.ts';
import type { Words } from '../rules/words/words.ts';
import { drawStrip } from './draw-chart.ts';
import { CAVEAT, drawBrand, drawFoot, footOf } from './draw-cover.ts';
import { INK, legible, QUIET_INK, SHADE, TONES, type Sheet } from './sheet.ts';
import type { Line, TextStyle } from './type-setter.ts';

const TITLE: TextStyle = { face: 'bold', size: 20, color: INK };
const PERIOD: TextStyle = { face: 'regular', size: 11, color: QUIET_INK };
const HEADLINE: TextStyle = { face: 'bold', size: 13.5, color: INK };
const LABEL: TextStyle = { face: 'regular', size: 8.5, color: QUIET_INK };
/** The size of each figure, and its share of the width. The first two answer the main questions. */
const FIGURES = [
  [22, 0.23],
  [22, 0.21],
  [13, 0.2],
  [13, 0.21],
  [13, 0.15],
] as const;
/** The text gets the largest of these sizes with which it fits, so that nothing is cut off. */
const TEXT_SIZES = [10.5, 10, 9.5, 9, 8.5, 8, 7.5, 7, 6.5, 6];

/** Text at its place below the top of the paragraphs. */
interface Block {
  readonly lines: readonly Line[];
  readonly style: TextStyle;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

interface Layout {
  readonly blocks: readonly Block[];
  /** Where a line separates two rows. */
  readonly rules: readonly number[];
  readonly height: number;
}

/** The whole report on one page. */
export const drawBrief = (sheet: Sheet, report: ReportDocument, brief: Brief, words: Words): void => {
  const { doc, type, left: x, width } = sheet;
  const { customer, language, days, caveat } = report;
  const period = localPeriod(report.period, report.timeZone);
  let y = drawBrand(sheet, report, words, 40) + 4;
  y = type.draw(type.lines(customer?.name ?? words.everything, TITLE, width - 170, 1), TITLE, { x, y });
  y =
    type.draw(type.lines(`${report.title}, ${writtenDays(period, language)}`, PERIOD, width, 1), PERIOD, { x, y }) + 12;
  const headline = type.lines(brief.headline, HEADLINE, width - 32);
  const height = headline.length * type.lineHeight(HEADLINE) + 22;
  doc.rect(x, y, width, height).fill(SHADE).rect(x, y, 6, height).fill(TONES[brief.tone]);
  y = type.draw(headline, HEADLINE, { x: x + 20, y: y + 10 }) + 20;
  if (caveat) y = type.draw(type.lines(caveat, CAVEAT, width), CAVEAT, { x, y }) + 6;
  sheet.y = drawFigures(sheet, brief, y) + 12;
  if (days) drawStrip(sheet, days, language);
  drawParagraphs(sheet, brief.paragraphs);
  drawFoot(sheet, report, words);
};

/** @returns the `y` below them */
const drawFigures = ({ type, left, width, accent }: Sheet, { figures }: Brief, top: number): number => {
  const baseline = top + FIGURES[0][0];
  let x = left;
  for (const [index, { label, text }] of figures.entries()) {
    const [largest, share] = FIGURES[index] ?? FIGURES[0];
    const room = share * width - 6;
    const full: TextStyle = { face: 'bold', size: largest, color: legible(accent) };
    const style = { ...full, size: largest * Math.min(1, room / (type.lines(text, full, Infinity)[0]?.width ?? room)) };
    type.draw(type.lines(text, style, Infinity), style, { x, y: baseline - style.size });
    type.draw(type.lines(label, LABEL, room, 1), LABEL, { x, y: baseline + 5 });
    x += share * width;
  }
  return baseline + 5 + type.lineHeight(LABEL);
};

const drawParagraphs = (sheet: Sheet, paragraphs: readonly BriefParagraph[]): void => {
  const top = sheet.y + 6;
  let layout: Layout = { blocks: [], rules: [], height: 0 };
  for (const size of TEXT_SIZES) {
    layout = layoutOf(sheet, paragraphs, size);
    if (top + layout.height <= footOf(sheet) - 6) break;
  }
  for (const y of layout.rules) sheet.rule(top + y);
  for (const { lines, style, y, ...place } of layout.blocks) sheet.type.draw(lines, style, { ...place, y: top + y });
};

/** The last paragraph is background, and is set smaller. */
const layoutOf = ({ type, left, width }: Sheet, paragraphs: readonly BriefParagraph[], size: number): Layout => {
  const blocks: Block[] = [];
  const rules: number[] = [];
  const gap = size / 3.5;
  let y = 0;
  const place = (text: string, style: TextStyle, x = left, room = width): number => {
    const lines = type.lines(text, style, room);
    blocks.push({ lines, style, x, y, width: room });
    return y + lines.length * type.lineHeight(style) + gap;
  };
  for (const [index, { title, lines, rows }] of paragraphs.entries()) {
    const isLast = index === paragraphs.length - 1;
    const body: TextStyle = {
      face: 'regular',
      size: isLast ? Math.min(size, 8) : size,
      color: isLast ? QUIET_INK : INK,
    };
    const side = size * 8.6;
    y += 3 * gap;
    y = place(title, { ...body, face: 'bold', size: isLast ? body.size : size + 2 });
    for (const { when, what } of rows ?? []) {
      rules.push(y);
      y += gap;
      y = Math.max(
        place(when, { ...body, face: 'bold' }, left, side - 6),
        place(what, body, left + side, width - side),
      );
    }
    if (!rows) for (const line of lines) y = place(line, body);
  }
  return { blocks, rules, height: y };
};
