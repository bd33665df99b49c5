import { createRequire } from 'node:module';
import { FONT_FILES } from './font-files.ts';

export type Font = keyof typeof FONT_FILES;

/** The glyphs of a word, and where they stand. */
interface Run {
  readonly glyphs: readonly unknown[];
  readonly positions: readonly unknown[];
  readonly advanceWidth: number;
}

/** The parts of pdfkit's internal font object that are needed here. */
interface OpenFont {
  readonly font: { hasGlyphForCodePoint(codePoint: number): boolean };
  layoutCached(word: string): Run;
}

const { resolve } = createRequire(import.meta.url);

const isLikeANumber = (word: string): boolean => /\d/.test(word) && /^[ -~\u00a0\u202f]+$/.test(word);

/**
 * pdfkit shapes each word, and keeps the result for good. Serial numbers, hashes, times and durations never recur and need no kerning, so they are
 * put together from their characters. Shaping them took most of the time and memory of a long report.
 */
const withPlainNumbers = (font: OpenFont): OpenFont => {
  const shaped = font.layoutCached.bind(font);
  font.layoutCached = (word) => {
    if (!isLikeANumber(word)) return shaped(word);
    const runs = word.split('').map(shaped);
    return {
      glyphs: runs.map(({ glyphs }) => glyphs[0]),
      positions: runs.map(({ positions }) => positions[0]),
      advanceWidth: runs.reduce((sum, { advanceWidth }) => sum + advanceWidth, 0),
    };
  };
  return font;
};

/** The fonts of a document. Each file is read when it is first needed. */
export class Fonts {
  readonly #doc: PDFKit.PDFDocument;
  readonly #open = new Map<Font, OpenFont>();

  constructor(doc: PDFKit.PDFDocument) {
    this.#doc = doc;
    for (const [name, file] of Object.entries(FONT_FILES)) doc.registerFont(name, resolve(file));
  }

  has(font: Font, codePoint: number): boolean {
    if (codePoint < 0x20 || (codePoint >= 0x7f && codePoint < 0xa0)) return false;
    const open = (): OpenFont => withPlainNumbers((this.#doc.font(font) as unknown as { _font: OpenFont })._font);
    return this.#open.getOrInsertComputed(font, open).font.hasGlyphForCodePoint(codePoint);
  }
}
