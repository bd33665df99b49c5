import type { Finding } from '../../../kernel/finding.ts';

/** A job about the same target. If it is of the plan's kind, its options are added to those of the plan. */
interface OtherJob {
  readonly kind: 'reconcile' | 'offboard';
  readonly options: Readonly<Record<string, unknown>>;
}

/** What a person should decide apart from the plan as a whole. Its finding has the reasons. */
export interface Question {
  readonly code: string;
  readonly text: string;
  readonly alternative: { readonly text: string; readonly jobs: OtherJob[] } | null;
}

/** An offboarding changes only nodes that are on record. The first job records them, and leaves the algorithm as it is. */
const removalOfVote = ({ params }: Finding): Question['alternative'] => {
  if (params['isOnboarded'] !== true) return null;
  const recording: OtherJob[] = params['hasDevice'] ? [{ kind: 'reconcile', options: { nodesWillChange: true } }] : [];
  return { text: 'remove the vote instead', jobs: [...recording, { kind: 'offboard', options: {} }] };
};

const QUESTIONS: { readonly [Code in Finding['code']]?: (finding: Finding) => Omit<Question, 'code'> } = {
  switches_to_lms: (finding) => ({ text: `Switch "${finding.subject}" to lms?`, alternative: removalOfVote(finding) }),
  takes_cluster_back: ({ subject }) => ({ text: `Take "${subject}" back from the other qnetd?`, alternative: null }),
};

export const questionsIn = (findings: readonly Finding[]): Question[] =>
  findings.flatMap((finding) => {
    const question = QUESTIONS[finding.code]?.(finding);
    return question ? [{ code: finding.code, ...question }] : [];
  });
