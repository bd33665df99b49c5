import { InvalidArgumentError, type Command } from 'commander';
import { AwaitsApproval, UmpireError, Unreachable, type Problem } from '../../client/umpire.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../kernel/time.ts';
import { unsaid } from '../kernel/unsaid.ts';
import { EXIT, Stop, type ExitCode } from './exit.ts';
import { Session, type Flags } from './session.ts';
import { findingsText, type Terminal } from './terminal/terminal.ts';
import { indented } from './terminal/text.ts';
import { quoted } from './find.ts';

/** The action of a command: it gets a session before its arguments and options, and returns its exit code. */
export const action = <Given extends unknown[]>(
  run: (session: Session, ...given: Given) => Promise<ExitCode | void> | ExitCode | void,
) =>
  async function (this: Command, ...given: unknown[]): Promise<void> {
    const session = new Session(this.optsWithGlobals<Flags>());
    try {
      process.exitCode = (await run(session, ...(given as Given))) ?? EXIT.yes;
      // A service that cannot say its version does not make the command fail.
      await session.mentionNewerVersion().catch(() => undefined);
    } catch (thrown) {
      process.exitCode = explain(thrown, session.terminal);
    }
  };

export const exitCodeOf = (thrown: unknown): ExitCode => {
  if (thrown instanceof Stop) return thrown.exitCode;
  if (thrown instanceof InvalidArgumentError) return EXIT.usage;
  if (thrown instanceof AwaitsApproval) return EXIT.person;
  if (!(thrown instanceof UmpireError)) return isAboutFile(thrown) ? EXIT.usage : EXIT.unknown;
  if (thrown.code === 'service_frozen') return EXIT.person;
  if (thrown.status === 401 || thrown.status === 429 || thrown.status >= 500) return EXIT.unknown;
  return thrown.status === 400 || thrown.status === 404 ? EXIT.usage : EXIT.no;
};

const isAboutFile = (thrown: unknown): boolean => thrown instanceof Error && 'path' in thrown;

/** Why something failed and what to do, for people. */
export const failureText = (thrown: unknown): string => {
  if (thrown instanceof AwaitsApproval)
    return `${thrown.message} They can run: umpire approve ${quoted(thrown.approval.subject)}`;
  if (thrown instanceof Unreachable) return `${thrown.message}\nThe votes continue without the service.`;
  if (!(thrown instanceof UmpireError)) return thrown instanceof Error ? thrown.message : String(thrown);
  const { detail, remedy, requestId, status } = thrown.problem;
  if (status === 401) return `${detail} Run "umpire login".`;
  if (status >= 500) return `${detail} (request ${requestId})`;
  if (status === 400 && thrown.findings.length > 0) return thrown.findings.map(({ message }) => message).join('\n');
  if (thrown.findings.length > 0) return findingsText(thrown.findings.filter(({ severity }) => severity !== 'info'));
  const advice = status === 409 ? unsaid(remedy ?? '', detail) : '';
  return advice ? `${detail}\n${indented(`What to do: ${advice}`)}` : detail;
};

/** A failure in the form of the API's errors. */
export const problemOf = (thrown: unknown): Partial<Problem> => {
  if (thrown instanceof UmpireError) return thrown.problem;
  const code = thrown instanceof Stop ? thrown.code : thrown instanceof Unreachable ? 'unreachable' : 'failed';
  return {
    type: `urn:umpire:problem:${code}`,
    code,
    detail: thrown instanceof Error ? thrown.message : String(thrown),
    findings: thrown instanceof Stop ? thrown.findings : undefined,
  };
};

const explain = (thrown: unknown, terminal: Terminal): ExitCode => {
  terminal.say(failureText(thrown));
  if (terminal.format === 'json') terminal.json(thrown instanceof AwaitsApproval ? thrown.approval : problemOf(thrown));
  return exitCodeOf(thrown);
};

const UNITS_MS: readonly (readonly [RegExp, number])[] = [
  [/^s(ec(ond)?s?)?$/, SECOND_MS],
  [/^m(in(ute)?s?)?$/, MINUTE_MS],
  [/^h((ou)?rs?)?$/, HOUR_MS],
  [/^d(ays?)?$/, DAY_MS],
  [/^w(eeks?)?$/, 7 * DAY_MS],
];

/** `90s`, `1h30m`, `2 days` */
export const milliseconds = (text: string): number => {
  const parts = [...text.toLowerCase().matchAll(/\s*(\d+(?:\.\d+)?)\s*([a-z]+)|./gs)];
  const total = parts.reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNITS_MS.find(([name]) => name.test(unit))?.[1] ?? NaN),
    0,
  );
  if (!(total > 0 && total <= 3_660 * DAY_MS))
    throw new InvalidArgumentError('Give a number with its unit, such as 90s, 5m, 2h or 60d.');
  return total;
};

/** For an option that can be repeated, or can have several values separated by commas. */
export const several = (text: string, earlier: readonly string[] = []): string[] => [
  ...earlier,
  ...text.split(',').flatMap((value) => value.trim() || []),
];

export const collect = async <Item>(items: AsyncIterable<Item>): Promise<Item[]> => {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
};
