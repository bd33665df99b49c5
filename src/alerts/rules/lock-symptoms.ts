import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import type { Instant } from '../../kernel/time.ts';
import { bad, type Symptom } from './symptom.ts';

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
