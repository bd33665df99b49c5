import type { AlarmStage } from '../../kernel/findings/service.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import type { Config } from '../config/config.ts';

/* Everything that the service does by itself, how often, and in which process. Search for a name to find its work. */

export interface LoopEntry {
  /** The stage between a reading and a delivery that needs this loop, or null. Umpire is ready only while all such loops work. */
  readonly stage: AlarmStage | null;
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
const workersWithTunnels = workersIf(({ tunnels }) => tunnels !== null);

const arbiterCadence = ({ cadence }: Config): number => cadence.arbiterEveryMs;
const nodesCadence = ({ cadence }: Config): number => cadence.nodesEveryMs;

/** These start when the whole service has started, and stop before any other part does. */
export const WORKER_LOOPS = {
  'store-checkpoints': { stage: null, every: SECOND_MS, runsIn: workers, log: 'audit' },
  'scan-certificates': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'certificates' },
  'expire-views': { stage: 'votes', every: SECOND_MS, runsIn: workers, log: 'votes' },
  'read-guests': { stage: 'readings', every: 20 * SECOND_MS, runsIn: workers, log: 'guests' },
  'prune-onboardings': { stage: null, every: HOUR_MS, runsIn: workers, log: 'onboardings' },
  'read-waiting-hosts': { stage: null, every: 5 * SECOND_MS, runsIn: workersWithTunnels, log: 'onboardings' },
  'drop-waiting-hosts': { stage: null, every: 5 * SECOND_MS, runsIn: workersWithTunnels, log: 'onboardings' },
  'prune-windows': { stage: null, every: HOUR_MS, runsIn: workers, log: 'permits' },
  'drive-campaigns': { stage: null, every: 2 * SECOND_MS, runsIn: workers, log: 'campaigns' },
  'test-arbiters': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'failover' },
  'refuse-old-hosts': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'failover' },
  'check-conformance': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'conformance' },
  'restore-revocations': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'conformance' },
  // One for each source of alerts, which may ask to be evaluated less often.
  'evaluate-alerts': { stage: 'alerts', every: 2 * SECOND_MS, runsIn: workers, log: 'alerts' },
  // With thousands of alerts a round takes seconds. Rounds without a pause would starve the readings that end those alerts.
  'update-incidents': { stage: 'incidents', every: SECOND_MS, maxShare: 0.2, runsIn: workers, log: 'alerts' },
  'report-outages': { stage: 'incidents', every: 5 * SECOND_MS, runsIn: workers, log: 'alerts' },
  'send-digest': { stage: 'incidents', every: MINUTE_MS, runsIn: workers, log: 'alerts' },
  'repeat-incidents': { stage: 'deliveries', every: MINUTE_MS, runsIn: workers, log: 'notifications' },
  'test-receivers': { stage: 'deliveries', every: MINUTE_MS, runsIn: workers, log: 'notifications' },
  'send-audit-log': { stage: null, every: 2 * SECOND_MS, runsIn: workers, log: 'notifications' },
  'share-stages': { stage: null, every: 5 * SECOND_MS, runsIn: workersIf(onPostgres), log: 'health' },
  'rotate-ssh-keys': { stage: null, every: 10 * SECOND_MS, runsIn: workers, log: 'keys' },
  'replace-tunnel-keys': { stage: null, every: 10 * SECOND_MS, runsIn: workersWithTunnels, log: 'keys' },
  'revoke-deleted-nodes': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'removal' },
  'continue-locks': { stage: null, every: 5 * SECOND_MS, runsIn: workers, log: 'patching' },
  'continue-removals': { stage: null, every: 5 * SECOND_MS, runsIn: workers, log: 'removal' },
  'watch-backups': { stage: 'alerts', every: MINUTE_MS, runsIn: workers, log: 'backups' },
  'compare-restored-hosts': { stage: null, every: 10 * SECOND_MS, runsIn: workers, log: 'backups' },
  'ask-standby': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'standby' },
  'update-standby-copy': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'standby' },
} as const satisfies Record<string, TimerEntry>;

/** Their owners start and stop these, because they have a place in the order of the start or the shutdown. */
export const OWNED_LOOPS = {
  'record-sealing-keys': { stage: null, every: MINUTE_MS, runsIn: onPostgres, log: 'sealing' },
  'sweep-tunnels': {
    stage: null,
    every: 10 * SECOND_MS,
    runsIn: ({ tunnels }) => tunnels?.server.runs === 'here',
    log: 'tunnels',
  },
  'divide-arbiters': { stage: 'readings', every: SECOND_MS, runsIn: workersIf(onPostgres), log: 'votes' },
  // Starts with the first refused request.
  'count-refusals': { stage: null, every: HOUR_MS, runsIn: all, log: 'access' },
  'start-overdue-checks': { stage: null, every: SECOND_MS, runsIn: all, log: 'votes' },
  // Starts when somebody first follows the votes live.
  'watch-closely': { stage: null, every: (config) => 0.4 * arbiterCadence(config), runsIn: all, log: 'votes' },
  // Also sets the schedules of the readings, reads missing host keys and prunes the history. A host that is not read raises an alert.
  'sweep-jobs': { stage: null, every: MINUTE_MS, runsIn: workers, log: 'jobs' },
  'resume-jobs': {
    stage: null,
    every: 15 * SECOND_MS,
    runsIn: workersIf(({ resumesJobs }) => resumesJobs),
    log: 'jobs',
  },
  'deliver-notices': { stage: 'deliveries', every: SECOND_MS, runsIn: workers, log: 'notifications' },
  'send-heartbeat': {
    stage: null,
    every: ({ heartbeat }) => heartbeat?.everyMs ?? Infinity,
    runsIn: workersIf(({ heartbeat }) => heartbeat !== null),
    log: 'heartbeat',
  },
  'make-backups': {
    stage: null,
    every: MINUTE_MS,
    runsIn: workersIf(({ backups }) => backups !== null),
    log: 'backups',
  },
  'mark-history': {
    stage: null,
    every: 5 * SECOND_MS,
    runsIn: workersIf((config) => config.startFrozen !== 'no'),
    log: 'backups',
  },
  'correct-times': { stage: null, every: SECOND_MS, runsIn: all, log: 'clock' },
} as const satisfies Record<string, TimerEntry>;

/** A queue runs these under the same name: the readings for each arbiter or cluster, the others once for all processes. */
export const SCHEDULES = {
  'look-at-arbiter': { stage: 'readings', every: arbiterCadence, runsIn: workers },
  'look-at-nodes': { stage: 'readings', every: nodesCadence, runsIn: workers },
  // These two are about clusters that do not have Umpire's vote yet.
  'look-at-registered': { stage: null, every: nodesCadence, runsIn: workers },
  'look-at-stock-qnetd': { stage: null, every: arbiterCadence, runsIn: workers },
  'watch-renewals': { stage: null, every: MINUTE_MS, runsIn: workers },
  reports: { stage: null, every: 15 * SECOND_MS, runsIn: workers },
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
