import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { LeaseKeeper } from '../changes/engine/hosts/lease-keeper.ts';
import { Leases } from '../changes/engine/hosts/leases.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { Clock } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { WatchVotes } from '../votes/watch/watch-votes.ts';
import { AdoptArbiters, type AdoptedArbiter, type Comparison } from './adopt-arbiters.ts';
import { AdoptCluster } from './adopt-cluster.ts';
import { AdoptRestriction } from './adopt-restriction.ts';
import { RestoresStore, type Restore } from './restores.store.ts';
import { RestoredAccess } from './restored-access.ts';
import { aboutCluster, adoptedDetail, listed, notCompared } from './rules/differences.ts';
import { SurveyHosts, type SeenArbiter, type SeenCluster } from './survey-hosts.ts';

/** Reads all hosts after a restore, and makes the records say what is true there. No host is changed. */
@Injectable()
export class CompareHosts implements OnApplicationBootstrap {
  private readonly repeat: Repeat;
  private isWorking = false;

  constructor(
    private readonly database: Database,
    private readonly restores: RestoresStore,
    private readonly survey: SurveyHosts,
    private readonly adoptArbiters: AdoptArbiters,
    private readonly adoptCluster: AdoptCluster,
    private readonly restriction: AdoptRestriction,
    private readonly access: RestoredAccess,
    private readonly leases: Leases,
    private readonly votes: WatchVotes,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('compare-restored-hosts', (stop) => this.compareIfDue(stop));
  }

  onApplicationBootstrap(): void {
    this.isWorking = this.repeat.runsHere;
    this.wake();
  }

  wake(): void {
    if (this.isWorking) void this.repeat.again();
  }

  private async compareIfDue(stop: AbortSignal): Promise<void> {
    const restore = await this.restores.latest(this.database.read);
    if (restore?.comparedAt !== null) return;
    const askedAt = performance.now();
    const lease = await this.leases.acquire(`restore-${restore.id}`, restore.id);
    if (!lease) return;
    await using keeper = new LeaseKeeper(this.leases, lease, askedAt);
    const signal = AbortSignal.any([stop, keeper.signal]);
    const findings = await this.compare(signal);
    if (!signal.aborted) await this.finish(restore, findings);
    await this.votes.scheduleEverywhere();
  }

  private async compare(stop: AbortSignal): Promise<Finding[]> {
    const findings: Finding[] = [];
    const report: Comparison['report'] = (...found) => void findings.push(...found);
    const adopt: Comparison['adopt'] = async (subject, work) => {
      stop.throwIfAborted();
      report(...(await this.database.write(work).catch((thrown: unknown) => this.failed(subject, thrown))));
    };
    const { hosts, clusters } = await this.survey.all(stop, (thrown) => this.repeat.logFailure(thrown));
    const comparison = { clusters, stop, report, adopt };
    for (const { unread } of clusters) report(...unread);
    const arbiters = new Map<string, AdoptedArbiter>();
    for (const recorded of hosts.filter(({ host }) => host.standbyFor === null)) {
      const standby = hosts.find(({ host }) => host.standbyFor === recorded.host.id);
      arbiters.set(recorded.host.id, await this.adoptArbiters.run(recorded, standby, comparison));
    }
    const places = await this.adoptCluster.preparedByPlace(this.database.read);
    // The others are compared once a person has confirmed the new host of their arbiter.
    for (const seen of clusters.filter(({ cluster }) => arbiters.get(cluster.arbiterId) !== 'unconfirmed'))
      await adopt(seen.fullName, async (tx) =>
        (await this.adoptCluster.run(tx, seen, places)).map((found) => aboutCluster(seen.fullName, found)),
      );
    for (const seen of clusters) await this.restriction.run(seen, comparison);
    for (const arbiter of arbiters.values())
      if (typeof arbiter === 'object') await this.adoptArbiters.compareRecorded(arbiter.host, arbiter.seen, comparison);
    const read = hosts.flatMap((one) => (one.read.ok ? [one.read.value] : []));
    const serving = [...arbiters.values()].flatMap((one) => (typeof one === 'object' ? [one.seen] : []));
    await adopt('service', (tx) => this.raiseFences(tx, [...new Set([...read, ...serving])], clusters));
    return findings;
  }

  /** A node is believed only about its own cluster. */
  private async raiseFences(
    tx: Transaction,
    arbiters: readonly SeenArbiter[],
    clusters: readonly SeenCluster[],
  ): Promise<Finding[]> {
    const ofNodes = clusters.flatMap(({ cluster, nodes }) =>
      nodes.flatMap(({ fences }) => [...fences].filter(([subject]) => subject === `cluster-${cluster.id}`)),
    );
    const raised = await this.leases.raise(tx, [...arbiters.flatMap(({ fences }) => [...fences]), ...ofNodes]);
    return raised > 0
      ? [adoptedDetail('routine', 'service', `Later jobs have left ${raised} higher fencing numbers on the hosts.`)]
      : [];
  }

  private failed(subject: string, thrown: unknown): Finding[] {
    this.repeat.logFailure(thrown);
    return [notCompared(subject, undefined)];
  }

  private finish(restore: Restore, findings: readonly Finding[]): Promise<void> {
    const changed = findings.filter(({ severity }) => severity !== 'error');
    const unresolved = findings.filter(({ severity }) => severity === 'error');
    return this.database.write(async (tx) => {
      const suspended = await this.access.suspendWaiting(tx);
      const lists = {
        adopted: listed([...(await this.access.removedEarlier(tx)), ...suspended, ...restore.adopted, ...changed]),
        unresolved: listed([...(await this.access.remaining(tx, restore)), ...unresolved]),
      };
      await this.restores.put(tx, { ...restore, ...lists, comparedAt: this.clock.now() });
      const data = { restoreId: restore.id, adopted: changed.length, unresolved: unresolved.length };
      await this.audit.record(tx, THE_SERVICE, null, { kind: 'restore.compared', data });
    });
  }
}
