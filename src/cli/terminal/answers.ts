import { textOfFile } from '../hosts/fingerprints.ts';
import type { Terminal } from './terminal.ts';

/** Asks for something secret. With `keepsSpaces`, those at its ends belong to the answer, as in a password. */
export type Ask = (question: string, options?: { readonly keepsSpaces?: boolean }) => Promise<string>;

/** Without a terminal, each answer is a line of standard input. */
export const answersIn = (terminal: Terminal): Ask => {
  let lines: string[] | undefined;
  return async (question, { keepsSpaces = false } = {}) => {
    if (terminal.canAsk) return terminal.ask(question, { isSecret: true, keepsSpaces });
    lines ??= textOfFile('-').split(/\r?\n/);
    const line = lines.shift() ?? '';
    return keepsSpaces ? line : line.trim();
  };
};
