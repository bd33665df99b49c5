import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { StoredCheck } from './rules/judge.ts';
import { checksOfQnetd, forCustomer } from './rules/qnetd-evidence.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import { ConformanceStore } from './conformance.store.ts';

/** The qnetd that serves a cluster, with the results of the last check of its arbiter. */
export interface CheckedQnetd {
  /** `host:port`, as its checks have it. */
  readonly name: string;
  /** The same process also serves other customers. */
  readonly isShared: boolean;
  /** null before the first check. */
  readonly checkedAt: Instant | null;
  readonly checks: readonly StoredCheck[];
}

/** Customers cannot see arbiters, so the checks of a qnetd that concern a cluster are shown with that cluster. */
@Injectable()
export class ServingQnetd {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly results: ConformanceStore,
  ) {}

  /** Every qnetd that serves an onboarded cluster in this scope. */
  async all(session: Session, scope: Scope): Promise<CheckedQnetd[]> {
    const ids = await this.clusters.onboardedIds(session, scope);
    const served = await this.clusters.findAll(session, scope, ids);
    const oneOfEach = new Map(served.map((cluster) => [cluster.instanceId, cluster]));
    const all = await Promise.all([...oneOfEach.values()].map((cluster) => this.of(session, scope, cluster)));
    return all.filter((qnetd) => qnetd !== null);
  }

  /** @param scope the caller's, which must include the cluster */
  async of(
    session: Session,
    scope: Scope,
    { arbiterId, instanceId }: Pick<Cluster, 'arbiterId' | 'instanceId'>,
  ): Promise<CheckedQnetd | null> {
    const arbiter = await this.arbiters.find(session, EVERYTHING, arbiterId);
    const instance = await this.arbiters.findInstance(session, instanceId);
    if (!arbiter || !instance) return null;
    const qnetd = { name: `${arbiter.name}:${instance.port}`, isShared: instance.customerId === null };
    const row = await this.results.find(session, EVERYTHING, arbiterId);
    const checks = checksOfQnetd(row?.checks ?? [], qnetd);
    return {
      ...qnetd,
      checkedAt: checks.length === 0 ? null : (row?.checkedAt ?? null),
      checks: scope.kind === 'all' ? checks : checks.map(forCustomer),
    };
  }
}
