import { Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { HaWindowsStore, MaintenanceStore } from '../../inventory/maintenance/maintenance.store.ts';
import type { MaintenanceWindowRow } from '../../inventory/maintenance/maintenance-window.entity.ts';
import { countsFor, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { instant, iso, type Instant } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Transaction } from '../../platform/database/database.ts';
import type { ClusterEvent } from '../rules/events/event.ts';
import { evidenceIn } from '../rules/evidence.ts';
import { announcedSince, firstWindow, followWindow, isInHaMaintenance, restOf } from '../rules/ha-maintenance.ts';
import { underLock, type Observed } from '../rules/ha-maintenance.ts';
import { mayGoSince } from '../rules/lock-absence.ts';
import { withoutPushes } from '../rules/pushes.ts';
import type { VoteStateRow } from '../store/vote.entity.ts';
import { VotesStore } from '../store/votes.store.ts';
import type { Evaluation } from './evaluate-votes.ts';

export interface Evaluated {
  readonly evaluation: Evaluation;
  readonly known: VoteStateRow | undefined;
  readonly unwatchedSince: Instant | undefined;
}

type Owner = Pick<MaintenanceWindowRow, 'customerId' | 'clusterId' | 'haNode' | 'lockId'>;

const GONE: Observed = { isRequested: false, rest: 'faulty' };

/**
 * Opens and ends the maintenance windows of nodes that have the reboot lock, or are in HA's maintenance mode. It shares the transactions of
 * the vote states and of the locks, so that no alert is judged with a new state and an old window.
 */
@Injectable()
export class FollowHaMaintenance implements OnModuleInit {
  constructor(
    private readonly windows: MaintenanceStore,
    private readonly haWindows: HaWindowsStore,
    private readonly locks: RebootLocksStore,
    private readonly votes: VotesStore,
    private readonly audit: AuditStore,
  ) {}

  onModuleInit(): void {
    this.audit.follow(async (tx, { kind, data }) => {
      if (kind === 'reboot-lock.granted' || kind === 'reboot-lock.released' || kind === 'reboot-lock.broken')
        await this.ofLock(tx, data.lockId);
    });
  }

  async run(tx: Transaction, all: readonly Evaluated[]): Promise<void> {
    const requested = Map.groupBy(await this.haWindows.requested(tx), ({ clusterId }) => clusterId);
    for (const one of all) await this.ofCluster(tx, one, requested.get(one.evaluation.cluster.id) ?? []);
  }

  /** For clusters that are no longer watched. */
  async forget(tx: Transaction, clusterIds: readonly string[], now: Instant): Promise<void> {
    for (const window of await this.haWindows.requested(tx))
      if (clusterIds.includes(window.clusterId ?? '')) await this.follow(tx, window, GONE, now);
  }

  /**
   * A node that has left with guests was not drained yet. Its window ends where its absence began, and no other follows.
   * @param losses the absences of such nodes
   */
  async endFor(tx: Transaction, losses: readonly ClusterEvent[]): Promise<void> {
    const byCluster = Map.groupBy(losses, ({ clusterId }) => clusterId);
    for (const window of await this.haWindows.requested(tx)) {
      const loss = byCluster
        .get(window.clusterId ?? '')
        ?.find(({ nodeName, from, fromLatest }) => nodeName === window.haNode && countsFor(window, fromLatest ?? from));
      if (!loss || window.haRequest === 'dismissed') continue;
      const to = instant(Math.min(window.to, Math.max(window.from, loss.from)));
      // Alerts that a window suppresses are otherwise checked only once a minute.
      await this.votes.evaluateAlertsAt(tx, loss.clusterId, to);
      const isChanged = await this.haWindows.change(tx, window, { to, haRequest: 'dismissed' });
      if (isChanged && to < window.to) await this.recordEnd(tx, window);
    }
  }

  /** A lock begins and ends between two readings. */
  private async ofLock(tx: Transaction, lockId: string): Promise<void> {
    const lock = await this.locks.require(tx, EVERYTHING, lockId);
    const { customerId, clusterId, nodeName: haNode, grantedAt, dueAt, endedAt } = lock;
    const from = mayGoSince(lock);
    if (from === null || grantedAt === null) return;
    const now = endedAt ?? grantedAt;
    // This also keeps an evaluation from changing the window meanwhile.
    const { state } = (await this.votes.statesForChange(tx, [clusterId])).get(clusterId) ?? {};
    const window = (await this.haWindows.requested(tx)).find(
      (one) => one.clusterId === clusterId && one.haNode === haNode,
    );
    if (endedAt === null) {
      if (window) await this.follow(tx, window, GONE, now);
      const to = instant(Math.max(from, dueAt));
      await this.open(tx, { customerId, clusterId, haNode, lockId }, { from, to, createdAt: from });
    } else if (window) {
      const observed = underLock({ isRequested: null, rest: 'well' }, lock, { to: window.to, state, now });
      await this.follow(tx, window, observed, now);
      await this.votes.evaluateAlertsAt(tx, clusterId, now);
    }
  }

  private async ofCluster(
    tx: Transaction,
    evaluated: Evaluated,
    windows: readonly MaintenanceWindowRow[],
  ): Promise<void> {
    const { evaluation, known, unwatchedSince } = evaluated;
    const { cluster, vote, views, at } = evaluation;
    if (windows.length === 0 && !views.nodes.some((view) => 'quorum' in view && view.details?.haMaintenance)) return;
    const evidence = evidenceIn(withoutPushes(views));
    for (const window of windows)
      if (!evidence.nodes.some(({ name }) => name === window.haNode)) await this.follow(tx, window, GONE, at);
    for (const { name, subject } of evidence.nodes) {
      const observed = { isRequested: isInHaMaintenance(evidence, name), rest: restOf(vote, subject), unwatchedSince };
      const window = windows.find(({ haNode }) => haNode === name);
      if (window?.lockId) {
        const lock = await this.locks.find(tx, EVERYTHING, window.lockId);
        const moment = { to: window.to, state: vote.state, now: at };
        await this.follow(tx, window, lock ? underLock(observed, lock, moment) : GONE, at);
      } else if (window) await this.follow(tx, window, observed, at);
      // The mode that a lock has begun excuses nothing before the grant.
      else if (observed.isRequested && (await this.locks.heldOn(tx, cluster.id))?.nodeName !== name) {
        const owner = { customerId: cluster.customerId, clusterId: cluster.id, haNode: name, lockId: null };
        const first = firstWindow(observed.rest, announcedSince(unwatchedSince ? undefined : known, subject, at), at);
        if (first) await this.open(tx, owner, first);
      }
    }
  }

  private async follow(tx: Transaction, window: MaintenanceWindowRow, observed: Observed, now: Instant): Promise<void> {
    if (window.haRequest === 'dismissed' && observed.isRequested !== false) return;
    const { to, next } = followWindow(window, observed, now);
    const haRequest = next || observed.isRequested === false ? null : window.haRequest;
    if (to === window.to && haRequest === window.haRequest) return;
    // A person has ended it meanwhile.
    if (!(await this.haWindows.change(tx, window, { to, haRequest }))) return;
    if (to <= now && to < window.to) await this.recordEnd(tx, window);
    if (next) await this.open(tx, window, next);
  }

  private async recordEnd(tx: Transaction, window: MaintenanceWindowRow): Promise<void> {
    const { id: windowId, customerId, clusterId, arbiterId, reason } = window;
    const data = { windowId, clusterId, arbiterId, reason };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'maintenance.ended', data });
  }

  private async open(
    tx: Transaction,
    { customerId, clusterId, haNode, lockId }: Owner,
    times: MaintenanceWindow,
  ): Promise<void> {
    const id = randomUUIDv7();
    const reason = lockId === null ? `${haNode} is in HA’s maintenance mode` : `${haNode} is being updated`;
    const about = { clusterId, arbiterId: null, reason };
    const terms = { ...times, stopsCluster: false, allowsRenewals: false };
    const node = { haNode, lockId, haRequest: 'followed' } as const;
    await this.windows.insert(tx, { id, customerId, ...about, ...terms, ...node, version: 1 });
    const data = { windowId: id, ...about, from: iso(times.from), to: iso(times.to) };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'maintenance.planned', data });
  }
}
