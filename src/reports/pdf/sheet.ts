import type { Tone } from '../rules/document.ts';
import type { TextStyle, TypeSetter } from './type-setter.ts';

export const INK = '#1c2429';
export const QUIET_INK = '#5b666d';
export const HAIRLINE = '#d9dee2';
export const SHADE = '#f5f7f8';

/** They also differ in lightness, for readers who cannot tell red from green. */
export const TONES: Readonly<Record<Tone, string>> = {
  good: '#7fb0c7',
  middling: '#e3b04b',
  bad: '#a8322d',
  nothing: '#b9c0c5',
};

/** The MSP's colour, unless text in it would be hard to read on white (WCAG's contrast of 3 to 1). */
export const legible = (color: string): string => {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map(
    (at) => (Number.parseInt(color.slice(at, at + 2), 16) / 255) ** 2.2,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue <= 0.3 ? color : INK;
};

/** A4 landscape, so that tables with ten columns stay legible. */
export const PAGE = { width: 841.89, height: 595.28 };
/** The summary is read like a letter. */
export const UPRIGHT_PAGE = { width: PAGE.height, height: PAGE.width };
const SIDE = 52;
const TOP = 62;
const BOTTOM = 54;
const FOOT = 30;

const SECTION: TextStyle = { face: 'bold', size: 15, color: INK };
const ABOUT: TextStyle = { face: 'regular', size: 9, color: QUIET_INK };
const HEAD: TextStyle = { face: 'regular', size: 8, color: QUIET_INK };
/** Longer lines are hard to read. */
const MEASURE = 560;

/** The header and footer of every page except the cover. */
interface Running {
  readonly head: string;
  readonly foot: string;
  readonly pageOf: (page: number) => string;
}

/** The pages of a file, with the position for the next element. */
export class Sheet {
  readonly doc: PDFKit.PDFDocument;
  readonly type: TypeSetter;
  readonly accent: string;
  readonly left = SIDE;
  readonly width: number;
  readonly bottom: number;
  y = TOP;
  pages = 1;
  readonly #running: Running;

  constructor(type: TypeSetter, running: Running, accent: string) {
    const { doc } = type;
    this.accent = accent;
    this.doc = doc;
    this.width = doc.page.width - 2 * SIDE;
    this.bottom = doc.page.height - BOTTOM;
    this.type = type;
    this.#running = running;
  }

  /** Also writes the previous page out, which frees its memory. */
  addPage(): void {
    this.doc.addPage();
    this.pages += 1;
    this.#drawRunning();
    this.y = TOP;
  }

  /** Starts a new page unless there is room for this height. */
  room(height: number): void {
    if (this.y + height > this.bottom && this.y > TOP) this.addPage();
  }

  /** @param following the height that must fit on the same page below the title */
  section(title: string, about: string, following: number): void {
    const { type } = this;
    const titleLines = type.lines(title, SECTION, this.width);
    const aboutLines = about === '' ? [] : type.lines(about, ABOUT, MEASURE);
    const height = titleLines.length * type.lineHeight(SECTION) + aboutLines.length * type.lineHeight(ABOUT) + 10;
    if (this.y > TOP) this.y += 24;
    this.room(height + following);
    this.y = type.draw(titleLines, SECTION, { x: this.left, y: this.y }) + 1;
    if (aboutLines.length > 0) this.y = type.draw(aboutLines, ABOUT, { x: this.left, y: this.y });
    this.y += 9;
  }

  /** Continues on the next page if necessary. */
  paragraph(text: string, style: TextStyle, width = MEASURE): void {
    for (const line of this.type.lines(text, style, width)) {
      this.room(this.type.lineHeight(style));
      this.y = this.type.draw([line], style, { x: this.left, y: this.y });
    }
  }

  rule(y: number, color = HAIRLINE, weight = 0.5, from: number = this.left): void {
    this.doc.lineWidth(weight).strokeColor(color);
    this.doc
      .moveTo(from, y)
      .lineTo(this.left + this.width, y)
      .stroke();
  }

  #drawRunning(): void {
    const { head, foot, pageOf } = this.#running;
    this.doc.rect(this.left, 34, 22, 2).fill(this.accent);
    this.type.draw(this.type.lines(head, HEAD, this.width - 120, 1), HEAD, { x: this.left + 30, y: 29.5 });
    this.rule(PAGE.height - FOOT - 8);
    const y = PAGE.height - FOOT - 3;
    this.type.draw(this.type.lines(foot, HEAD, this.width - 160, 1), HEAD, { x: this.left, y });
    const number = this.type.lines(pageOf(this.pages), HEAD, 150);
    this.type.draw(number, HEAD, { x: this.left + this.width - 150, y, width: 150, align: 'right' });
  }
}
