import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import { Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { changeSettings } from '../installed/change-settings.ts';
import { changeableSettings, notOnServer, settingsWarnings } from '../installed/service.ts';
import { localUrlOf, type Values } from '../installed/settings.ts';
import type { Session } from '../session.ts';
import { answersIn } from '../terminal/answers.ts';

const HEARTBEAT = 'UMPIRE_HEARTBEAT_URL';
/** Longer than the first beat takes. */
const PATIENCE_MS = 30 * SECOND_MS;
const POLL_MS = 500;

/** The service finds mistakes in these names itself. */
const OURS = /^(UMPIRE_\w+|DATABASE_URL|REDIS_URL|NODE_EXTRA_CA_CERTS|TZ)$/;
const OF_THE_DATA = ['UMPIRE_DATA', 'DATABASE_URL'];

/** @returns the name, and its value if it is given */
const assignmentIn = (text: string): readonly [string, string | undefined] => {
  const [, name, value, asked] = /^(?:([A-Za-z_]\w*)=(.*)|([A-Z][A-Z\d]*_\w+|TZ))$/s.exec(text) ?? [];
  const found = name ?? asked;
  // The text is not quoted, because it may be a secret.
  if (found === undefined)
    throw wrongUsage('Give each setting as NAME=value, with quotes around a value that has spaces.');
  return [found, value];
};

const confirmUnusual = async (session: Session, before: Values, values: Values): Promise<void> => {
  for (const [name, value] of Object.entries(values)) {
    if (value === before[name]) continue;
    if (OF_THE_DATA.includes(name))
      await session.confirm(`${name} says where the database is, and Umpire does not move your data. Change it?`);
    if (value !== undefined && !OURS.test(name))
      await session.confirm(`${name} is not one of Umpire's settings. Put it into the environment anyway?`);
  }
};

/** The service starts without a directory, because its disk may be mounted later. But it would then make no backups. */
const requireUsablePaths = (names: readonly string[]): void => {
  const problems = settingsWarnings()
    .map((warning) => warning.replace(/^.*?, line \d+: /, ''))
    .filter((problem) => names.some((name) => new RegExp(String.raw`\b${name}\b`).test(problem)));
  if (problems.length > 0) throw new Stop(EXIT.no, 'failed', `${problems.join('.\n')}.`);
};

/** @returns whether the watcher is known to have taken a beat */
const awaitBeat = async (settings: Values): Promise<boolean> => {
  const token = settings['UMPIRE_ADMIN_TOKEN'];
  if (!token || settings['UMPIRE_ROLE'] === 'worker') return false;
  const { fleet } = new Umpire({ url: localUrlOf(settings), token });
  for (const until = Date.now() + PATIENCE_MS; Date.now() < until; await wait(POLL_MS)) {
    const { watcher } = await fleet.briefing();
    if (watcher?.state === 'heartbeat') return true;
    if (watcher?.state === 'failing') throw new Stop(EXIT.no, 'failed', `The heartbeat failed: ${watcher.problem}.`);
  }
  return false;
};

const set = async (session: Session, given: readonly string[]): Promise<void> => {
  const { terminal, flags } = session;
  const assignments = given.map(assignmentIn);
  const before = flags.context === undefined ? changeableSettings() : null;
  if (before === null) throw notOnServer(assignments.map(([name]) => name));
  const answer = answersIn(terminal);
  const values: Record<string, string | undefined> = {};
  for (const [name, value] of assignments) {
    values[name] = (value ?? (await answer(`${name} (it is not shown):`))) || undefined;
    if (values[name] === undefined && value === undefined) throw wrongUsage(`Give a value. To remove it, use ${name}=`);
    if (values[name] === undefined && before[name] === undefined) throw wrongUsage(`${name} is not set.`);
  }
  await confirmUnusual(session, before, values);
  const lines = ['Saved. Umpire has restarted with the new settings.'];
  await changeSettings(
    (text) => terminal.say(text),
    { values },
    async () => {
      requireUsablePaths(Object.keys(values));
      if (values[HEARTBEAT] === undefined) return true;
      const hasBeaten = await awaitBeat({ ...before, ...values });
      lines.push(hasBeaten ? 'The watcher gets the heartbeat.' : 'Check at the watcher that the heartbeat arrives.');
      return true;
    },
  );
  for (const warning of settingsWarnings()) terminal.say(warning);
  terminal.done(lines.join(' '), { changed: Object.keys(values) });
};

export const addSet = (program: Command): void => {
  program
    .command('set <setting...>')
    .summary('change settings of the installed service')
    .description(
      'Changes settings of the installed service, and restarts it. If it does not start, the earlier ones come back. Needs root. ' +
        'NAME=value sets one, and NAME= removes it. NAME alone asks for a secret value, or reads it from a line of standard input.',
    )
    .addHelpText(
      'after',
      `\nExamples:\n  sudo umpire set UMPIRE_REPORTS_ISSUER="Example IT"\n  sudo umpire set ${HEARTBEAT}\n\nThe manual lists the settings, at /manual/reference/settings.`,
    )
    .action(action(set));
};
