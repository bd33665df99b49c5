import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import type { Finding } from '../kernel/finding.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { AdoptFirewall } from './adopt-firewall.ts';
import { AdoptInstances } from './adopt-instances.ts';
import { AdoptHostChange } from './adopt-host-change.ts';
import { AdoptRevocations } from './adopt-revocations.ts';
import { notCompared } from './rules/differences.ts';
import type { SeenArbiter, SeenCluster, SeenInstance, SurveyedHost } from './survey-hosts.ts';

/** One comparison of all hosts with the records. */
export interface Comparison {
  readonly clusters: readonly SeenCluster[];
  readonly stop: AbortSignal;
  readonly report: (...findings: readonly Finding[]) => void;
  /** Changes the records in a transaction of its own. One thing that cannot be adopted does not keep the others from it. */
  readonly adopt: (subject: string, work: (tx: Transaction) => Promise<Finding[]>) => Promise<void>;
}

/** The outcome for an arbiter: the host that serves it, or why that is not known. */
export type AdoptedArbiter = { readonly host: Arbiter; readonly seen: SeenArbiter } | 'unread' | 'unconfirmed';

/** Makes the records say which host serves an arbiter now, and what runs there. */
@Injectable()
export class AdoptArbiters {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly hosts: ReadHosts,
    private readonly instances: AdoptInstances,
    private readonly hostChange: AdoptHostChange,
    private readonly firewalls: AdoptFirewall,
    private readonly revocations: AdoptRevocations,
  ) {}

  async run(
    recorded: SurveyedHost,
    standby: SurveyedHost | undefined,
    comparison: Comparison,
  ): Promise<AdoptedArbiter> {
    const { clusters, stop, report, adopt } = comparison;
    const { host: before, read: readBefore } = recorded;
    // The promotion is judged by the records as they were restored, but stored last: until then the old host may have been given another
    // certificate, which nodes have to refuse.
    const promotion = standby && (await this.hostChange.findPromotion(recorded, standby, clusters, stop));
    if (readBefore.ok) {
      await adopt(before.name, (tx) => this.hostChange.recordTakeOver(tx, before, readBefore.value));
      await this.adoptInstances(before, readBefore.value, comparison);
    }
    const promoted = promotion && (await this.hostChange.storePromotion(before, promotion));
    if (promoted) report(promoted.finding);
    const { host, read } = promoted ? promoted.arbiter : recorded;
    if (promoted && read.ok) await this.adoptInstances(host, read.value, comparison);
    const other = promoted ? recorded : standby;
    const lost = await this.hostChange.adviseIfLost({ host, read }, other, clusters);
    if (lost) {
      report(lost);
      // Its clusters are compared now, because the rebuild or the promotion starts from their records.
      return 'unread';
    }
    const advice = await this.hostChange.advise({ host, read }, other?.host, clusters);
    if (advice) {
      report(advice);
      return 'unconfirmed';
    }
    // The old host of a promotion is usually dead, and the promotion has said what it is now.
    for (const one of promoted ? [] : [recorded, standby])
      if (one && !one.read.ok) report(notCompared(one.host.name, one.read.findings[0]));
    return read.ok ? { host, seen: read.value } : 'unread';
  }

  /** Compares the instances on record with what runs there. Comes after the clusters. */
  async compareRecorded(arbiter: Arbiter, seen: SeenArbiter, { stop, report, adopt }: Comparison): Promise<void> {
    const instances = await this.arbiters.preparedOf(this.database.read, arbiter.id);
    const running: { instance: QnetdInstance; there: SeenInstance }[] = [];
    for (const instance of instances) {
      const there = seen.instances.find(({ port }) => port === instance.port);
      await adopt(arbiter.name, (tx) => this.instances.recorded(tx, arbiter, instance, there));
      if (!there) continue;
      await adopt(arbiter.name, (tx) => this.firewalls.admitted(tx, arbiter, instance.id, there));
      running.push({ instance, there });
    }
    // Each instance has CAs of its own, so no two write to the same rows. One that fails does not keep the others from it.
    const read = await this.hosts.each(arbiter, stop, running, ({ instance, there }, host) =>
      this.revocations
        .run(host, arbiter, instance, there)
        .catch((thrown: unknown) => [notCompared(arbiter.name, hostFailure(thrown))]),
    );
    report(...(read.ok ? read.value.flat() : [notCompared(arbiter.name, read.findings[0])]));
  }

  private async adoptInstances(
    host: Arbiter,
    { instances }: SeenArbiter,
    { clusters, adopt }: Comparison,
  ): Promise<void> {
    for (const seen of instances) {
      await adopt(host.name, (tx) => this.instances.found(tx, host, seen, clusters));
      await adopt(host.name, (tx) => this.firewalls.redirect(tx, host, seen));
    }
  }
}
