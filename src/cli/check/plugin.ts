import { Unreachable, type MonitoringCheck } from '../../../client/umpire.ts';
import { failureText, problemOf } from '../failure.ts';
import { Session, type Flags } from '../session.ts';
import { ServiceLogin } from '../sign-in/service-login.ts';
import { oneLine } from '../terminal/text.ts';

/* A plugin for Icinga, Checkmk and Nagios: https://www.monitoring-plugins.org/doc/guidelines.html */

const CODES: Readonly<Record<MonitoringCheck['status'], number>> = { ok: 0, warning: 1, critical: 2, unknown: 3 };
const MOST_LINES = 20;

export const codeOf = (status: MonitoringCheck['status']): number => CODES[status];

export interface Checked extends MonitoringCheck {
  readonly figures?: readonly string[];
  readonly details?: readonly string[];
  readonly json: unknown;
}

/** As with --yes, only a whole name counts: a check must not drift to another cluster. */
export const sessionOfCheck = (login: ServiceLogin): Session => new Session({ yes: true }, login);

/**
 * A bar would begin the performance data. Icinga Web draws output with a tag as HTML, `\n` as a line break, and `[OK]` as a coloured
 * state. Checkmk does that for `(!)`.
 */
export const plain = (text: string): string =>
  oneLine(text)
    .replace(/[|\\]/g, '/')
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/([[(])(OK|WARNING|CRITICAL|UNKNOWN|UP|DOWN|!!?|[?.])([\])])/g, '$1 $2 $3')
    .trim();

const report = (flags: Flags, login: ServiceLogin, { status, summary, figures, details = [], json }: Checked): void => {
  const head = `UMPIRE ${status.toUpperCase()} - ${plain(summary)}${figures ? ` | ${figures.join(' ')}` : ''}`;
  if (flags.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`);
  else process.stdout.write(login.withLinks(`${[head, ...details.slice(0, MOST_LINES).map(plain)].join('\n')}\n`));
  process.exitCode = codeOf(status);
};

/** A monitoring system shows only standard output. */
export const usageLine = (problem: string): string => `UMPIRE UNKNOWN - ${plain(problem)}\n`;

const failed = (thrown: unknown): Checked => ({
  status: 'unknown',
  summary: failureText(thrown),
  json: problemOf(thrown),
});

export const inTime = <T>(timeoutMs: number, work: Promise<T>): Promise<T> => {
  const late = new Promise<never>((_, reject) =>
    setTimeout(reject, timeoutMs, new Unreachable('Umpire did not answer in time.')).unref(),
  );
  return Promise.race([work, late]);
};

/** Prints the result of the check and sets the exit code, also if it fails or takes too long. */
export const runCheck = async (
  flags: Flags,
  timeoutMs: number,
  check: (login: ServiceLogin) => Promise<Checked>,
): Promise<void> => {
  const login = new ServiceLogin(flags.context);
  report(flags, login, await inTime(timeoutMs, check(login)).catch(failed));
};
