import { parseArgs } from 'node:util';
import { parseDuration } from '../parse-duration.ts';
import type { Flags } from '../session.ts';
import { DEFAULT_TIMEOUT_MS, withUnit } from './plugin.ts';

interface UsualCheck {
  readonly name: string;
  readonly flags: Flags;
  readonly timeoutMs: number;
}

const OPTIONS = { timeout: { type: 'string', short: 't' }, context: { type: 'string' } } as const;

/**
 * Recognises `check NAME [-t TIMEOUT] [--context NAME]`, which a monitoring system runs for each cluster every minute.
 * @returns null for anything else, including mistakes, which the whole program explains
 */
export const usualCheckIn = ([command, ...args]: readonly string[]): UsualCheck | null => {
  if (command !== 'check') return null;
  try {
    const { positionals, values } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
    const [name, ...surplus] = positionals;
    const timeoutMs = values.timeout === undefined ? DEFAULT_TIMEOUT_MS : parseDuration(withUnit(values.timeout));
    if (name === undefined || surplus.length > 0 || timeoutMs === null) return null;
    return { name, flags: { context: values.context }, timeoutMs };
  } catch {
    return null;
  }
};
