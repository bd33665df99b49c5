import type { Slip } from '../../kernel/findings/in-file.ts';
import { bytesOf } from './bytes.ts';
import { QUORUM_FLAGS } from './known-keys.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import type { COROSYNC_SYNTAX } from '../../kernel/findings/corosync-syntax.ts';

const INVISIBLE = /(?![ \t])[\p{Z}\p{Cc}\p{Cf}]/u;

/** Habits from other file formats. */
const HABITS: readonly (readonly [RegExp, Slip])[] = [
  [/^\s*(;|\/[/*])/, 'other-comment'],
  [/#|\s\/[/*]|;\s*\S/, 'trailing-comment'],
  [/[;,]\s*$/, 'trailing-separator'],
  [/:\s*["'‘“„]/, 'quoted-value'],
  [new RegExp(String.raw`^\s*(${QUORUM_FLAGS.join('|')})\s*:`), 'word-for-number'],
];

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const asShown = (raw: string): string => decoder.decode(bytesOf(raw.replace(/\r?\n?$/, '')));

/** The first character of a line, outside its comment, that an editor does not show. */
export const invisibleIn = (raw: string): string | undefined => INVISIBLE.exec(asShown(raw).replace(/#.*/s, ''))?.[0];

/**
 * Why a line that looks right to its author is wrong for corosync.
 * @returns undefined if the line has none of the common slips
 */
export const slipIn = (raw: string): Slip | undefined => {
  const invisible = invisibleIn(raw);
  const shown = asShown(raw);
  if (invisible === undefined) return HABITS.find(([habit]) => habit.test(shown))?.[1];
  const code = (invisible.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return `U+${code}`;
};

/** Why a file is refused. */
export type Fault = keyof typeof COROSYNC_SYNTAX;

/** The finding for a file that is refused at this line, counted from 1. */
export const explain = (fault: Fault, line: number, slip?: Slip): Finding =>
  error(fault, `corosync.conf:${line}`, slip ? { line, slip } : { line });

/** Like `explain`, but names the slip behind the fault if the text shows one. */
export const explainLine = (fault: Fault, lines: readonly string[], index: number): Finding => {
  const [raw = '', ...rest] = lines.slice(index);
  // A file whose lines end in carriage returns alone is one long line.
  if (/\r[^\n]/.test(raw)) return explain(fault, index + 1, 'lone-carriage-return');
  if (fault === 'line_too_long') return explain(fault, index + 1);
  const next = rest.find((line) => !/^\s*(#|$)/.test(line))?.trim();
  const brace = fault === 'line_not_understood' && next?.startsWith('{') ? 'brace-on-next-line' : undefined;
  return explain(invisibleIn(raw) === '\u00a0' ? 'no_break_space' : fault, index + 1, slipIn(raw) ?? brace);
};
