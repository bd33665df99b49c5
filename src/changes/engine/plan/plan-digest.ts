import type { Plan } from '../../rules/jobs/plan.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { NewJob } from '../records/job-requests.schema.ts';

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
