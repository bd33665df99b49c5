import { Injectable } from '@nestjs/common';
import { presentApproval } from '../../access/approvals/approvals.schema.ts';
import { ApprovalsStore } from '../../access/approvals/approvals.store.ts';
import { ALERT_SEVERITIES } from '../../alerts/rules/rule.ts';
import { presentFreeze } from '../../changes/freeze/freeze.schema.ts';
import { KEYS } from '../../diagnosis/rules/cause.ts';
import { Readiness } from '../../health/readiness.ts';
import { IncidentsStore } from '../../incidents/incidents.store.ts';
import { Incidents } from '../../incidents/incidents.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { chunksOf } from '../../kernel/chunks.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import { presentOnboarding } from '../../onboardings/onboardings.schema.ts';
import { ReadOnboarding } from '../../onboardings/read-onboarding.ts';
import { WaitingClusters } from '../../onboardings/waiting/waiting-clusters.ts';
import { presentWaiting } from '../../onboardings/waiting/waiting.controller.ts';
import { presentLock } from '../../patching/reboot-locks.schema.ts';
import { Database } from '../../platform/database/database.ts';
import { allPages } from '../../platform/database/page.ts';
import { AnnouncedStore } from '../../reports/fleet/announced.store.ts';
import { presentFleet } from '../../reports/fleet/fleet.schema.ts';
import { SummariseFleet } from '../../reports/fleet/summarise-fleet.ts';
import { ListClusters } from '../list-clusters.ts';

/** Of the clusters with the same diagnosis. */
export const MOST_NAMED = 5;

/** What needs attention now. It reads no cluster that is ok. */
@Injectable()
export class MakeFleetStatus {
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

  async run(caller: Caller, withClusters: boolean) {
    const { scope } = caller;
    const session = this.database.read;
    const notReady = await this.readiness.failures();
    const fleet = await this.fleet.run(caller);
    const summary = presentFleet(fleet);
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
    const windows = await this.announced.openWindows(session, fleet.at);
    const troubleOf = (alike: typeof unwell) => {
      const first = alike.slice(0, MOST_NAMED).flatMap(({ id }) => clusters.get(id) ?? []);
      const covered = first.filter((one) => [one.id, one.customerId, one.arbiterId].some((id) => windows.has(id)));
      return { total: alike.length, first, inMaintenance: covered.map(({ id }) => id) };
    };
    const approvals = await allPages((page) =>
      this.approvals.page(session, scope, { state: 'awaiting' }, fleet.at, page),
    );
    const locks = (await this.locks.held(session)).filter(({ customerId }) => covers(scope, customerId));
    return {
      needsAttention: summary.needsAttention || notReady.length > 0,
      notReady,
      summary,
      freeze: presentFreeze(fleet.freeze, scope),
      incidents,
      troubles: untold.map(troubleOf),
      qnetds: (summary.arbiters?.notOk ?? []).filter(
        ({ arbiterId }) => !isShown(KEYS.arbiter(arbiterId)) && !isShown(KEYS.umpire),
      ),
      clusters: withClusters ? [...clusters.values()] : undefined,
      invitations: (await this.onboardings.unfinishedInvitations(scope)).map((one) => presentOnboarding(one)),
      waiting: (await this.waiting.all(scope)).map(presentWaiting),
      approvals: approvals.map((approval) => presentApproval(scope, approval, fleet.at)),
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
