import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { HostSession } from '../inventory/hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../inventory/hosts/reach-hosts.ts';
import { Routes } from '../inventory/hosts/routes.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Caller } from '../kernel/caller.ts';
import { error } from '../kernel/finding.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { ConformanceStore, type ConformanceRow, type ConformanceSubject } from './conformance.store.ts';
import type { ShownConformance } from './conformance.schema.ts';
import { CheckArbiter } from './check-arbiter.ts';
import { CheckCluster, type SessionTo } from './check-cluster.ts';
import { isUnreached, type CheckedNow } from './rules/check.ts';
import { outcomeOf, type CheckOutcome } from './rules/due.ts';
import {
  confirmationAt,
  conformanceState,
  keepChecks,
  nextCheckAt,
  needsRecheck,
  type CheckChange,
} from './rules/judge.ts';
import { ServingQnetd } from './serving-qnetd.ts';

interface Checked {
  readonly customerId: string | null;
  readonly arbiterId: string;
  readonly checked: readonly CheckedNow[];
}

/** `unless-disturbed` drops the result if a job has run meanwhile, because it may show the hosts in the middle of that job. */
type Storing = 'always' | 'unless-disturbed';

/** A request's check continues if the client disconnects, because other requests may share it. */
const NEVER = new AbortController().signal;

/** The most changes in one audit event. */
const MAX_CHANGES = 200;

/** Checks clusters and arbiters against the rules, and stores the results. */
@Injectable()
export class ConformanceChecks {
  /** One check at a time for each subject. All who wait for it share the next. */
  private readonly running = new Map<string, Promise<ConformanceRow | null>>();

  constructor(
    private readonly database: Database,
    private readonly results: ConformanceStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly arbiterCheck: CheckArbiter,
    private readonly clusterCheck: CheckCluster,
    private readonly serving: ServingQnetd,
    private readonly reach: ReachHosts,
    private readonly routes: Routes,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** The last stored result. @throws `notFound`; customers cannot see arbiters */
  async latest(caller: Caller, subject: ConformanceSubject): Promise<ShownConformance> {
    const found = await this.find(caller, subject);
    const row = await this.results.find(this.database.read, caller.scope, subject.id);
    return this.shown(caller, subject, found, row);
  }

  /** Checks now. @throws `notFound`; `not_onboarded` or `arbiter_not_prepared` if there is nothing to check */
  async checkNow(caller: Caller, subject: ConformanceSubject): Promise<ShownConformance> {
    const found = await this.find(caller, subject);
    const row = await this.run(subject, NEVER, 'always');
    const code = subject.kind === 'cluster' ? 'not_onboarded' : 'arbiter_not_prepared';
    if (!row) throw conflict(error(code, found.name, { reason: 'nothing-to-check' }));
    return this.shown(caller, subject, found, row);
  }

  /**
   * A check that is already running may have read the hosts before their last change, so this waits for it and takes the next one.
   * @returns null if there is nothing to check: the cluster is not onboarded, or the arbiter serves no cluster
   */
  async run(subject: ConformanceSubject, signal: AbortSignal, storing: Storing): Promise<ConformanceRow | null> {
    const { id } = subject;
    await Promise.allSettled([this.running.get(id)]);
    return this.running.getOrInsertComputed(id, () =>
      this.check(subject, signal, storing).finally(() => this.running.delete(id)),
    );
  }

  private async find({ scope }: Caller, { kind, id }: ConformanceSubject): Promise<Arbiter | Cluster> {
    const session = this.database.read;
    const found = await (kind === 'arbiter' ? this.arbiters : this.clusters).find(session, scope, id);
    if (!found) throw notFound(kind);
    return found;
  }

  /** Adds the last result for the qnetd that serves an onboarded cluster, which the cluster's own check does not cover. */
  private async shown(
    { scope }: Caller,
    subject: ConformanceSubject,
    found: Arbiter | Cluster,
    row: ConformanceRow | null,
  ): Promise<ShownConformance> {
    const isServed = 'instanceId' in found && found.state === 'onboarded';
    const qnetd = isServed ? await this.serving.of(this.database.read, scope, found) : null;
    return { subject: { ...subject, name: found.name }, row, qnetd };
  }

  private async check(
    subject: ConformanceSubject,
    signal: AbortSignal,
    storing: Storing,
  ): Promise<ConformanceRow | null> {
    const begunAt = this.clock.now();
    const outcome = await (subject.kind === 'arbiter'
      ? this.checkArbiter(subject.id, signal)
      : this.checkCluster(subject.id, signal));
    // An aborted check says nothing about the hosts.
    if (!outcome || outcome.checked.length === 0 || signal.aborted) return null;
    return this.store(subject, outcome, storing === 'always' ? null : begunAt);
  }

  private async checkArbiter(id: string, signal: AbortSignal): Promise<Checked | null> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, id);
    if (!arbiter) return null;
    const checked = await this.connected([arbiter], signal, (to) => this.arbiterCheck.run(arbiter, to(arbiter)));
    return { customerId: null, arbiterId: id, checked };
  }

  private async checkCluster(id: string, signal: AbortSignal): Promise<Checked | null> {
    const session = this.database.read;
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (cluster?.state !== 'onboarded') return null;
    const arbiter = await this.arbiters.find(session, EVERYTHING, cluster.arbiterId);
    const instance = await this.arbiters.findInstance(session, cluster.instanceId);
    if (!arbiter || !instance) return null;
    const served = { cluster, arbiter, instance };
    const offered = new Map<string, readonly string[] | null>();
    const askingForMethods = async (node: HostRef): Promise<HostRef> => {
      if ((await this.routes.onlyHostKey(node.via)) === null) return node;
      offered.set(node.id, null);
      return { ...node, onMethods: (methods) => void offered.set(node.id, methods) };
    };
    const hosts = [arbiter, ...(await Promise.all(cluster.nodes.map(askingForMethods)))];
    const checked = await this.connected(hosts, signal, (to) => this.clusterCheck.run(served, to, offered));
    return { customerId: cluster.customerId, arbiterId: arbiter.id, checked };
  }

  private async connected<T>(
    hosts: readonly HostRef[],
    signal: AbortSignal,
    probe: (to: SessionTo) => Promise<T>,
  ): Promise<T> {
    const connections = this.reach.connections(hosts);
    try {
      return await probe(({ id, address }) => new HostSession(id, address, connections, null, signal));
    } finally {
      await connections.closeAll();
    }
  }

  /** @param unlessJobSince a job since this time keeps the result from being stored */
  private store(
    { kind, id }: ConformanceSubject,
    { customerId, arbiterId, checked }: Checked,
    unlessJobSince: Instant | null,
  ): Promise<ConformanceRow> {
    return this.database.write(async (tx) => {
      const now = this.clock.now();
      const before = await this.results.find(tx, EVERYTHING, id);
      const { kept, changes } = keepChecks(now, checked, before?.checks ?? []);
      const count = (outcome: CheckOutcome): number => kept.filter((check) => outcomeOf(check) === outcome).length;
      const isSoon = kept.some((check) => isUnreached(check) || needsRecheck(check));
      const row: ConformanceRow = {
        subjectId: id,
        kind,
        customerId,
        arbiterId,
        state: conformanceState(kept),
        failed: count('failed'),
        unseen: count('unknown'),
        due: count('due'),
        checks: kept,
        checkedAt: now,
        nextAt: confirmationAt(kept, now) ?? nextCheckAt(id, isSoon, now),
        evaluateAt: now,
      };
      if (unlessJobSince !== null && (await this.results.hadJobSince(tx, id, unlessJobSince, now))) return row;
      await (isStillConformant(before, row) ? this.results.confirm(tx, row) : this.results.keep(tx, row));
      const recorded = changes.filter(isNoteworthy).slice(0, MAX_CHANGES);
      if (recorded.length > 0 || before?.state !== row.state) {
        const clusterId = kind === 'cluster' ? id : null;
        const data = { clusterId, arbiterId, from: before?.state ?? null, to: row.state, changes: recorded };
        await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'conformance.changed', data });
      }
      return row;
    });
  }
}

const isStillConformant = (before: ConformanceRow | null, row: ConformanceRow): boolean =>
  row.state === 'conformant' &&
  before?.state === row.state &&
  before.due === row.due &&
  before.customerId === row.customerId &&
  before.arbiterId === row.arbiterId;

/** After the first check every result is new, but only the problems are worth recording. */
const isNoteworthy = ({ from, to }: CheckChange): boolean => from !== null || to !== 'met';
