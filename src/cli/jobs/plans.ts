import type { Plan, PlannedStep, QuorumFigures, Waves } from '../../../client/umpire.ts';
import { declined } from '../exit.ts';
import type { Session } from '../session.ts';
import { tally } from '../terminal/tally.ts';
import { findingsText, table } from '../terminal/terminal.ts';
import { counted, fullName } from '../terminal/text.ts';

const tallyOf = ({ expectedVotes: expected, quorum, nodeVotes, qdeviceVotes: qdevice }: QuorumFigures): string =>
  tally({ votes: { expected, quorum, qdevice, total: nodeVotes + qdevice } }, qdevice);

/** "■■│ → ■■│◆, survives 1 loss instead of 0." */
export const effectOf = ({ quorum }: Pick<Plan, 'quorum'>): string => {
  if (!quorum) return '';
  const before = quorum.now.nodeLossesSurvived;
  const after = quorum.after.nodeLossesSurvived;
  const tallies = [...new Set([tallyOf(quorum.now), tallyOf(quorum.after)])].join(' → ');
  return `${tallies}, survives ${counted(after, 'loss', 'losses')}${after === before ? '' : ` instead of ${before}`}.`;
};

const hostOf = ({ subject, subjectName }: PlannedStep): string => subjectName ?? subject;

/** Consecutive steps of the same name share a row. */
const rowsOf = (steps: readonly PlannedStep[]): PlannedStep[] =>
  steps.flatMap((step, at) => {
    if (steps[at - 1]?.name === step.name) return [];
    const end = steps.findIndex(({ name }, later) => later > at && name !== step.name);
    const hosts = steps.slice(at, end < 0 ? undefined : end).map(hostOf);
    return { ...step, subjectName: [...new Set(hosts)].join(', ') };
  });

/** A step that runs on several hosts counts once. */
const workOf = (steps: readonly PlannedStep[]): string => {
  const lasting = steps.find((step) => step.lasting);
  const undo = lasting ? `; there is no way back once "${lasting.title}" begins` : ', undone if one fails';
  const count = new Set(steps.map(({ name }) => name)).size;
  return count === 0 ? 'Nothing to do.' : `${counted(count, 'step')}${undo}.`;
};

/** The plan in one line, and what should make somebody hesitate. */
export const planSummary = (name: string, plan: Plan): string => {
  // The figures assume that all nodes run, which a refused plan may just have found to be false.
  const outcome = plan.allowed ? [effectOf(plan), workOf(plan.steps)] : ['Refused.'];
  const findings = findingsText(plan.findings.filter(({ severity }) => severity !== 'info'));
  return [[`${name}:`, ...outcome].filter(Boolean).join(' '), findings].filter(Boolean).join('\n');
};

export const STEP_COLUMNS = {
  step: ({ title }: PlannedStep) => title,
  on: hostOf,
  undo: ({ undo, lasting }: PlannedStep) => (lasting ? 'cannot be undone' : undo),
};

/** It is the same for every cluster, so one plan among many need not repeat it. */
export const bootWaitOf = ({ findings }: Plan): string | undefined =>
  findings.find(({ code }) => code === 'nodes_wait_at_boot')?.message;

/** Each step with its undo, and the change of corosync.conf. */
export const planDetails = ({ steps, changes }: Plan): string =>
  [steps.length > 0 && table(rowsOf(steps), STEP_COLUMNS), ...changes.map(({ diff }) => diff.trimEnd())]
    .filter(Boolean)
    .join('\n\n');

export const wavesText = ({ waves, findings }: Waves): string =>
  waves
    .map((wave, at) => `${at === 0 ? 'Canaries' : `Wave ${at + 1}`}: ${wave.clusters.map(fullName).join(', ')}`)
    .concat(findings ? findingsText(findings) : [])
    .join('\n');

type Question = Plan['questions'][number];
export type Alternative = NonNullable<Question['alternative']>;

/** The options with which to plan again, or what the user wants instead. */
type Answer = Pick<Question, 'options'> | Alternative;

/**
 * Asks a person the questions for which the service has refused a plan. `--yes` answers none (invariant 53).
 * @returns null if there is no question, or nobody to ask
 * @throws Stop for a no
 */
export const askQuestions = async (
  { flags, terminal }: Session,
  name: string,
  { questions, findings }: Plan,
): Promise<Answer | null> => {
  if (questions.length === 0 || flags.yes || !terminal.canAsk) return null;
  terminal.say(`${name}:\n${findingsText(findings.filter(({ severity }) => severity !== 'info'))}`);
  for (const { text, alternative } of questions) {
    const key = alternative?.text.charAt(0);
    const other = alternative ? `, ${key} to ${alternative.text}` : '';
    const answer = (await terminal.ask(`${text} [y/N${other}]`)).toLowerCase();
    if (alternative && answer === key) return alternative;
    if (!/^y(es)?$/.test(answer)) throw declined();
  }
  return { options: Object.fromEntries(questions.flatMap(({ options }) => Object.entries(options))) };
};
