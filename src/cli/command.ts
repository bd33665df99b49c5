import { InvalidArgumentError, type Command } from 'commander';
import { AwaitsApproval, UmpireError } from '../../client/umpire.ts';
import { EXIT, Stop, type ExitCode } from './exit.ts';
import { failureText, problemOf } from './failure.ts';
import { parseDuration } from './parse-time.ts';
import { Session, type Flags } from './session.ts';
import type { Terminal } from './terminal/terminal.ts';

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

const explain = (thrown: unknown, terminal: Terminal): ExitCode => {
  terminal.say(failureText(thrown));
  if (terminal.format === 'json') terminal.json(thrown instanceof AwaitsApproval ? thrown.approval : problemOf(thrown));
  return exitCodeOf(thrown);
};

/** For an option that is a duration. */
export const milliseconds = (text: string): number => {
  const ms = parseDuration(text);
  if (ms === null) throw new InvalidArgumentError('Give a number with its unit, such as 90s, 5m, 2h or 60d.');
  return ms;
};

/** For an option that can be repeated, or can have several values separated by commas. */
export const several = (text: string, earlier: readonly string[] = []): string[] => [
  ...earlier,
  ...text.split(',').flatMap((value) => value.trim() || []),
];
