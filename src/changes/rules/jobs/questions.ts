import type { Finding } from '../../../kernel/finding.ts';
import { isAllowed, refusal, type Plan } from './plan.ts';

type Options = Readonly<Record<string, unknown>>;

/** A job about the same target. If it is of the plan's kind, its options are added to those of the plan. */
interface OtherJob {
  readonly kind: 'reconcile' | 'offboard';
  readonly options: Options;
}

/** What a person must decide apart from the plan as a whole. Its finding has the reasons. */
export interface Question {
  readonly code: string;
  readonly text: string;
  /** What a request adds to its options to say yes. */
  readonly options: Options;
  readonly alternative: { readonly text: string; readonly jobs: OtherJob[] } | null;
}

/** An offboarding changes only nodes that are on record. The first job records them, and leaves the algorithm as it is. */
const removalOfVote = ({ params }: Finding): Question['alternative'] => {
  if (params['isOnboarded'] !== true) return null;
  const recording: OtherJob[] = params['hasDevice'] ? [{ kind: 'reconcile', options: { nodesWillChange: true } }] : [];
  return { text: 'remove the vote instead', jobs: [...recording, { kind: 'offboard', options: {} }] };
};

interface Declared {
  /** The option of the job that says yes. The command has a flag of the same name. */
  readonly option: string;
  readonly text: (subject: string) => string;
  readonly alternative?: (finding: Finding) => Question['alternative'];
}

/** By the code of a warning. A kind of job only raises the warning, and `requireAnswers` does the rest. */
export const QUESTIONS: { readonly [Code in Finding['code']]?: Declared } = {
  switches_to_lms: {
    option: 'acceptOddNodeRisk',
    text: (cluster) => `Switch "${cluster}" to lms?`,
    alternative: removalOfVote,
  },
  takes_cluster_back: { option: 'takeBack', text: (cluster) => `Take "${cluster}" back from the other qnetd?` },
};

const flagOf = (option: string): string => `--${option.replace(/[A-Z]/g, '-$&').toLowerCase()}`;

/**
 * Refuses a plan that has a question, unless the request has that question's own option (invariant 53).
 * @param given the options as they were sent, so that no default can answer
 */
export const requireAnswers = (plan: Plan, given: Options): Plan => {
  if (!isAllowed(plan)) return plan;
  const findings = plan.findings.map((finding): Finding => {
    const option = QUESTIONS[finding.code]?.option;
    if (option === undefined || given[option] === true) return finding;
    const way = `The job needs your yes at a terminal, or ${flagOf(option)}.`;
    return { ...finding, severity: 'error', message: `${finding.message} ${way}` };
  });
  return isAllowed({ ...plan, findings }) ? plan : refusal(findings, plan.quorum);
};

/** The questions for which `requireAnswers` has refused a plan. */
export const openQuestionsIn = (findings: readonly Finding[]): Question[] =>
  findings.flatMap((finding) => {
    const { code, severity, subject } = finding;
    const question = QUESTIONS[code];
    if (!question || severity !== 'error') return [];
    const alternative = question.alternative?.(finding) ?? null;
    return [{ code, text: question.text(subject), options: { [question.option]: true }, alternative }];
  });
