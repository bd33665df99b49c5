import { vi } from 'vitest';
import { MaintenanceWindowRow } from '../../../src/inventory/maintenance/maintenance-window.entity.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import type { MaintenanceWindow } from '../../../src/inventory/maintenance/rules/window.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import type { Notice } from '../../../src/kernel/notice.ts';
import { DAY_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { EnqueueNotice } from '../../../src/delivery/enqueue-notice.ts';
import { alertRule } from '../../../src/alerts/rules/rule.ts';
import { settingsOf } from '../../../src/alerts/rules/settings.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { InstanceStateRow, VoteStateRow } from '../../../src/votes/store/vote.entity.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startApp, type TestApp } from '../app.ts';
import type { Start } from '../each-database.ts';
import { created, FINGERPRINT, takeForPrepared } from '../changes/jobs-app.ts';
import { withOwnTime } from '../vote-rows.ts';

export const POLL_MS = 2 * SECOND_MS;

/** An alert as the API shows it. */
export interface ShownAlert {
  readonly id: string;
  readonly dedupKey: string;
  readonly rule: string;
  readonly severity: string;
  readonly state: string;
  readonly summary: string;
  readonly findings: readonly Finding[];
  readonly since: string;
  readonly openedAt: string;
  readonly clearedAt: string | null;
  readonly resolvedAt: string | null;
  readonly resolution: string | null;
  readonly updates: number;
  readonly recurrences: number;
  readonly ticket: object | null;
  readonly version: number;
}

export const found = (...codes: string[]): Finding[] => codes.map((code) => anyError(code, 'duo', 'A message.'));

export const HEALTHY: Partial<VoteStateRow> = { state: 'ok', presence: 'present', findings: [] };
export const AT_RISK: Partial<VoteStateRow> = {
  state: 'at-risk',
  presence: 'degraded',
  findings: found('node_offline').map((one) => ({ ...one, params: { reason: 'shut_down' } })),
};
export const ABSENT: Partial<VoteStateRow> = {
  state: 'at-risk',
  presence: 'absent',
  findings: found('client_vote_refused'),
};
export const LOST: Partial<VoteStateRow> = { state: 'lost', presence: 'absent', findings: found('quorum_lost') };
export const UNKNOWN: Partial<VoteStateRow> = {
  state: 'unknown',
  presence: 'unknown',
  findings: found('no_fresh_node_view'),
};

/** The service with one customer, one arbiter and one onboarded cluster, whose states the test controls. */
export interface AlertsApp extends TestApp {
  readonly customerId: string;
  readonly arbiterId: string;
  readonly instanceId: string;
  readonly clusterId: string;
  /** The notices that any process has sent so far, except those about incidents. */
  readonly notices: readonly Notice[];
  /** The same about incidents. */
  readonly incidentNotices: readonly Notice[];
  /** Stores a vote state for the cluster, as vote monitoring would. */
  vote(state: Partial<VoteStateRow>, clusterId?: string): Promise<void>;
  instance(state: Partial<InstanceStateRow>): Promise<void>;
  /** Advances the clock by some seconds, then evaluates what is due. */
  pass(seconds?: number): Promise<void>;
  alerts(query?: string): Promise<ShownAlert[]>;
  /** One more onboarded cluster of the same customer. */
  cluster(name: string): Promise<string>;
  /** Stores the rules about votes with their default values, as an operator may. Their messages then do not wait. */
  withoutGracePeriods(): Promise<void>;
  /** Replaces the maintenance windows that cover the cluster. */
  announce(...windows: MaintenanceWindow[]): Promise<void>;
}

export const startAlertsApp = async (
  start: Start = startApp,
  options: Parameters<Start>[0] = {},
): Promise<AlertsApp> => {
  const app = await start(options);
  const credentialId = await created(app.admin, '/v1/ssh-credentials', {
    name: 'c',
    user: 'root',
    generate: true,
    isShared: true,
  });
  const bakery = { name: 'Bakery', externalRefs: [{ system: 'psa', id: '4711' }] };
  const customerId = await created(app.admin, '/v1/customers', bakery);
  const host = { credentialId, hostKeyFingerprint: FINGERPRINT };
  const arbiterId = await created(app.admin, '/v1/arbiters', {
    name: 'north',
    address: '10.77.0.2',
    isolation: 'shared',
    ...host,
  });
  const instanceId = await takeForPrepared(app, arbiterId);
  const cluster = async (name: string): Promise<string> => {
    const nodes = [1, 2].map((id) => ({ address: `${name}-${id}.example`, ...host }));
    const body = { customerId, arbiterId, name, kind: 'corosync', nodes };
    return onboarded(app, await created(app.admin, '/v1/clusters', body));
  };
  const clusterId = await cluster('duo');
  return {
    ...app,
    customerId,
    arbiterId,
    instanceId,
    clusterId,
    cluster,
    withoutGracePeriods: () => withoutGracePeriods(app),
    ...handsOn(app, { customerId, arbiterId, instanceId, clusterId }),
  };
};

/** The same controls for another process that shares the database, or for a restarted one. */
export const handsOn = (
  app: TestApp,
  ids: Pick<AlertsApp, 'customerId' | 'arbiterId' | 'instanceId' | 'clusterId'>,
): Pick<AlertsApp, 'notices' | 'incidentNotices' | 'vote' | 'instance' | 'pass' | 'alerts' | 'announce'> => {
  const { app: nest } = app.umpire;
  const notices: Notice[] = [];
  const incidentNotices: Notice[] = [];
  const outbox = nest.get(EnqueueNotice, { strict: false });
  const put = outbox.run.bind(outbox);
  vi.spyOn(outbox, 'run').mockImplementation(async (tx, notice) => {
    const isReceived = await put(tx, notice);
    tx.afterCommit(() => (notice.event.startsWith('incident.') ? incidentNotices : notices).push(notice));
    return isReceived;
  });
  const { customerId, arbiterId } = ids;
  return {
    notices,
    incidentNotices,
    vote: (state, clusterId = ids.clusterId) =>
      app.database.write(async (tx) => {
        const now = app.clock.now();
        const before = await tx.manager.findOneBy(VoteStateRow, { clusterId });
        const since = before && before.state === state.state ? before.since : now;
        const figures = {
          arbiterVote: 'ack' as const,
          lossesWithArbiter: 1,
          lossesWithoutArbiter: 0,
          freshUntil: plus(now, 30 * DAY_MS),
        };
        const row = { clusterId, customerId, since, ...figures, judgedAt: now, evaluateAt: now };
        const healthy = { state: 'ok' as const, presence: 'present' as const, findings: [] };
        await tx.manager.upsert(VoteStateRow, withOwnTime({ ...row, ...healthy, ...state }), ['clusterId']);
      }),
    instance: (state) =>
      app.database.write(async (tx) => {
        const now = app.clock.now();
        const row = { instanceId: ids.instanceId, arbiterId, since: now, clients: 2, judgedAt: now, evaluateAt: now };
        await tx.manager.upsert(InstanceStateRow, { ...row, state: 'ok', findings: [], ...state }, ['instanceId']);
      }),
    pass: async (seconds = POLL_MS / SECOND_MS) => {
      app.clock.advance(seconds * SECOND_MS);
      await app.tick('evaluate-alerts', 'watch-backups', 'update-incidents', 'report-outages');
    },
    alerts: async (query = '') => {
      const { body } = await app.admin.get(`/v1/alerts${query}`).expect(200);
      return (body as { items: ShownAlert[] }).items;
    },
    announce: (...windows) =>
      app.database.write(async (tx) => {
        await tx.manager.delete(MaintenanceWindowRow, { clusterId: ids.clusterId });
        const over = { customerId, clusterId: ids.clusterId, arbiterId: null, reason: 'a new disk', version: 1 };
        const rows = windows.map((window) => ({ id: randomUUIDv7(), ...over, ...window }));
        if (rows.length > 0) await tx.manager.insert(MaintenanceWindowRow, rows);
      }),
  };
};

const withoutGracePeriods = async ({ admin }: TestApp): Promise<void> => {
  for (const rule of ['vote_absent', 'next_failure_fatal', 'vote_unknown', 'arbiter_unreachable'] as const)
    await admin
      .put(`/v1/alert-rules/${rule}`)
      .send(settingsOf(alertRule(rule)))
      .expect(200);
};

/** Stores what an onboarding would store. */
const onboarded = async (app: TestApp, clusterId: string): Promise<string> => {
  const clusters = app.umpire.app.get(ClustersStore, { strict: false });
  await app.database.write(async (tx) => {
    const cluster = await clusters.find(tx, EVERYTHING, clusterId);
    if (!cluster) throw new Error('there is no such cluster');
    const device = { algorithm: 'ffsplit', votes: 1 } as const;
    await clusters.update(
      tx,
      { ...cluster, state: 'onboarded', device, version: cluster.version + 1 },
      cluster.version,
    );
  });
  return clusterId;
};
