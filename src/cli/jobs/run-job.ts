import { Option, type Command } from 'commander';
import {
  UmpireError,
  type Job,
  type JobEvent,
  type JobSummary,
  type NewJob,
  type Plan,
} from '../../../client/umpire.ts';
import { resultOf } from '../../kernel/job-result.ts';
import { parseJson } from '../../kernel/json.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage, type ExitCode } from '../exit.ts';
import { nullIfMissing } from '../failure.ts';
import { find, idOf, pathOf, quoted, subjectOf } from '../find.ts';
import { needsIn, offerAwaitedWindow, planInWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { fullName, jobName } from '../terminal/text.ts';
import { askQuestions, bootWaitOf, planDetails, planSummary, STEP_COLUMNS, type Alternative } from './plans.ts';

export interface JobFlags {
  readonly plan?: boolean;
  readonly detach?: boolean;
  /** The file of the key that signs, in the commands that take one. */
  readonly key?: string;
  readonly option?: Readonly<Record<string, unknown>>;
}

const anOption = (text: string, earlier: object = {}): object => {
  const [, name, value = 'true'] = /^(\w+)(?:=(.*))?$/s.exec(text) ?? [];
  if (name === undefined) throw wrongUsage(`--option takes NAME=VALUE, not "${text}".`);
  return { ...earlier, [name]: parseJson(value) ?? value };
};

export const withJobFlags = (command: Command): Command =>
  command
    .option('--plan', 'only show the plan')
    .addOption(new Option('--detach', 'start the job, and do not wait for it').conflicts('plan'))
    .option('--option <name=value>', 'another option of the job, as in /docs', anOption);

const targetOf = ({ clusterName, customerName, arbiterName }: JobSummary) =>
  clusterName ? { name: clusterName, customerName } : { name: arbiterName ?? '' };

export const showPlan = ({ terminal }: Session, name: string, plan: Plan): ExitCode => {
  const text = [planSummary(name, plan), bootWaitOf(plan), planDetails(plan)].filter(Boolean).join('\n\n');
  terminal.show({ json: plan, rows: plan.steps, columns: STEP_COLUMNS, text });
  return plan.allowed ? EXIT.yes : EXIT.no;
};

const confirmPlan = (session: Session, question: string, plan: Plan): Promise<void> =>
  session.confirm(question, { label: 'the steps and the diff', text: planDetails(plan) });

/** As `runJob`, for a job that is only the first part of a command. @throws Stop unless it ends done */
export const completeJob = async (session: Session, name: string, request: NewJob, question: string): Promise<void> => {
  const { umpire, terminal } = session;
  const plan = await planInWindow(session, () => umpire.jobs.plan(request));
  if (!plan.allowed) throw new Stop(EXIT.no, 'refused', planSummary(name, plan), plan.findings);
  terminal.say(planSummary(name, plan));
  await confirmPlan(session, question, plan);
  await finishJob(session, await umpire.jobs.start({ ...request, confirmed: plan.outline }));
};

/** @throws Stop unless it ends done */
export const finishJob = async (session: Session, started: JobSummary): Promise<void> => {
  const { clusterName, customerName } = started;
  // The removal of a customer deletes the cluster as soon as its job is done.
  const job = { ...(await followInWindow(session, started)), clusterName, customerName };
  if (job.state !== 'done') throw new Stop(exitCodeOfJob(job), `job_${job.state}`, outcomeOf(job));
  session.terminal.say(outcomeOf(job));
};

export const waitingFor = (job: JobSummary): string => `Waiting for a job on ${fullName(targetOf(job))}…`;

/** Waits for jobs that would block a deletion. Umpire starts some by itself, such as the test of a standby. */
export const awaitJobs = async (
  { umpire, terminal }: Session,
  filter: { readonly arbiterId?: string },
  isRelevant = (_: JobSummary): boolean => true,
): Promise<void> => {
  for (const state of ['queued', 'running'] as const)
    for (const job of (await Array.fromAsync(umpire.jobs.all({ ...filter, state }))).filter(isRelevant)) {
      terminal.say(waitingFor(job));
      await umpire.jobs.follow(job);
    }
};

/** Shows the plan, asks, starts the job and follows it. */
export const runJob = async (session: Session, name: string, asked: NewJob, flags: JobFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const request = { ...asked, options: { ...asked.options, ...flags.option } } as NewJob;
  const plan = await planInWindow(session, () => umpire.jobs.plan(request), flags);
  const answer = flags.plan ? null : await askQuestions(session, name, plan);
  if (answer && 'jobs' in answer) return runInstead(session, name, request, answer, flags);
  if (answer) return runJob(session, name, asked, { ...flags, option: { ...flags.option, ...answer.options } });
  if (flags.plan || (!plan.allowed && terminal.format === 'json')) return showPlan(session, name, plan);
  terminal.say(planSummary(name, plan));
  if (!plan.allowed) return EXIT.no;
  if (plan.steps.length === 0) return terminal.conclude(`${name} needs no change.`, plan);
  const keyStays = plan.findings.find(({ code }) => code === 'key_not_removed');
  if (keyStays) terminal.say(`${keyStays.message} To remove it too: ${keyStays.action?.command ?? ''}`);
  if (request.kind !== 'verify') await confirmPlan(session, 'Continue?', plan);
  return awaitJob(session, await umpire.jobs.start({ ...request, confirmed: plan.outline }), flags);
};

/** Each job shows its own plan, and asks. */
const runInstead = async (
  session: Session,
  name: string,
  request: NewJob,
  { jobs }: Alternative,
  { detach, key }: JobFlags,
): Promise<ExitCode> => {
  if (jobs.length > 1)
    session.terminal.say(`That takes ${jobs.length} jobs: ${jobs.map(({ kind }) => kind).join(', then ')}.`);
  for (const job of jobs) {
    const options = { ...(job.kind === request.kind && request.options), ...job.options };
    const next = { ...request, kind: job.kind, options } as NewJob;
    const exitCode = await runJob(session, name, next, { key, detach: detach && job === jobs.at(-1) });
    if (exitCode !== EXIT.yes) return exitCode;
  }
  return EXIT.yes;
};

/** Follows a job to its end, and says how it ended. */
export const awaitJob = async (
  session: Session,
  started: JobSummary,
  { detach, key }: JobFlags = {},
): Promise<ExitCode> => {
  const job = detach ? started : await followInWindow(session, started, key);
  return session.terminal.conclude(outcomeOf(job), job, detach ? EXIT.yes : exitCodeOfJob(job));
};

/** If the job waits for a window and the person signs one, it is continued in the direction that it had. */
export const followInWindow = async (session: Session, started: JobSummary, keyFile?: string): Promise<Job> => {
  const job = await followJob(session, started);
  if (job.state !== 'frozen' || !(await offerAwaitedWindow(session, needsIn(job.finding), keyFile))) return job;
  await session.umpire.jobs.retry(job).catch((thrown: unknown) => {
    // The service may have been quicker.
    if (!(thrown instanceof UmpireError && thrown.code === 'job_not_frozen')) throw thrown;
  });
  return followInWindow(session, job, keyFile);
};

/** Ctrl-C leaves the job running. */
export const followJob = async ({ umpire, terminal }: Session, job: JobSummary, isQuiet = false): Promise<Job> => {
  const name = quoted(pathOf(targetOf(job)));
  const leave = (): void => {
    terminal.say(`\nThe job continues. Follow it with "umpire watch ${name}", or stop it with "umpire stop ${name}".`);
    // After the listeners of the other jobs have had their say.
    setImmediate(() => process.exit(130));
  };
  const onEvent = ({ event, data }: JobEvent): void => {
    if (event === 'step' && !isQuiet && !['pending', 'running', 'undoing'].includes(data.state))
      terminal.say(`  ${data.state.padEnd(6)}  ${data.title ?? data.name} (${data.subjectName ?? data.subject})`);
  };
  let wasLost = false;
  const onConnection = (isOpen: boolean): void => {
    if (!isOpen && !wasLost) terminal.say('Umpire does not answer. Waiting for it…');
    wasLost = !isOpen;
  };
  // One listener for each job that is followed.
  process.setMaxListeners(0).once('SIGINT', leave);
  return umpire.jobs.follow(job, { onEvent, onConnection }).finally(() => process.off('SIGINT', leave));
};

export const exitCodeOfJob = ({ state }: JobSummary): ExitCode =>
  state === 'done' ? EXIT.yes : state === 'frozen' ? EXIT.person : EXIT.no;

const isGivenUp = ({ finding }: JobSummary): boolean =>
  finding?.code === 'job_abandoned' || finding?.code === 'job_from_backup';

export const outcomeOf = (job: JobSummary & Partial<Pick<Job, 'steps'>>): string => {
  const name = quoted(pathOf(targetOf(job)));
  const theJob = `The ${jobName(job)} job`;
  const undone = job.kind === 'verify' ? 'and nothing was changed' : 'and everything was restored';
  const aftermath = job.isVoteMissing ? 'and the vote is not confirmed after the undo' : undone;
  const words = {
    queued: `${theJob} has started. Follow it with "umpire watch ${name}"`,
    running: `${theJob} is running. Follow it with "umpire watch ${name}"`,
    done: resultOf(job.kind, job.options),
    undone: `${theJob} failed, ${aftermath}`,
    cancelled: `${theJob} ${isGivenUp(job) ? 'was given up' : `was stopped, ${aftermath}`}`,
    frozen: `${theJob} is frozen`,
  }[job.state];
  const warnings = (job.steps ?? []).flatMap(({ finding }) => (job.state === 'done' && finding ? [finding] : []));
  return [`${fullName(targetOf(job))}: ${words}.`, findingsText(job.finding ? [job.finding] : warnings)]
    .join('\n')
    .trimEnd();
};

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/**
 * The job with this id. Or the job of a cluster or an arbiter that is under way or frozen; otherwise its latest one.
 * @param first the state to look for first
 */
export const jobOf = async (
  session: Session,
  name: string,
  first: 'running' | 'frozen' = 'running',
): Promise<JobSummary> => {
  // It may also be the id of a cluster or an arbiter.
  const named = UUID.test(name) ? await session.umpire.jobs.get(name).catch(nullIfMissing) : null;
  if (named) return named;
  const hit = await find(session, name, 'cluster', 'arbiter');
  for (const state of new Set([first, 'running', 'frozen', 'queued', undefined] as const)) {
    const { items } = await session.umpire.jobs.list({ ...subjectOf(hit), state, limit: 200 });
    // The jobs of an arbiter's clusters have its id too.
    const job = items.find(({ clusterId }) => hit.type === 'cluster' || clusterId === null);
    if (job) return job;
  }
  throw new Stop(EXIT.no, 'no_job', `${fullName(hit)} has no job yet.`);
};

/** Adds a command that is one job. */
export const jobCommand = (parent: Command, usage: string, description: string): Command =>
  withJobFlags(parent.command(usage).description(description));

export const withQnetdFlag = (command: Command): Command =>
  command.option('--customer <name>', 'whose qnetd is meant; required unless the arbiter has a shared one');

/** Runs a job that takes no option but the customer whose qnetd is meant. */
export const runSimpleJob =
  (kind: NewJob['kind'], ...about: ('cluster' | 'arbiter')[]) =>
  async (session: Session, name: string, flags: JobFlags & { customer?: string }): Promise<ExitCode> => {
    const hit = await find(session, name, ...about);
    const options = { customerId: await idOf(session, flags.customer, 'customer') };
    return runJob(session, fullName(hit), { kind, ...subjectOf(hit), options } as NewJob, flags);
  };

export const simpleJob = (...job: Parameters<typeof runSimpleJob>) => action(runSimpleJob(...job));
