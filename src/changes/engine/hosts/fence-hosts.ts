import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { OpenSessions } from './job-sessions.ts';
import type { Journal } from '../run/journal.ts';
import type { JobStep } from '../records/job.entity.ts';

/** A script of the previous runner may still hold the host's lock; `change.sh` waits 20 s for it. */
const RAISE_MS = 25_000;

/**
 * Called when a runner continues another runner's job. First shows the new fencing number to each host of the job, so that all of them
 * refuse the previous runner if it was only paused. An unreachable host does not matter: it learns the number with the next change that
 * reaches it.
 * @throws LeaseLost, ServiceFrozen
 */
export const takeOver = async (journal: Journal, { of, guard }: OpenSessions): Promise<void> => {
  await guard.check();
  // If no step was begun, the previous runner has nothing in progress, and the journal no longer lets it begin one.
  if (journal.steps.every(({ attempts }) => attempts === 0)) return;
  const hostIds = new Set(journal.steps.flatMap(({ hostId }) => (hostId === null ? [] : [hostId])));
  if (hostIds.size === 0) return;
  await journal.recordTakeOver();
  const raiseFence = (hostId: string) => of(hostId).change(SCRIPTS.raiseFence, { timeoutMs: RAISE_MS });
  await Promise.all([...hostIds].map((hostId) => raiseFence(hostId).catch(hostFailure)));
};

/** A host that does not answer in time forgets this installation by itself after two minutes. */
const LEAVE_MS = 5_000;

/**
 * Tells every host that the job may have changed that it is over, so that another installation may change the host at once. Failures are
 * ignored.
 */
export const leaveHosts = async (
  steps: readonly JobStep[],
  session: (hostId: string) => HostSession,
): Promise<void> => {
  const touched = new Set(
    steps.flatMap(({ hostId, state }) => (hostId !== null && state !== 'pending' ? [hostId] : [])),
  );
  await Promise.allSettled([...touched].map(async (hostId) => leaveHost(session(hostId))));
};

export const leaveHost = async (session: HostSession): Promise<void> => {
  await session.change(SCRIPTS.leave, { timeoutMs: LEAVE_MS }).catch(() => undefined);
};
