import { setTimeout as pause } from 'node:timers/promises';
import { Option, type Command } from 'commander';
import { Unreachable } from '../../../client/umpire.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { action, milliseconds } from '../command.ts';
import { EXIT, Stop, type ExitCode } from '../exit.ts';
import { find } from '../find.ts';
import { jobName } from '../jobs/job-name.ts';
import { exitCodeOfJob, jobOf, outcomeOf } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { duration, fullName } from '../terminal/text.ts';
import { obstaclesTo } from './vote.ts';

/** How things stand. Without an exit code, the wait goes on. */
interface Look {
  readonly exitCode?: ExitCode | undefined;
  readonly text: string;
  readonly json?: unknown;
}

const CONDITIONS = {
  ok: async (session: Session, name: string) => {
    const cluster = await find(session, name, 'cluster');
    return async (): Promise<Look> => {
      const last = await session.umpire.votes.get(cluster.id);
      // The last reading may be from before a reboot that has just begun.
      const json = last.state === 'ok' ? await session.umpire.votes.getFresh(cluster.id) : last;
      if (json.state === 'ok' && json.notReady.length > 0)
        return { text: json.notReady.map(({ message }) => message).join(' ') };
      const text = `${fullName(cluster)} is ${json.state.replace('-', ' ')}. ${json.diagnosis?.what ?? ''}`.trim();
      return { exitCode: json.state === 'ok' ? EXIT.yes : undefined, text, json };
    };
  },
  done: async (session: Session, name: string) => {
    const { id } = await jobOf(session, name);
    return async (): Promise<Look> => {
      const json = await session.umpire.jobs.get(id);
      const isOver = json.state !== 'queued' && json.state !== 'running';
      return isOver
        ? { exitCode: exitCodeOfJob(json), text: outcomeOf(json), json }
        : { text: `The ${jobName(json)} job is ${json.state}.` };
    };
  },
  'restart-safe': async (session: Session, name: string) => {
    const arbiter = await find(session, name, 'arbiter');
    return async (): Promise<Look> => {
      const json = await session.umpire.arbiters.restartImpact(arbiter.id);
      return json.safe
        ? { exitCode: EXIT.yes, text: `${arbiter.name} may be restarted.`, json }
        : { text: `In the way: ${obstaclesTo(json).map(fullName).join(', ')}` };
    };
  },
};

const waitFor = async (
  session: Session,
  name: string,
  flags: { for: keyof typeof CONDITIONS; timeout: number },
): Promise<ExitCode> => {
  let said = '';
  const poll = async (): Promise<ExitCode> => {
    const look = await CONDITIONS[flags.for](session, name);
    for (;;) {
      const { exitCode, text, json } = await look().catch((thrown: unknown): Look => {
        if (thrown instanceof Unreachable) return { text: thrown.message };
        throw thrown;
      });
      if (exitCode !== undefined) return session.terminal.conclude(text, json, exitCode);
      if (text !== said) session.terminal.say(`Waiting. ${(said = text)}`);
      await pause(SECOND_MS);
    }
  };
  // A longer timer would fire at once.
  const late = pause(Math.min(flags.timeout, 2 ** 31 - 1)).then(() =>
    Promise.reject(new Stop(EXIT.unknown, 'timeout', `Gave up after ${duration(flags.timeout)}. ${said}`)),
  );
  return Promise.race([poll(), late]);
};

export const addWait = (program: Command): void => {
  program
    .command('wait <name>')
    .summary('wait for a vote, a job or a safe moment')
    .description(
      'Waits until a vote is ok, a job has ended, or an arbiter may be restarted. For the vote, no node may be shutting down, still starting, or in HA’s maintenance mode. Exits with 3 if the time runs out.',
    )
    .addOption(new Option('--for <condition>', 'what to wait for').choices(Object.keys(CONDITIONS)).default('ok'))
    .addOption(
      new Option('--timeout <duration>', 'when to give up').argParser(milliseconds).default(5 * MINUTE_MS, '5m'),
    )
    .action(action(waitFor));
};
