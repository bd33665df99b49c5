import type { Chart } from '../rules/document.ts';
import { writtenDayOfYear, writtenShare } from '../rules/formats.ts';
import type { ReportLanguage } from '../rules/report-kind.ts';
import { HAIRLINE, QUIET_INK, SHADE, TONES, type Sheet } from './sheet.ts';
import type { TextStyle } from './type-setter.ts';

const LABEL: TextStyle = { face: 'regular', size: 7.6, color: QUIET_INK };
const HEIGHT = 170;
const SCALE = 34;
/** Keeps small values visible. */
const MIN_HEIGHT = 1.1;
const LABEL_WIDTH = 48;

export const drawChart = (sheet: Sheet, chart: Chart, language: ReportLanguage): void => {
  sheet.section(chart.title, chart.about, HEIGHT + 50);
  const top = sheet.y + 4;
  const left = sheet.left + SCALE;
  const width = sheet.width - SCALE;
  drawScale(sheet, top, language);
  const slot = width / Math.max(1, chart.bars.length);
  const gap = Math.min(4, slot * 0.22);
  for (const [index, bar] of chart.bars.entries())
    drawBar(sheet, chart, bar.values, { x: left + index * slot + gap / 2, top, width: Math.min(slot - gap, 46) });
  drawDays(sheet, chart, { left, top: top + HEIGHT, slot, language });
  sheet.y = top + HEIGHT + 24;
  drawLegend(sheet, chart, left);
};

/** One box for each day or week, in the colour of the series for which it has a value. */
export const drawStrip = (sheet: Sheet, chart: Pick<Chart, 'series' | 'bars'>, language: ReportLanguage): void => {
  const top = sheet.y;
  const left = sheet.left;
  const slot = sheet.width / Math.max(1, chart.bars.length);
  for (const [index, { values }] of chart.bars.entries()) {
    const tone = chart.series.find((_, at) => values[at])?.tone;
    sheet.doc.rect(left + index * slot, top, slot - 2, 16).fill(tone ? TONES[tone] : SHADE);
  }
  drawDays(sheet, chart, { left, top: top + 16, slot, language });
  sheet.y = top + 35;
  drawLegend(sheet, chart, left);
};

const drawScale = (sheet: Sheet, top: number, language: ReportLanguage): void => {
  for (const share of [0, 0.25, 0.5, 0.75, 1]) {
    const y = top + HEIGHT * (1 - share);
    sheet.rule(y, HAIRLINE, 0.4, sheet.left + SCALE);
    const text = writtenShare(share, language).replace(/[.,]0+/, '');
    const lines = sheet.type.lines(text, LABEL, SCALE);
    sheet.type.draw(lines, LABEL, { x: sheet.left - 7, y: y - 5.5, width: SCALE, align: 'right' });
  }
};

/** The other series keep their minimum height, so the first one gets the rest. */
const drawBar = (
  sheet: Sheet,
  { series }: Chart,
  values: readonly number[],
  { x, top, width }: { x: number; top: number; width: number },
): void => {
  const whole = values.reduce((sum, value) => sum + value, 0);
  if (whole === 0) return;
  const heights = values.map((value) => (value === 0 ? 0 : Math.max(MIN_HEIGHT, (HEIGHT * value) / whole)));
  const others = heights.slice(1).reduce((sum, height) => sum + height, 0);
  heights[0] = Math.max(0, HEIGHT - others);
  let bottom = top + HEIGHT;
  for (const [index, { tone }] of series.entries()) {
    const height = heights[index] ?? 0;
    if (height === 0) continue;
    sheet.doc.rect(x, bottom - height, width, height).fill(TONES[tone]);
    bottom -= height;
  }
};

const drawDays = (
  sheet: Sheet,
  { bars }: Pick<Chart, 'bars'>,
  { left, top, slot, language }: { left: number; top: number; slot: number; language: ReportLanguage },
): void => {
  const each = Math.max(1, Math.ceil(LABEL_WIDTH / slot));
  for (let index = 0; index < bars.length; index += each) {
    const bar = bars[index];
    // The last label would not fit on the page.
    if (!bar || left + index * slot + LABEL_WIDTH > sheet.left + sheet.width + 10) continue;
    const lines = sheet.type.lines(writtenDayOfYear(bar.from, language), LABEL, LABEL_WIDTH);
    sheet.type.draw(lines, LABEL, { x: left + index * slot + Math.min(4, slot * 0.22) / 2, y: top + 5 });
  }
};

const drawLegend = (sheet: Sheet, { series }: Pick<Chart, 'series'>, left: number): void => {
  let x = left;
  for (const { label, tone } of series) {
    sheet.doc.rect(x, sheet.y + 2.2, 7, 7).fill(TONES[tone]);
    const lines = sheet.type.lines(label, LABEL, 160, 1);
    sheet.type.draw(lines, LABEL, { x: x + 12, y: sheet.y });
    x += 12 + (lines[0]?.width ?? 0) + 22;
  }
  sheet.y += sheet.type.lineHeight(LABEL);
};
