import { sha256 } from '../../../platform/crypto/digest.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { requireConfirmed } from '../../../kernel/outline.ts';
import type { Plan, PlannedStep, QuorumForecast } from '../../rules/jobs/plan.ts';
import { configChangesIn } from '../config/config-diff.ts';
import type { NewJob } from '../records/job-requests.schema.ts';

const WARNING = 'warning ';
const LAST_JOB = 'after job ';

const stageLines = (steps: readonly PlannedStep[]): string[] =>
  [...Map.groupBy(steps, ({ stage, name, lasting }) => JSON.stringify([stage, name, lasting === true])).values()].map(
    (alike) =>
      `step ${alike[0]?.name} on ${alike.map(({ subject }) => subject).join(', ')}${alike[0]?.lasting ? ' (lasting)' : ''}`,
  );

const changeLines = (steps: readonly PlannedStep[]): string[] =>
  configChangesIn(steps).map(({ path, diff }) => `change ${sha256(diff).slice(0, 16)} of ${path}`);

const quorumLine = ({ now, after }: QuorumForecast): string =>
  `quorum of ${after.quorum} of ${after.expectedVotes} votes, surviving ${after.nodeLossesSurvived} lost nodes instead of ${now.nodeLossesSurvived}`;

const warningLines = (findings: readonly Finding[]): string[] => [
  ...new Set(
    findings
      .filter(({ severity }) => severity === 'warning')
      .map(({ code, subject }) => `${WARNING}${code} about ${subject}`),
  ),
];

/**
 * What a plan says, one statement a line. The inputs of its steps are left out: they contain the job's id, and nobody is shown them. So is
 * the wording of findings, which may contain ages.
 */
export const outlineOf = ({ steps, quorum, findings, lastJobId }: Plan): string[] => [
  ...stageLines(steps),
  ...changeLines(steps),
  ...(quorum ? [quorumLine(quorum)] : []),
  ...warningLines(findings).toSorted(),
  ...(lastJobId === undefined ? [] : [`${LAST_JOB}${lastJobId ?? 'none'}`]),
];

/** Whether an outline was made before this job ended. One that was stored by an earlier release does not tell. */
export const predates = (outline: readonly string[], jobId: string): boolean =>
  outline.some((line) => line.startsWith(LAST_JOB) && line !== `${LAST_JOB}${jobId}`);

const ownLines = (outline: readonly string[]): string[] => outline.filter((line) => !line.startsWith(LAST_JOB));

/** For a request that confirms hundreds of plans: the warnings, and a digest of the rest. */
export const shortOutline = (outline: readonly string[]): string[] => {
  const rest = outline.filter((line) => !line.startsWith(WARNING));
  return [`plan ${sha256(rest.join('\n')).slice(0, 16)}`, ...outline.filter((line) => line.startsWith(WARNING))];
};

/**
 * A job does what its confirmed plan said, or it does not start (invariant 36). A warning that has gone is no reason to ask again.
 * @throws 409 `plan_changed`
 */
export const requireConfirmedOutline = (
  outline: readonly string[],
  confirmed: readonly string[],
  subject: string,
): void => {
  const stillRelevant = confirmed.filter((line) => !line.startsWith(WARNING) || outline.includes(line));
  requireConfirmed(ownLines(outline), ownLines(stillRelevant), subject);
};

/**
 * Identifies an approved plan: the request, each step with its input, the quorum forecast and the codes of the findings. Two plans with the
 * same digest do the same. The wording of findings is left out, because it may contain ages and the like.
 */
export const planDigest = (
  { kind, clusterId, arbiterId, options }: NewJob,
  { steps, findings, quorum }: Plan,
): string => {
  const found = findings.map(({ code, severity, subject }) => [code, severity, subject]);
  return sha256(inOrder({ kind, clusterId, arbiterId, options, steps, found, quorum }));
};

/** JSON with sorted keys, so that their original order does not matter. */
const inOrder = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );
