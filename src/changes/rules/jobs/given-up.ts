import { begunSteps, type ReportedJob, type ReportedStep } from './frozen.ts';
import type { StepWords } from './plan.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

export interface GivenUpJob extends ReportedJob {
  readonly kind: string;
  readonly clusterId: string | null;
  readonly arbiterId: string;
  readonly options: Readonly<Record<string, unknown>>;
}

/** After these steps, a new certificate is at most in a spare database that no daemon reads. */
const PREPARATIONS: ReadonlySet<string> = new Set([
  'record-nodes',
  'cancel-timer',
  'note-unit',
  'enable-qdevice',
  'check-packages',
  'install-packages',
  'install-support',
  'request-key',
  'issue-certificate',
  'admit-nodes',
  'build-database',
  'refuse-former-hosts',
  'refuse-new-host',
  'prove-handshake',
]);

/** Whether a node or a qnetd may be using a certificate of this job. A step that is not known here counts as installing one. */
export const mayHaveInstalledCertificates = (steps: readonly ReportedStep[]): boolean =>
  begunSteps(steps).some(({ name }) => !PREPARATIONS.has(name));

/** The kinds that give a cluster its device. Only `reconcile` starts from any state in between. */
const REPAIRED_BY_RECONCILE: readonly string[] = ['onboard', 'move'];

/** The kind of job that brings hosts and records in line again; null if there is nothing that a job could repair. */
export const repairOf = ({ kind, finding, steps }: GivenUpJob): string | null => {
  const isTargetGone = finding?.code === 'job_target_gone' || isDone(steps, 'record-retirement');
  if (isTargetGone || kind === 'verify' || begunSteps(steps).length === 0) return null;
  return REPAIRED_BY_RECONCILE.includes(kind) ? 'reconcile' : kind;
};

/** The commands of the kinds that need no further options. */
const COMMANDS: Readonly<Record<string, string>> = {
  reconcile: 'reconcile',
  offboard: 'offboard',
  rotate: 'rotate',
  'start-device': 'start-device',
  'prepare-arbiter': 'prepare',
};

const adviceOn = ({ clusterId, arbiterId, options: { customerId } }: GivenUpJob, repair: string): string => {
  if (repair === 'drain-node' || repair === 'return-node')
    return 'Its reboot lock requests the job that brings the node back, unless somebody breaks the lock.';
  const command = COMMANDS[repair];
  if (!command) return `To repair this, request the same ${repair} job again when the hosts are back.`;
  const instance = typeof customerId === 'string' ? ` --customer ${customerId}` : '';
  return `To repair this, run "umpire ${command} ${clusterId ?? arbiterId}${instance}" when the hosts are back.`;
};

const isDone = (steps: readonly ReportedStep[], name: string): boolean =>
  steps.some((step) => step.name === name && step.state === 'done');

/** Nothing ends maintenance mode by itself, and no later job knows that it was ours. */
const isPacemakerPaused = (steps: readonly ReportedStep[]): boolean => {
  const last = begunSteps(steps).findLast(({ name }) => name === 'pause-pacemaker' || name === 'resume-pacemaker');
  return last !== undefined && !isDone([last], 'resume-pacemaker');
};

const PACEMAKER_PAUSED =
  'Pacemaker may still be in maintenance mode. End it with "crm_attribute --name maintenance-mode --delete" on a node.';

type WordsFor = (step: string) => StepWords;

/** The steps that change something, each with its hosts. */
const changesOf = (steps: readonly ReportedStep[], wordsFor: WordsFor): string[] => {
  const changing = begunSteps(steps).filter(({ name, lasting }) => lasting === true || wordsFor(name).undo !== null);
  return [...Map.groupBy(changing, ({ name }) => name)].map(
    ([name, same]) => `${wordsFor(name).title}: ${[...new Set(same.map(({ subject }) => subject))].join(', ')}`,
  );
};

/** What a job that a person gives up may have left on its hosts, and how to repair that. */
export const givenUp = (job: GivenUpJob, wordsFor: WordsFor): Finding => {
  const changes = changesOf(job.steps, wordsFor);
  const repair = repairOf(job);
  const sentences = [
    'The job was given up without touching any host.',
    changes.length > 0 && `These steps were not undone, and may have taken effect: ${changes.join('; ')}.`,
    isPacemakerPaused(job.steps) && PACEMAKER_PAUSED,
    repair !== null && adviceOn(job, repair),
  ];
  const steps = [...new Set(begunSteps(job.steps).map(({ name }) => name))];
  const params = { jobId: job.id, steps, ...(repair !== null && { repair }) };
  return warning('job_abandoned', job.kind, { ...params, detail: sentences.filter(Boolean).join(' ') });
};
