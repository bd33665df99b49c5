import { setTimeout as pause } from 'node:timers/promises';
import { Option, type Command } from 'commander';
import type { Command as HostCommand, JobSummary } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { customerFilter, find, subjectOf, withCustomerFilter } from '../find.ts';
import { awaitJob, exitCodeOfJob, followJob, jobOf, outcomeOf, type JobFlags } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import type { Columns } from '../terminal/terminal.ts';
import { actorName, age, indented, jobName } from '../terminal/text.ts';

const STATES: readonly JobSummary['state'][] = ['queued', 'running', 'done', 'undone', 'frozen', 'cancelled'];

const list = async (
  session: Session,
  name: string | undefined,
  { state, limit }: { state?: JobSummary['state']; limit: number },
): Promise<void> => {
  const subject = name === undefined ? {} : subjectOf(await find(session, name, 'cluster', 'arbiter'));
  const whose = await customerFilter(session);
  const page = await session.umpire.jobs.list({ ...whose, ...subject, state, limit, scheduledTests: 'hide' });
  session.terminal.show({
    json: page,
    rows: page.items,
    columns: {
      state: (job) => job.state,
      kind: ({ kind }) => kind,
      name: ({ clusterId, clusterName, arbiterName }) => (clusterId ? clusterName : arbiterName),
      customer: ({ customerName }) => customerName,
      started: ({ createdAt }) => createdAt,
      by: ({ askedBy }) => askedBy && actorName(askedBy),
      why: ({ finding }) => finding?.message,
    },
    forPeople: { kind: jobName, started: ({ createdAt }) => `${age(createdAt)} ago` },
  });
};

const COMMAND_COLUMNS: Columns<HostCommand> = {
  host: ({ host }) => host,
  command: ({ command }) => command,
  exit: ({ exitCode }) => exitCode,
};

const commandText = ({ host, step, command, exitCode, stdout, stderr, failure }: HostCommand): string =>
  [
    `${host}${step ? ` (${step})` : ''}$ ${command}`,
    indented(`${stdout}${stderr}`.trimEnd()),
    exitCode === 0 ? '' : `  ${failure ?? `exit code ${exitCode ?? ''}`}`,
  ]
    .filter(Boolean)
    .join('\n');

const log = async (session: Session, name: string, { follow }: { follow?: boolean }): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { id } = await jobOf(session, name);
  const seen = new Map<string, HostCommand>();
  for (;;) {
    // Read before the commands, so that they are complete if it had ended.
    const job = await umpire.jobs.get(id);
    for await (const command of umpire.jobs.allTranscript(id)) {
      if (!seen.has(command.id) && terminal.format === 'text') terminal.print(commandText(command));
      seen.set(command.id, command);
    }
    const isOver = job.state !== 'queued' && job.state !== 'running';
    if (isOver || !follow) {
      terminal.list([...seen.values()], { columns: COMMAND_COLUMNS, text: outcomeOf(job) });
      return isOver ? exitCodeOfJob(job) : EXIT.yes;
    }
    await pause(SECOND_MS);
  }
};

/** A job keeps the finding of the freeze that stopped it, also when that is over. */
const showJob = async ({ umpire, terminal }: Session, job: JobSummary): Promise<void> => {
  const isOver = job.finding?.code === 'service_frozen' && !(await umpire.freeze.get()).frozen;
  terminal.say(
    isOver ? `${outcomeOf({ ...job, finding: null })} A change freeze that is over has stopped it.` : outcomeOf(job),
  );
};

/** Unlike `awaitJob`, it never continues a job: watching changes nothing. */
const watch = async (session: Session, name: string): Promise<ExitCode> => {
  const job = await followJob(session, await jobOf(session, name));
  return session.terminal.conclude(outcomeOf(job), job, exitCodeOfJob(job));
};

const steer = (verb: 'cancel' | 'retry' | 'undo') =>
  action(async (session, name: string, flags: JobFlags) => {
    const job = await jobOf(session, name, verb === 'cancel' ? 'running' : 'frozen');
    await showJob(session, job);
    await session.confirm(
      `${{ cancel: 'Stop it, and undo what it did', retry: 'Continue it', undo: 'Undo it' }[verb]}?`,
    );
    const exitCode = await awaitJob(session, await session.umpire.jobs[verb](job), flags);
    if (verb === 'retry' || flags.detach || exitCode === EXIT.person) return exitCode;
    // Here a job that was undone is the success, and one that got done after all is not.
    return exitCode === EXIT.no ? EXIT.yes : EXIT.no;
  });

const abandon = async (session: Session, name: string): Promise<void> => {
  const job = await jobOf(session, name, 'frozen');
  await showJob(session, job);
  await session.confirm('Give it up, and leave its hosts as they are?');
  const ended = await session.umpire.jobs.abandon(job);
  session.terminal.done(outcomeOf(ended), ended);
};

export const addJobs = (program: Command): void => {
  withCustomerFilter(program.command('jobs [name]'))
    .description('the latest jobs, of one cluster or arbiter or of all')
    .addOption(new Option('--state <state>', 'only in this state').choices(STATES))
    .option('--limit <count>', 'how many', Number, 20)
    .action(action(list));
  program
    .command('watch <name>')
    .description('follow the current job of a cluster or an arbiter')
    .action(action(watch));
  program
    .command('log <name>')
    .description('every command of its latest job, with the output')
    .option('-f, --follow', 'until the job ends')
    .action(action(log));
  for (const [usage, verb, description] of [
    ['stop', 'cancel', 'stop a running job, and undo what it did'],
    ['retry', 'retry', 'continue a frozen job'],
    ['undo', 'undo', 'undo a frozen job'],
  ] as const)
    program
      .command(`${usage} <name>`)
      .description(description)
      .option('--detach', 'do not wait for the job')
      .action(steer(verb));
  program
    .command('abandon <name>')
    .description('give up a frozen job, without touching any host')
    .action(action(abandon));
};
