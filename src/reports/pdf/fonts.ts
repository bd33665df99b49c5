import { createRequire } from 'node:module';
import PDFDocument from 'pdfkit';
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
  layoutRun(word: string): Run;
  layoutCached(word: string): Run;
}

const { resolve } = createRequire(import.meta.url);

const withFonts = (doc: PDFKit.PDFDocument): PDFKit.PDFDocument => {
  for (const [name, file] of Object.entries(FONT_FILES)) doc.registerFont(name, resolve(file));
  return doc;
};

const fontOf = (doc: PDFKit.PDFDocument, font: Font): OpenFont =>
  (doc.font(font) as unknown as { _font: OpenFont })._font;

/**
 * Shaping words is most of the work of a report, and pdfkit would parse the fonts and shape the same words again for each one. So this
 * document, which is never written, shapes them for all.
 */
const shaper = withFonts(new PDFDocument());
const shapedWords = new Map<string, Run>();
const MOST_SHAPED_WORDS = 20_000;

const shaped = (font: Font, word: string): Run => {
  if (shapedWords.size > MOST_SHAPED_WORDS) shapedWords.clear();
  return shapedWords.getOrInsertComputed(`${font} ${word}`, () => fontOf(shaper, font).layoutRun(word));
};

const isLikeANumber = (word: string): boolean => /\d/.test(word) && /^[ -~\u00a0\u202f]+$/.test(word);

/** Serial numbers, hashes, times and durations never recur and need no kerning, so they are put together from their characters. */
const runOf = (font: Font, word: string): Run => {
  if (!isLikeANumber(word)) return shaped(font, word);
  const runs = word.split('').map((character) => shaped(font, character));
  return {
    glyphs: runs.map(({ glyphs }) => glyphs[0]),
    positions: runs.map(({ positions }) => positions[0]),
    advanceWidth: runs.reduce((sum, { advanceWidth }) => sum + advanceWidth, 0),
  };
};

/** The fonts of a document. Each file is read when it is first needed. */
export class Fonts {
  readonly #doc: PDFKit.PDFDocument;
  readonly #open = new Map<Font, OpenFont>();

  constructor(doc: PDFKit.PDFDocument) {
    this.#doc = withFonts(doc);
  }

  has(font: Font, codePoint: number): boolean {
    if (codePoint < 0x20 || (codePoint >= 0x7f && codePoint < 0xa0)) return false;
    const open = (): OpenFont =>
      Object.assign(fontOf(this.#doc, font), { layoutCached: (word: string) => runOf(font, word) });
    return this.#open.getOrInsertComputed(font, open).font.hasGlyphForCodePoint(codePoint);
  }
}
