import { awaitedPermit } from '../../changes/rules/jobs/frozen.ts';
import type { JobState } from '../../changes/rules/jobs/progress.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import type { Finding } from '../../kernel/finding.ts';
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

/** Customers read alerts, so the token is only given by its id. */
const detailsOf = ({ id, nodeName, state, owner, askedBy }: KnownLock) => ({
  id,
  nodeName,
  state,
  owner,
  tokenId: askedBy.actor.tokenId,
  isProviders: askedBy.customerId === null,
});
export type LockDetails = ReturnType<typeof detailsOf>;

/** @param lock the one that is held on the cluster */
export const lockSymptom = (lock: KnownLock | null, clusterName: string, now: Instant): Symptom => ({
  rule: 'lock_overdue',
  verdict: bad(lock !== null && lock.dueAt <= now),
  since: lock?.dueAt ?? now,
  summary: `The reboot lock of cluster ${clusterName} is overdue${lock ? `: ${lock.nodeName} is still ${lock.state}` : ''}.`,
  findings: lock ? [...lock.findings, ...lock.failure].filter(({ severity }) => severity !== 'info') : [],
  details: lock ? { rebootLock: detailsOf(lock) } : {},
});
