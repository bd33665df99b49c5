import type { Brief, ReportDocument } from '../rules/document.ts';
import { writtenDays } from '../rules/formats.ts';
import type { Words } from '../rules/words/words.ts';
import { drawStrip } from './draw-chart.ts';
import { drawBrand, drawFigures, drawFoot } from './draw-cover.ts';
import { INK, QUIET_INK, SHADE, TONES } from './palette.ts';
import type { Sheet } from './sheet.ts';
import type { Style } from './type-setter.ts';

const TITLE: Style = { face: 'bold', size: 20, color: INK };
const PERIOD: Style = { face: 'regular', size: 11, color: QUIET_INK };
const HEADLINE: Style = { face: 'bold', size: 17, color: INK };
const SUBTITLE: Style = { face: 'bold', size: 12.5, color: INK };
/** `lines` fit between the headline and the figures. Four narrow columns hold as much text as three wide ones. */
const WIDE = { body: { face: 'regular', size: 11, color: INK }, gutter: 26, lines: 10 } as const;
const NARROW = { body: { face: 'regular', size: 9, color: INK }, gutter: 20, lines: 12 } as const;

/** The whole report on one page. */
export const drawBrief = (sheet: Sheet, report: ReportDocument, brief: Brief, words: Words): void => {
  const { doc, type, left: x, width } = sheet;
  const { customer, period, language, chart } = report;
  let y = drawBrand(sheet, report, words, 40) + 4;
  y = type.draw(type.lines(customer?.name ?? words.everything, TITLE, width - 170, 1), TITLE, { x, y });
  y =
    type.draw(type.lines(`${report.title}, ${writtenDays(period, language)}`, PERIOD, width, 1), PERIOD, { x, y }) + 14;
  doc.rect(x, y, width, 46).fill(SHADE).rect(x, y, 6, 46).fill(TONES[brief.tone]);
  type.draw(type.lines(brief.headline, HEADLINE, width - 36, 1), HEADLINE, { x: x + 20, y: y + 11 });
  drawColumns(sheet, brief, y + 62);
  sheet.rule(372);
  drawFigures(sheet, report, 384);
  sheet.y = 446;
  if (chart) drawStrip(sheet, chart, language);
  drawFoot(sheet, report, words);
};

const drawColumns = ({ type, left, width }: Sheet, { paragraphs }: Brief, top: number): void => {
  const { body, gutter, lines: most } = paragraphs.length > 3 ? NARROW : WIDE;
  const own = (width + gutter) / paragraphs.length - gutter;
  for (const [index, { title, lines }] of paragraphs.entries()) {
    const x = left + index * (own + gutter);
    let y = type.draw(type.lines(title, SUBTITLE, own, 1), SUBTITLE, { x, y: top }) + 3;
    let room = most;
    for (const [at, text] of lines.entries()) {
      const broken = type.lines(text, body, own, Math.max(1, room - (lines.length - 1 - at)));
      y = type.draw(broken, body, { x, y }) + 3;
      room -= broken.length;
    }
  }
};
