import { strikeOf } from './styles.ts';
import { childOf, type Element } from './xml.ts';

export interface RichText {
  readonly text: string;
  /** For each part that is not blank, whether it is struck through. undefined means the font of its cell. */
  readonly strikes?: readonly (boolean | undefined)[];
}

/** Excel writes control characters as _x000D_. */
export const plainText = (element: Element | undefined): string =>
  (element?.text ?? '')
    .replace(/\r\n?/g, '\n')
    .replace(/_x([\dA-Fa-f]{4})_/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/\r\n?/g, '\n');

/** Plain and formatted parts count in their order. How to pronounce them (rPh) is not part of the text. */
export const richTextOf = ({ children }: Element): RichText => {
  const runs = children
    .filter(({ name }) => name === 't' || name === 'r')
    .map((run) => {
      const font = childOf(run, 'rPr');
      return { text: plainText(childOf(run, 't') ?? (run.name === 't' ? run : undefined)), font };
    });
  const text = runs.map((run) => run.text).join('');
  if (runs.every(({ font }) => !font)) return { text };
  const visible = runs.filter((run) => run.text.trim() !== '');
  return { text, strikes: [...new Set(visible.map(({ font }) => font && strikeOf(font)))] };
};
