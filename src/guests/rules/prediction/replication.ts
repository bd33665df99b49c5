import { DAY_MS, HOUR_MS } from '../../../kernel/time.ts';
import type { Replica, ReplicationJob } from '../evidence/evidence.ts';
import type { Knowledge } from './loss.ts';

/** Proxmox VE tries again after 5, 10 and 15 minutes. */
const TOLERATED_FAILURES = 3;

/** A schedule with only minutes runs at least hourly, and one with only times of day at least daily (`pve-calendar-event`). */
const longestAgeMs = (schedule: string | null): number => {
  if (schedule === null || /^(?:[\d*/,.]+|\*:[\d*/,.]+|minutely|hourly)$/.test(schedule)) return 2 * HOUR_MS;
  if (/^(?:[\d*/,.:]+|daily)$/.test(schedule)) return DAY_MS + 2 * HOUR_MS;
  return /^(?:mon|tue|wed|thu|fri|sat|sun|weekly)(?!thly)/i.test(schedule) ? 8 * DAY_MS : 32 * DAY_MS;
};

/** The job that replicates a guest to a node. */
export interface Replication {
  /** null until the job has succeeded. */
  readonly replica: Replica | null;
  readonly isLate: boolean;
}

const isLate = (job: ReplicationJob, replica: Replica, { readAt }: Knowledge): boolean =>
  job.isDisabled || replica.failures > TOLERATED_FAILURES || readAt - replica.at > longestAgeMs(job.schedule);

/** @returns a function that gives null if no job replicates that guest to that node */
export const replicationsIn = (knowledge: Knowledge): ((guestId: number, node: string) => Replication | null) => {
  const jobs = Map.groupBy(knowledge.setup.jobs, ({ guestId }) => guestId);
  const replicas = Map.groupBy(knowledge.replicas, ({ guestId }) => guestId);
  return (guestId, node) => {
    const job = jobs.get(guestId)?.find(({ nodes }) => nodes.includes(node));
    const replica = replicas.get(guestId)?.find((one) => one.node === node) ?? null;
    return job ? { replica, isLate: replica !== null && isLate(job, replica, knowledge) } : null;
  };
};
