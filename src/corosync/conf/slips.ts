import { bytesOf } from './bytes.ts';
import { QUORUM_FLAGS } from './known-keys.ts';

const INVISIBLE = /(?![ \t])[\p{Z}\p{Cc}\p{Cf}]/u;

const KNOWN_INVISIBLES: Readonly<Record<string, string>> = {
  '\u00a0':
    'There is an invisible no-break space (U+00A0), as in text copied from a web page. Replace each one with a normal space.',
  '\ufeff': 'There is an invisible byte order mark (U+FEFF). Save the file as UTF-8 without a BOM.',
};

/** Habits from other file formats. */
const HABITS: readonly (readonly [RegExp, string])[] = [
  [/^\s*(;|\/[/*])/, 'Corosync knows only comments that begin with "#". Begin the line with it.'],
  [
    /#|\s\/[/*]|;\s*\S/,
    'A comment must stand on a line of its own and begin with "#"; corosync takes everything after a colon as the value. Move the comment.',
  ],
  [/[;,]\s*$/, 'Corosync takes a semicolon or comma at the end of a line as part of the value. Remove it.'],
  [/:\s*["'‘“„]/, 'Corosync takes quotation marks as part of the value. Remove them.'],
  [
    new RegExp(String.raw`^\s*(${QUORUM_FLAGS.join('|')})\s*:`),
    'This option takes a number, not a word such as "yes". Write 1 for on, or 0 for off.',
  ],
];

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const asShown = (raw: string): string => decoder.decode(bytesOf(raw.replace(/\r?\n?$/, '')));

/** The first character of a line, outside its comment, that an editor does not show. */
export const invisibleIn = (raw: string): string | undefined => INVISIBLE.exec(asShown(raw).replace(/#.*/s, ''))?.[0];

/**
 * Why a line that looks right to its author is wrong for corosync, and what to do. Never quotes the line.
 * @returns undefined if the line has none of the common slips
 */
export const slipIn = (raw: string): string | undefined => {
  const invisible = invisibleIn(raw);
  const shown = asShown(raw);
  if (invisible === undefined) return HABITS.find(([habit]) => habit.test(shown))?.[1];
  const code = (invisible.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return KNOWN_INVISIBLES[invisible] ?? `There is an invisible character (U+${code}). Type the line again.`;
};
