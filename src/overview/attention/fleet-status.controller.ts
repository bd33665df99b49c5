import { Controller, Get, Header, Query } from '@nestjs/common';
import { z } from 'zod';
import { presentApproval, approvalSchema } from '../../access/approvals/approvals.schema.ts';
import { ApprovalsStore } from '../../access/approvals/approvals.store.ts';
import { ALERT_SEVERITIES } from '../../alerts/rules/rule.ts';
import { presentFreeze, freezeSchema } from '../../changes/freeze/freeze.schema.ts';
import { KEYS } from '../../diagnosis/rules/cause.ts';
import { Readiness } from '../../health/readiness.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import { Incidents } from '../../incidents/incidents.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { chunksOf } from '../../kernel/chunks.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import { presentOnboarding, onboardingSchema } from '../../onboardings/onboardings.schema.ts';
import { ReadOnboarding } from '../../onboardings/read-onboarding.ts';
import { WaitingClusters } from '../../onboardings/waiting/waiting-clusters.ts';
import { presentWaiting, waitingCluster } from '../../onboardings/waiting/waiting.controller.ts';
import { presentLock, lockSchema } from '../../patching/reboot-locks.schema.ts';
import { Database } from '../../platform/database/database.ts';
import { allPages } from '../../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { findingSchema, resource, uuid } from '../../platform/http/schemas.ts';
import { AnnouncedStore } from '../../reports/fleet/announced.store.ts';
import { fleetSummarySchema, instanceSchema } from '../../reports/fleet/fleet.schema.ts';
import { SummariseFleet } from '../../reports/fleet/summarise-fleet.ts';
import { listedClusterSchema } from '../cluster-list.schema.ts';
import { ListClusters } from '../list-clusters.ts';

/** Of the clusters with the same diagnosis. */
const MOST_NAMED = 5;

const statusQuery = z.strictObject({
  withClusters: z.enum(['true', 'false']).default('false').describe('true: add `clusters`, which can be thousands.'),
});

const trouble = resource('Trouble', {
  total: z.int(),
  first: z.array(listedClusterSchema).describe(`At most ${MOST_NAMED}, the most urgent first.`),
  inMaintenance: z.array(uuid).describe('Those of `first` for which a maintenance window is open.'),
});

const statusSchema = resource('FleetStatus', {
  needsAttention: z.boolean().describe('As in `summary`, or Umpire is not ready.'),
  notReady: z.array(findingSchema).describe('The findings of `/readyz`. No incident reports these.'),
  summary: fleetSummarySchema,
  freeze: freezeSchema,
  incidents: z.array(incidentSchema).describe('The open ones: the most severe first, and last those that are over.'),
  troubles: z.array(trouble).describe('The clusters that are not ok and have no incident for it, by their diagnosis.'),
  qnetds: z.array(instanceSchema).describe('Those that are not ok, unless an incident or a diagnosis already says so.'),
  clusters: z.array(listedClusterSchema).optional().describe('All that are not ok, the most urgent first.'),
  invitations: z.array(onboardingSchema).describe('The recent onboardings by invitation that are unfinished.'),
  waiting: z.array(waitingCluster),
  approvals: z.array(approvalSchema).describe('Those that wait for a decision.'),
  rebootLocks: z.array(lockSchema).describe('Those that are held, oldest first. An overdue one also is an incident.'),
});

/** What needs attention now. It reads no cluster that is ok. */
@Controller('v1/fleet/status')
export class FleetStatusController {
  constructor(
    private readonly database: Database,
    private readonly fleet: SummariseFleet,
    private readonly readiness: Readiness,
    private readonly clusters: ListClusters,
    private readonly announced: AnnouncedStore,
    private readonly store: IncidentsStore,
    private readonly incidents: Incidents,
    private readonly onboardings: ReadOnboarding,
    private readonly waiting: WaitingClusters,
    private readonly approvals: ApprovalsStore,
    private readonly locks: RebootLocksStore,
  ) {}

  @Get()
  @Operation('fleet.status', 'Get all that needs attention', '`umpire status` shows this. No host is contacted.')
  @Requires('read')
  @Header('Cache-Control', 'no-store')
  @Answers(200, 'Each fault once, and what waits for a person.', statusSchema)
  async get(@TheCaller() { scope }: Caller, @Query({ schema: statusQuery }) query: z.output<typeof statusQuery>) {
    const withClusters = query.withClusters === 'true';
    const session = this.database.read;
    const notReady = await this.readiness.failures();
    const { at, freeze, summary } = await this.fleet.run(scope);
    const incidents = await this.openIncidents(scope);
    const told = new Set(incidents.flatMap(({ clearedAt, diagnosis }) => (clearedAt === null ? diagnosis.key : [])));
    const unwell = await this.clusters.notOk(scope);
    const byKey = Map.groupBy(unwell, ({ key }) => key);
    const isShown = (key: string): boolean => told.has(key) || byKey.has(key);
    const untold = [...byKey].filter(([key]) => !told.has(key)).map(([, alike]) => alike);
    const clusters = await this.listed(
      scope,
      withClusters ? unwell : untold.flatMap((alike) => alike.slice(0, MOST_NAMED)),
    );
    const windows = await this.announced.openWindows(session, at);
    const troubleOf = (alike: typeof unwell) => {
      const first = alike.slice(0, MOST_NAMED).flatMap(({ id }) => clusters.get(id) ?? []);
      const covered = first.filter((one) => [one.id, one.customerId, one.arbiterId].some((id) => windows.has(id)));
      return { total: alike.length, first, inMaintenance: covered.map(({ id }) => id) };
    };
    const approvals = await allPages((page) => this.approvals.page(session, scope, { state: 'awaiting' }, at, page));
    const locks = (await this.locks.held(session)).filter(({ customerId }) => covers(scope, customerId));
    return {
      needsAttention: summary.needsAttention || notReady.length > 0,
      notReady,
      summary,
      freeze: presentFreeze(freeze, scope),
      incidents,
      troubles: untold.map(troubleOf),
      qnetds: (summary.arbiters?.notOk ?? []).filter(
        ({ arbiterId }) => !isShown(KEYS.arbiter(arbiterId)) && !isShown(KEYS.umpire),
      ),
      clusters: withClusters ? [...clusters.values()] : undefined,
      invitations: (await this.onboardings.unfinishedInvitations(scope)).map((one) => presentOnboarding(one)),
      waiting: (await this.waiting.all(scope)).map(presentWaiting),
      approvals: approvals.map((approval) => presentApproval(scope, approval, at)),
      rebootLocks: locks.toSorted((a, b) => a.createdAt - b.createdAt).map(presentLock),
    };
  }

  /** By their ids, in the same order. */
  private async listed(scope: Scope, chosen: readonly { id: string }[]) {
    const parts = chunksOf(chosen.map(({ id }) => id));
    const clusters = await Array.fromAsync(parts, (ids) => this.clusters.withIds(scope, ids));
    return new Map(clusters.flat().map((cluster) => [cluster.id, cluster]));
  }

  private async openIncidents(scope: Scope) {
    const stored = await this.store.allOpen(this.database.read, scope);
    const open = await Array.fromAsync(stored, (incident) => this.incidents.present(scope, incident));
    const urgencyOf = ({ severity, clearedAt }: (typeof open)[number]): number =>
      clearedAt === null ? ALERT_SEVERITIES.indexOf(severity) : ALERT_SEVERITIES.length;
    return open.toSorted((a, b) => urgencyOf(a) - urgencyOf(b));
  }
}
