import { Inject, Injectable } from '@nestjs/common';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { refusedByFreeze } from '../changes/freeze/service-frozen.ts';
import { arbiterHostFindings } from '../changes/prepare-arbiter/rules/obstacles.ts';
import { probeArbiter } from '../changes/probe-hosts.ts';
import { noStandby } from '../changes/standby/sync-standby.ts';
import type { ArbiterFacts } from '../corosync/facts/arbiter-facts.ts';
import { builderOf } from '../corosync/qnetd/nss.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Arbiters, hostTaken } from '../inventory/arbiters/arbiters.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { HostKeys } from '../inventory/hosts/host-keys.ts';
import type { HostChange } from '../inventory/hosts/hosts.schema.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { fail, hasError, succeed, type Finding, type Result } from '../kernel/finding.ts';
import { conflict, notFound, refused } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { MINUTE_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { CampaignsStore } from '../renewal/campaigns/campaigns.store.ts';
import { instanceTarget } from '../renewal/campaigns/plan-move.ts';
import { REBUILD_PACE } from '../renewal/campaigns/rules/campaign.ts';
import { StartCampaign } from '../renewal/campaigns/start-campaign.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import type { Promotion, Rebuild, Replacement } from './failover.schema.ts';
import { OldHost, type Service, type Stop } from './old-host.ts';
import { nothingToRebuild, summaryOf } from './rules/take-over.ts';

/** The host that takes over, and what else changes in the records. */
interface Successor {
  readonly host: HostChange;
  readonly standby: Arbiter | null;
  readonly alsoSave?: (tx: Transaction) => Promise<void>;
}

/** Gives an arbiter another host. The checks and the records are done at once, and a campaign then starts its instances there. */
@Injectable()
export class ReplaceHost {
  constructor(
    private readonly database: Database,
    private readonly store: ArbitersStore,
    private readonly arbiters: Arbiters,
    private readonly clusters: ClustersStore,
    private readonly keys: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly hosts: ReadHosts,
    private readonly oldHost: OldHost,
    private readonly freezes: FreezeStore,
    private readonly campaigns: CampaignsStore,
    private readonly start: StartCampaign,
    private readonly tests: ArbiterTestsStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 404; 409 with findings, except in a dry run */
  rebuild(caller: Caller, id: string, { oldHostIsOff, dryRun, ...host }: Rebuild): Promise<Replacement> {
    return this.run(caller, id, { oldHostIsOff, dryRun }, () => Promise.resolve({ host, standby: null }));
  }

  /** If the arbiter's address already leads to the standby, it stays. Otherwise the two hosts swap roles. @throws as `rebuild` does */
  promote(caller: Caller, id: string, asked: Promotion): Promise<Replacement> {
    return this.run(caller, id, asked, async (arbiter) => {
      const standby = await this.store.standbyOf(this.database.read, id);
      if (!standby) throw refused([noStandby(arbiter.name)]);
      const [old, host] = [await this.hostOf(arbiter), await this.hostOf(standby)];
      const keyThere = await this.hostKeys.read({ address: arbiter.address, port: standby.sshPort });
      if (keyThere !== host.hostKeyFingerprint)
        return { host, standby, alsoSave: (await this.arbiters.draftChange(caller, standby, old)).save };
      return { host: { ...host, address: old.address }, standby, alsoSave: (tx) => this.dissolve(tx, caller, standby) };
    });
  }

  private async run(
    caller: Caller,
    id: string,
    asked: Promotion,
    find: (arbiter: Arbiter) => Promise<Successor>,
  ): Promise<Replacement> {
    const before = await findFromEarlierAttempt(caller, (scope, made) =>
      this.campaigns.find(this.database.read, scope, made),
    );
    if (before) return { allowed: true, findings: [], campaignId: before.id };
    const service = await this.serviceOf(caller, id);
    if (!asked.dryRun) await this.demandUnfrozen();
    const successor = await find(service.arbiter);
    const { arbiter: next, save } = await this.arbiters.draftChange(caller, service.arbiter, successor.host);
    const plan = await this.plan(service, next, successor, asked.oldHostIsOff);
    if (asked.dryRun) return { allowed: plan.ok, findings: plan.findings, campaignId: null };
    if (!plan.ok) throw refused(plan.findings);
    if (plan.value) await this.oldHost.stop(caller, service.arbiter, plan.value);
    const campaign = await this.database.write(async (tx) => {
      await save(tx);
      await successor.alsoSave?.(tx);
      await this.tests.forget(tx, service.instances);
      const moved = next.address === service.arbiter.address ? [] : service.clusters;
      const reason = `${successor.standby ? 'Promotion of the standby' : 'Rebuild'} of "${next.name}" at ${next.address}`;
      return this.start.insert(tx, caller, { kind: 'rebuild', reason, pace: REBUILD_PACE, options: {} }, [
        ['instances', service.instances.map((instance) => instanceTarget(instance))],
        ['clusters', moved.map(({ id: clusterId, customerId, arbiterId }) => ({ clusterId, customerId, arbiterId }))],
      ]);
    });
    return { allowed: true, findings: plan.findings, campaignId: campaign.id };
  }

  /** @returns how to stop the old host, if that is needed */
  private async plan(
    service: Service,
    next: Arbiter,
    { host, standby }: Successor,
    isOff: boolean,
  ): Promise<Result<Stop>> {
    const { arbiter, instances, clusters } = service;
    const [instance] = instances;
    if (!instance) return fail(nothingToRebuild(arbiter.name));
    const oldKey = (await this.hostOf(arbiter)).hostKeyFingerprint;
    const key = host.hostKeyFingerprint ?? oldKey;
    const place = { address: next.address, port: next.sshPort, fingerprint: key ?? null };
    const other = await this.arbiters.onSameHost(this.database.read, place, [arbiter.id, standby?.id ?? '']);
    if (other) throw hostTaken(other);
    const found = await this.inspect(next, key, instance);
    if (!found.ok) return found;
    // A host that was reinstalled with the same key, or another one with a copy of it, has none of our databases.
    const isSameHost = key === oldKey && builderOf(found.value.database) !== null;
    const stop = isSameHost
      ? succeed(null)
      : await this.oldHost.inspect(service, isOff, next.address === arbiter.address);
    if (!stop.ok) return stop;
    const counts = { instances: instances.length, clusters: clusters.length, stopsOldHost: stop.value !== null };
    const summary = summaryOf({
      ...counts,
      arbiter: arbiter.name,
      oldAddress: arbiter.address,
      newAddress: next.address,
    });
    return succeed(stop.value, [...found.findings, ...summary]);
  }

  private async inspect(
    host: Arbiter,
    confirmedKey: string | undefined,
    instance: QnetdInstance,
  ): Promise<Result<ArbiterFacts>> {
    const { found } = await this.hosts.many([{ ...host, confirmedKey }], AbortSignal.timeout(MINUTE_MS), (sessionOf) =>
      probeArbiter(host, instance, sessionOf, this.clock),
    );
    if ('unreachable' in found) return fail(found.unreachable);
    const findings: Finding[] = arbiterHostFindings(found.facts, host.address);
    return hasError(findings) ? fail(...findings) : succeed(found.facts, findings);
  }

  private async serviceOf({ scope }: Caller, id: string): Promise<Service> {
    const session = this.database.read;
    const arbiter = await this.store.find(session, scope, id);
    if (!arbiter) throw notFound('arbiter');
    const instances = (await this.store.instancesOf(session, scope, id)).filter(({ state }) => state === 'prepared');
    const clusters = await this.clusters.findAll(session, scope, await this.store.onboardedClusterIds(session, id));
    return { arbiter, instances, clusters: clusters.toSorted((one, other) => one.id.localeCompare(other.id)) };
  }

  private async demandUnfrozen(): Promise<void> {
    const freeze = await this.freezes.find(this.database.read);
    if (freeze.frozen) throw refusedByFreeze(freeze);
  }

  private async hostOf({ address, sshPort, credentialId, hostKeyId }: Arbiter): Promise<HostChange> {
    const key = await this.keys.findHostKey(this.database.read, EVERYTHING, hostKeyId);
    const hostKeyFingerprint = key?.status === 'confirmed' ? key.fingerprint : null;
    if (hostKeyFingerprint === null)
      throw conflict('host_key_unconfirmed', `The SSH host key of ${address} is not confirmed.`);
    return { address, sshPort, credentialId, hostKeyFingerprint };
  }

  /** The old host has no known address any more, so it cannot become the standby. */
  private async dissolve(tx: Transaction, { actor }: Caller, standby: Arbiter): Promise<void> {
    const { id: arbiterId, name, address, credentialId, hostKeyId } = standby;
    await this.store.delete(tx, arbiterId);
    await this.keys.deleteHostKey(tx, hostKeyId);
    await this.audit.record(tx, actor, null, {
      kind: 'arbiter.deleted',
      data: { arbiterId, name, address, credentialId },
    });
  }
}
