import { error, type Finding } from '../../kernel/finding.ts';
import type { COROSYNC_SYNTAX } from '../../kernel/findings/corosync-syntax.ts';
import type { Slip } from '../../kernel/findings/in-file.ts';
import { invisibleIn, slipIn } from './slips.ts';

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
