import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { error, info, type Finding } from '../../kernel/finding.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';

/* What a lock tells its owner between its jobs. */

/** What the stored vote says about the other nodes of the cluster. */
export interface Peers {
  readonly findings: readonly Finding[];
  /** Since when the vote has had its state. */
  readonly since: Instant;
}

/** A device that has lost its connection usually has a new one by then. */
const RECONNECTS_MS = 30 * SECOND_MS;

export const isPeerDown = ({ findings }: Peers): boolean => findings.some(({ code }) => code === 'node_offline');

/** A grant cannot be taken back, so its owner has to hear that the reboot would now stop the cluster. */
export const whileGranted = (lock: KnownLock, peers: Peers, now: Instant): Finding[] => {
  const lacksVote =
    peers.findings.some(({ code }) => code === 'device_not_connected') && now - peers.since > RECONNECTS_MS;
  if (!isPeerDown(peers) && !lacksVote) return lock.findings.filter(({ severity }) => severity !== 'error');
  const stopped = (lock.drain?.stopped ?? []).map(({ id }) => id);
  const unsafe = error('lock_unsafe', lock.nodeName, { isPeerDown: isPeerDown(peers), stopped });
  return [unsafe, ...lock.findings.filter(({ code }) => code !== 'lock_unsafe')];
};

const NEEDS_A_PERSON = /^(window_|signature_needed|service_frozen|lock_)/;

/**
 * Why the return has not begun. A reboot fails nearly every gate for a moment, and their advice would do harm, so they are shown only once
 * the lock is due. Faults of other hosts have their incidents.
 */
export const whileReturning = (reasons: readonly Finding[], lock: KnownLock, now: Instant): readonly Finding[] => {
  if (now >= lock.dueAt || lock.state !== 'returning') return reasons;
  const forPerson = reasons.filter(({ code }) => NEEDS_A_PERSON.test(code));
  if (forPerson.length > 0) return forPerson;
  const away = reasons
    .filter(({ code }) => code === 'node_not_back')
    .map((one): Finding => ({ ...one, severity: 'info' }));
  return away.length > 0 ? away : [info('node_not_back', lock.nodeName, { reason: 'unsettled' })];
};
