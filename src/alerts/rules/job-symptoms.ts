import type { Finding } from '../../kernel/finding.ts';
import { awaitedPermit } from '../../changes/rules/jobs/frozen.ts';
import type { JobState } from '../../changes/rules/jobs/progress.ts';
import { isForbiddenByOwner } from '../../kernel/permit.ts';
import type { Instant } from '../../kernel/time.ts';
import { bad, type Symptom } from './symptom.ts';

export interface JobAtRest {
  readonly jobKind: string;
  /** A move to another arbiter is a reconciliation, but people know it as a move. */
  readonly isMove?: boolean;
  /** For people, such as "cluster duo". */
  readonly subject: string;
  readonly state: JobState;
  readonly finding: Finding | null;
  readonly since: Instant;
}

const outlookOf = (finding: Finding | null): string => {
  if (isForbiddenByOwner(finding?.params['refusal']))
    return 'waits until the owner of a node allows access windows again';
  return awaitedPermit(finding)
    ? 'waits until someone signs a permit'
    : 'is frozen until someone decides how to continue';
};

export const jobSymptom = ({ jobKind, isMove, subject, state, finding, since }: JobAtRest): Symptom => ({
  rule: 'job_frozen',
  verdict: bad(state === 'frozen'),
  since,
  summary: `The ${isMove ? 'move' : jobKind} job of ${subject} ${outlookOf(finding)}.`,
  findings: finding === null ? [] : [finding],
  details: { job: { kind: jobKind, state } },
});
