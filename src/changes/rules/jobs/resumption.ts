import { hasElapsed } from '../../../kernel/clock-change.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import { stuckSteps, type ReportedJob } from './frozen.ts';

/** What a step reports if its own host is away, or if it sees that another node is. */
const HOST_AWAY: ReadonlySet<string> = new Set([
  'ssh_connect_timeout',
  'ssh_connection_refused',
  'tunnel_absent',
  'tunnel_server_unreachable',
  'ssh_connection_lost',
  'ssh_unreachable',
  'jump_host_failed',
  'ssh_turned_away',
  'ssh_command_timeout',
  'node_absent',
  'votes_missing',
  'membership_differs',
  'hand_over_too_slow',
  // The lock of a Proxmox VE node that has died expires by itself, but a hand-over cannot wait for that.
  'config_being_edited',
]);

export const isHostAway = ({ code }: Finding): boolean => HOST_AWAY.has(code);

/** How long a job stays frozen before each automatic retry. A host may answer before its corosync has joined the others. */
export const PAUSES_MS: readonly number[] = [0, 0.5, 2, 10, 60].map((minutes) => minutes * MINUTE_MS);

export interface FrozenJob extends ReportedJob {
  readonly endedAt: Instant | null;
  readonly automaticRetries?: number | null;
}

/** Whether the job is stuck only because a host was away, and has an automatic retry left. */
export const waitsForHosts = (job: FrozenJob): boolean => {
  const causes = stuckSteps(job).map(({ finding }) => finding?.code ?? '');
  const hasRetryLeft = (job.automaticRetries ?? 0) < PAUSES_MS.length;
  return hasRetryLeft && causes.length > 0 && causes.every((code) => HOST_AWAY.has(code));
};

/** Whether to retry the job now, provided that its hosts answer. */
export const isRetryDue = (job: FrozenJob, now: Instant): boolean =>
  job.state === 'frozen' &&
  job.finding?.code === 'job_frozen' &&
  waitsForHosts(job) &&
  hasElapsed(job.endedAt ?? now, PAUSES_MS[job.automaticRetries ?? 0] ?? 0, now);
