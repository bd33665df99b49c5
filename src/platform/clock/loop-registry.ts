import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import type { Config } from '../config/config.ts';

/* Everything that the service does by itself, how often, and in which process. Search for a name to find its work. */

export interface LoopEntry {
  /** In milliseconds. */
  readonly every: number | ((config: Config) => number);
  readonly runsIn: (config: Config) => boolean;
}

export interface TimerEntry extends LoopEntry {
  /** The context of its errors in the log. */
  readonly log: string;
  readonly maxShare?: number;
}

const all = (): boolean => true;
/** The roles `worker` and `all`. */
const workers = ({ role }: Config): boolean => role !== 'api';
const onPostgres = ({ databaseUrl }: Config): boolean => databaseUrl !== null;
const workersIf = (isSet: (config: Config) => boolean) => (config: Config) => workers(config) && isSet(config);

const arbiterCadence = ({ cadence }: Config): number => cadence.arbiterEveryMs;
const nodesCadence = ({ cadence }: Config): number => cadence.nodesEveryMs;

/** These start when the whole service has started, and stop before any other part does. */
export const WORKER_LOOPS = {
  'store-checkpoints': { every: SECOND_MS, runsIn: workers, log: 'audit' },
  'scan-certificates': { every: MINUTE_MS, runsIn: workers, log: 'certificates' },
  'expire-views': { every: SECOND_MS, runsIn: workers, log: 'votes' },
  'read-guests': { every: 20 * SECOND_MS, runsIn: workers, log: 'guests' },
  'prune-onboardings': { every: HOUR_MS, runsIn: workers, log: 'onboardings' },
  'read-waiting-hosts': { every: 5 * SECOND_MS, runsIn: workersIf((config) => !!config.tunnels), log: 'onboardings' },
  'drop-waiting-hosts': { every: 5 * SECOND_MS, runsIn: workersIf((config) => !!config.tunnels), log: 'onboardings' },
  'prune-windows': { every: HOUR_MS, runsIn: workers, log: 'permits' },
  'drive-campaigns': { every: 2 * SECOND_MS, runsIn: workers, log: 'campaigns' },
  'test-arbiters': { every: MINUTE_MS, runsIn: workers, log: 'failover' },
  'refuse-old-hosts': { every: MINUTE_MS, runsIn: workers, log: 'failover' },
  'check-conformance': { every: MINUTE_MS, runsIn: workers, log: 'conformance' },
  'restore-revocations': { every: MINUTE_MS, runsIn: workers, log: 'conformance' },
  // One for each source of alerts, which may ask to be evaluated less often.
  'evaluate-alerts': { every: 2 * SECOND_MS, runsIn: workers, log: 'alerts' },
  // With thousands of alerts a round takes seconds. Rounds without a pause would starve the readings that end those alerts.
  'update-incidents': { every: SECOND_MS, maxShare: 0.2, runsIn: workers, log: 'alerts' },
  'report-outages': { every: 5 * SECOND_MS, runsIn: workers, log: 'alerts' },
  'send-digest': { every: MINUTE_MS, runsIn: workers, log: 'alerts' },
  'repeat-incidents': { every: MINUTE_MS, runsIn: workers, log: 'notifications' },
  'test-receivers': { every: MINUTE_MS, runsIn: workers, log: 'notifications' },
  'rotate-ssh-keys': { every: 10 * SECOND_MS, runsIn: workers, log: 'records' },
  'replace-tunnel-keys': { every: 10 * SECOND_MS, runsIn: workersIf((config) => !!config.tunnels), log: 'records' },
  'revoke-deleted-nodes': { every: MINUTE_MS, runsIn: workers, log: 'records' },
  'compare-restored-hosts': { every: 10 * SECOND_MS, runsIn: workers, log: 'backups' },
  'update-standby-copy': { every: MINUTE_MS, runsIn: workers, log: 'standby' },
} as const satisfies Record<string, TimerEntry>;

/** Their owners start and stop these, because they have a place in the order of the start or the shutdown. */
export const OWNED_LOOPS = {
  'record-sealing-keys': { every: MINUTE_MS, runsIn: onPostgres, log: 'sealing' },
  'sweep-tunnels': { every: 10 * SECOND_MS, runsIn: ({ tunnels }) => tunnels?.server.runs === 'here', log: 'tunnels' },
  'divide-arbiters': { every: SECOND_MS, runsIn: workersIf(onPostgres), log: 'votes' },
  'start-overdue-checks': { every: SECOND_MS, runsIn: all, log: 'votes' },
  // Starts when somebody first follows the votes live.
  'watch-closely': { every: (config) => 0.4 * arbiterCadence(config), runsIn: all, log: 'votes' },
  // Also sets the schedules of the readings, reads missing host keys and prunes the history.
  'sweep-jobs': { every: MINUTE_MS, runsIn: workers, log: 'jobs' },
  'resume-jobs': { every: 15 * SECOND_MS, runsIn: workersIf(({ resumesJobs }) => resumesJobs), log: 'jobs' },
  'deliver-notices': { every: SECOND_MS, runsIn: workers, log: 'notifications' },
  'send-heartbeat': {
    every: ({ heartbeat }) => heartbeat?.everyMs ?? Infinity,
    runsIn: workersIf(({ heartbeat }) => heartbeat !== null),
    log: 'heartbeat',
  },
  'make-backups': { every: MINUTE_MS, runsIn: workersIf(({ backups }) => backups !== null), log: 'backups' },
  'mark-history': { every: 5 * SECOND_MS, runsIn: workersIf((config) => config.startFrozen !== 'no'), log: 'backups' },
  'correct-times': { every: SECOND_MS, runsIn: all, log: 'clock' },
} as const satisfies Record<string, TimerEntry>;

/** A queue runs these under the same name: the readings for each arbiter or cluster, the others once for all processes. */
export const SCHEDULES = {
  'look-at-arbiter': { every: arbiterCadence, runsIn: workers },
  'look-at-nodes': { every: nodesCadence, runsIn: workers },
  'look-at-registered': { every: nodesCadence, runsIn: workers },
  'look-at-stock-qnetd': { every: arbiterCadence, runsIn: workers },
  'watch-renewals': { every: MINUTE_MS, runsIn: workers },
  reports: { every: 15 * SECOND_MS, runsIn: workers },
} as const satisfies Record<string, LoopEntry>;

/** These run once, so many milliseconds after each job, in the process in which it has ended. */
export const FOLLOW_UPS = {
  // The job has just read the hosts itself, so the hosts and other jobs go first.
  'read-after-job': 2 * SECOND_MS,
} as const;

export type TimerName = keyof typeof WORKER_LOOPS | keyof typeof OWNED_LOOPS;
export type ScheduleName = keyof typeof SCHEDULES;
export type FollowUpName = keyof typeof FOLLOW_UPS;
export type LoopName = TimerName | ScheduleName | FollowUpName;
