import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ENTITIES } from '../../../src/entities.ts';
import { instant } from '../../../src/platform/database/table.ts';
import { STORED_TIMES } from '../../../src/timekeeping/stored-times.ts';
import { startApp } from '../app.ts';

const SOURCE = join(import.meta.dirname, '../../../src');

const STORED = 'its times are in STORED_TIMES';
const INTERVAL = 'it counts on a timer or on performance.now(), which setting the clock does not change';
const QUEUE = 'the queue discards its delays and beats after the clock was ahead';
const COMPARED = 'it compares the times that it holds with hasElapsed or isInFuture';

/** Each file that repeats or delays work, or holds a time in memory, and why a clock that was ahead puts nothing off there. */
const SCHEDULES: Readonly<Record<string, string>> = {
  'access/record-refusals.ts': INTERVAL,
  'access/sealing/shared-keys.ts': STORED,
  'reports/rules/kinds/refusals.ts': 'it holds only the times of past events, for one report',
  'delivery/deliver-notices.ts': `${STORED}, and for pruning ${COMPARED}`,
  'delivery/repeat-incidents.ts': INTERVAL,
  'delivery/send-audit-log.ts': STORED,
  'guests/watch-guests.ts': STORED,
  'incidents/gather-facts.ts': COMPARED,
  'incidents/report-outages.ts': COMPARED,
  'incidents/send-digest.ts': 'it ignores restores with a date in the future',
  'incidents/update-incidents.ts': INTERVAL,
  'health/readiness.ts': STORED,
  'health/send-heartbeat.ts': INTERVAL,
  'delivery/silence/test-receivers.ts': COMPARED,
  'alerts/watch-alerts.ts': COMPARED,
  'audit/keep-checkpoints.ts': COMPARED,
  'backups/compare-hosts.ts': INTERVAL,
  'backups/history-marks.ts': INTERVAL,
  'backups/regular-backups.ts': 'it ignores backups with a date in the future',
  'certificates/watch-certificates.ts': STORED,
  'changes/freeze/freeze-watch.ts': INTERVAL,
  'changes/engine/hosts/lease-keeper.ts': INTERVAL,
  'changes/engine/run/resume-jobs.ts': INTERVAL,
  'changes/engine/run/run-job.ts': QUEUE,
  'changes/engine/run/sweep-jobs.ts': INTERVAL,
  'conformance/restore-revocations.ts': INTERVAL,
  'conformance/watch-conformance.ts': STORED,
  'create-app.ts': INTERVAL,
  'customer-removal/watch-removals.ts': INTERVAL,
  'patching/continue-locks.ts': INTERVAL,
  'failover/refuse-old-hosts.ts': INTERVAL,
  'failover/run-tests.ts': COMPARED,
  'failover/test-arbiters.ts': INTERVAL,
  'inventory/permits/permits.ts': COMPARED,
  'inventory/permits/close-windows.ts': INTERVAL,
  'inventory/tunnels/tunnels.ts': STORED,
  'onboardings/onboardings.ts': INTERVAL,
  'onboardings/waiting/drop-waiting-hosts.ts': STORED,
  'onboardings/waiting/read-waiting-hosts.ts': 'isReadingDue compares the time of each reading with hasElapsed',
  'platform/clock/loops.ts': INTERVAL,
  'platform/http/event-stream.ts': INTERVAL,
  'platform/tunnel/link/link.ts': INTERVAL,
  'removal/refuse-certificates.ts': INTERVAL,
  'key-replacement/ssh-keys/key-rotations.ts': COMPARED,
  'key-replacement/tunnel-keys/continue-replacement.ts': STORED,
  'campaigns/decide-move.ts': COMPARED,
  'campaigns/drive-campaigns.ts': STORED,
  'renewal/watch-renewals.ts': COMPARED,
  'reports/run-report.ts': STORED,
  'reports/work-reports.ts': QUEUE,
  'standby/ask-standby.ts': INTERVAL,
  'standby/update-copy.ts': STORED,
  'timekeeping/watch-clock.ts': COMPARED,
  'votes/evaluate/evaluate-instances.ts': COMPARED,
  'votes/store/newest-views.ts': COMPARED,
  'votes/store/shared-times/shared-times.ts': COMPARED,
  'votes/serve/accept-report.ts': COMPARED,
  'votes/watch/watch-closely.ts': INTERVAL,
  'votes/watch/watch-freshness.ts': STORED,
  'votes/watch/watch-registered.ts': INTERVAL,
  'votes/watch/watch-votes.ts': INTERVAL,
  'votes/store/watchers/watchers.ts': STORED,
};

const HAS_SCHEDULE =
  /new Repeat\(|loops\.(add|schedule|nextRound)\(|setInterval\(|queue\.every\(|againInMs:|delayMs:|^ {2}private [^(\n]*\bInstant\b/m;

it('every time column declares what happens to it after the clock was ahead, in src/timekeeping/stored-times.ts', async () => {
  const app = await startApp();
  const columns = ENTITIES.flatMap((entity) => {
    const { tableName, columns: all } = app.database.read.manager.connection.getMetadata(entity);
    const times = all.filter(({ transformer }) => transformer === instant().options.transformer);
    return times.map(({ databaseName }) => `${tableName}.${databaseName}`);
  });
  await app.close();
  const declared = Object.entries(STORED_TIMES).flatMap(([table, times]) =>
    Object.keys(times).map((column) => `${table}.${column}`),
  );
  expect(declared.toSorted()).toEqual(columns.toSorted());
});

it('a file that is said to handle a time column exists', () => {
  const treatments = Object.values(STORED_TIMES).flatMap((times) => Object.values(times).flat());
  expect(treatments.filter((one) => one.kind === 'handled' && !existsSync(join(SOURCE, one.by)))).toEqual([]);
});

it('every schedule declares how it behaves after the clock was ahead, in this test', () => {
  const files = globSync('**/*.ts', { cwd: SOURCE, exclude: ['cli/**', 'platform/queue/**'] });
  const textOf = (file: string): string => readFileSync(join(SOURCE, file), 'utf8');
  expect(files.filter((file) => HAS_SCHEDULE.test(textOf(file))).toSorted()).toEqual(Object.keys(SCHEDULES).toSorted());
  const comparing = Object.keys(SCHEDULES).filter((file) => SCHEDULES[file]?.includes(COMPARED));
  expect(comparing.filter((file) => !/hasElapsed|isInFuture/.test(textOf(file)))).toEqual([]);
});
