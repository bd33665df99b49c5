import { Injectable } from '@nestjs/common';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { noStandby } from '../changes/kinds/sync-standby/sync-standby.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Arbiters } from '../inventory/arbiters/arbiters.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { HostKeys } from '../inventory/hosts/host-keys.ts';
import type { ArbiterHostChange } from '../inventory/arbiters/arbiters.schema.ts';
import { findFromEarlierAttempt, theServiceAsCaller, type Caller } from '../kernel/caller.ts';
import { conflict, notFound, refused } from '../kernel/refusal.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { CampaignsStore } from '../campaigns/campaigns.store.ts';
import { clusterTarget, type Phases } from '../campaigns/members.ts';
import { instanceTarget } from '../campaigns/plan-move.ts';
import { REBUILD_PACE } from '../campaigns/rules/campaign.ts';
import { StartCampaign } from '../campaigns/start-campaign.ts';
import type { Promotion, Rebuild, Replacement } from './failover.schema.ts';
import { PlanReplacement, type Service } from './plan-replacement.ts';
import { hasSeparateVoteAddress, voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import { leadsToStandby } from './rules/succession.ts';
import { CheckVoteAddress } from '../inventory/arbiters/check-vote-address.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { ServerCertificates } from '../changes/steps/former-hosts/server-certificates.ts';
import { RecordReplacement } from '../inventory/arbiters/record-replacement.ts';
import type { HostReplacement } from '../inventory/arbiters/rules/former-host.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';

/** Records what the old host of an arbiter leaves behind, and forgets what was only true of that host. */
@Injectable()
export class RecordSuccession {
  constructor(
    private readonly replacement: RecordReplacement,
    private readonly servers: ServerCertificates,
    private readonly tests: ArbiterTestsStore,
    private readonly audit: AuditStore,
  ) {}

  /** @param replacement null if the machine stays the same */
  async run(
    tx: Transaction,
    { actor }: Caller,
    { arbiter: { id: arbiterId, name, address, credentialId }, instances }: Service,
    replacement: HostReplacement | null,
    oldHostIsOff = false,
  ): Promise<void> {
    // The old host may have died after an earlier request, which wanted to stop it.
    if (oldHostIsOff) await this.replacement.confirmOff(tx, arbiterId);
    if (replacement) {
      await this.replacement.run(tx, arbiterId, replacement);
      for (const instance of instances) await this.servers.discardUnconfirmed(tx, instance);
      const data = { arbiterId, name, address, credentialId };
      if (replacement.old.stopAt) await this.audit.record(tx, actor, null, { kind: 'arbiter.stop-ordered', data });
    }
    await this.tests.forget(tx, instances);
  }
}

/** The host that takes over, and what else changes in the records. */
interface Successor {
  readonly host: ArbiterHostChange;
  readonly standby: Arbiter | null;
  readonly alsoSave?: (tx: Transaction) => Promise<void>;
}

/**
 * Gives an arbiter another host. The request changes no host: it stores the new records and a campaign in one transaction, and the jobs of
 * that campaign do the work. So the service may die at any moment.
 */
@Injectable()
export class ReplaceHost {
  constructor(
    private readonly database: Database,
    private readonly store: ArbitersStore,
    private readonly arbiters: Arbiters,
    private readonly clusters: ClustersStore,
    private readonly reach: ReachHosts,
    private readonly hostKeys: HostKeys,
    private readonly voteAddresses: CheckVoteAddress,
    private readonly plan: PlanReplacement,
    private readonly succession: RecordSuccession,
    private readonly freezes: FreezeStore,
    private readonly campaigns: CampaignsStore,
    private readonly start: StartCampaign,
  ) {}

  /** @throws a refusal: 404; 409 with findings, except in a dry run */
  rebuild(caller: Caller, id: string, request: Rebuild): Promise<Replacement> {
    const { oldHostIsOff, oldHostAddress, dryRun, ...host } = request;
    const asked = { oldHostIsOff, oldHostAddress, dryRun, ignoreFailedTests: false };
    return this.run(caller, id, asked, () => Promise.resolve({ host, standby: null }));
  }

  /** If the arbiter's vote address already leads to the standby, it stays. Otherwise the two hosts swap roles. @throws as `rebuild` does */
  promote(caller: Caller, id: string, asked: Promotion): Promise<Replacement> {
    return this.run(caller, id, asked, async (arbiter) => {
      const standby = await this.store.standbyOf(this.database.read, id);
      if (!standby) throw refused([noStandby(arbiter.name)]);
      const isSaid = hasSeparateVoteAddress(arbiter) ? asked.takesVoteAddress : undefined;
      // A person's yes counts in any case: it only adds the condition that the old host stops.
      const takesAddress = isSaid === true || ((await this.hasVoteAddress(arbiter, standby)) ?? isSaid);
      if (takesAddress === undefined) throw conflict('vote_address_unclear', { address: voteAddressOf(arbiter) });
      return this.asSuccessor(caller, arbiter, standby, takesAddress);
    });
  }

  /** Whether the standby has the arbiter's vote address now; null if it is unknown. */
  async hasVoteAddress(arbiter: Arbiter, standby: Arbiter): Promise<boolean | null> {
    const isSeparate = hasSeparateVoteAddress(arbiter);
    // A route belongs to the SSH address. Nodes dial a separate one directly.
    const place = { address: voteAddressOf(arbiter), port: standby.sshPort, via: isSeparate ? null : standby.via };
    return leadsToStandby({
      there: await this.hostKeys.read({ customerId: null, ...place }, 'provider'),
      arbiter: (await this.hostOf(arbiter)).hostKeyFingerprint,
      standby: (await this.hostOf(standby)).hostKeyFingerprint,
      isSeparate,
    });
  }

  /** Stores a promotion that the hosts have been through, but a restored database has not. @returns the arbiter with its new host */
  async recordPromotion(arbiter: Arbiter, standby: Arbiter, takesAddress: boolean): Promise<Arbiter> {
    const caller = theServiceAsCaller('');
    const service = await this.serviceOf(caller, arbiter.id);
    const old = { address: voteAddressOf(arbiter), hostKey: (await this.hostOf(arbiter)).hostKeyFingerprint };
    const { host, alsoSave } = await this.asSuccessor(caller, arbiter, standby, takesAddress);
    const { arbiter: next, save } = await this.arbiters.draftChange(caller, arbiter, host);
    const isReturn = service.instances.some(({ formerHosts }) =>
      formerHosts.some(({ kind, address }) => kind === 'left' && address === voteAddressOf(next)),
    );
    await this.database.write(async (tx) => {
      await save(tx);
      await alsoSave?.(tx);
      await this.succession.run(tx, caller, service, { old, newAddress: voteAddressOf(next), isReturn });
    });
    return next;
  }

  private async asSuccessor(
    caller: Caller,
    arbiter: Arbiter,
    standby: Arbiter,
    takesAddress: boolean,
  ): Promise<Successor> {
    const old = await this.hostOf(arbiter);
    const host = await this.hostOf(standby);
    if (!takesAddress) return { host, standby, alsoSave: (await this.arbiters.draftChange(caller, standby, old)).save };
    const address = hasSeparateVoteAddress(arbiter) ? host.address : old.address;
    return {
      host: { ...host, address, voteAddress: old.voteAddress },
      standby,
      // The old host has no known address any more, so it cannot become the standby.
      alsoSave: (tx) => this.arbiters.remove(tx, caller.actor, standby),
    };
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
    if (!asked.dryRun) await this.freezes.requireNone(this.database.read);
    const successor = await find(service.arbiter);
    const { arbiter: next, save } = await this.arbiters.draftChange(caller, service.arbiter, successor.host);
    const { hostKeyFingerprint: oldKey } = await this.hostOf(service.arbiter);
    const { host, standby } = successor;
    const plan = await this.plan.run(
      service,
      oldKey,
      { entry: next, hostKey: host.hostKeyFingerprint, standby },
      asked,
    );
    if (asked.dryRun) return { allowed: plan.ok, findings: plan.findings, campaignId: null };
    if (!plan.ok) throw refused(plan.findings);
    const campaign = await this.database.write(async (tx) => {
      await save(tx);
      await successor.alsoSave?.(tx);
      await this.voteAddresses.requireUnshared(tx, next);
      await this.succession.run(tx, caller, service, plan.value, asked.oldHostIsOff);
      const reason = `${standby ? 'Promotion of the standby' : 'Rebuild'} of "${next.name}" at ${next.address}`;
      const work = { kind: 'rebuild', reason, pace: REBUILD_PACE, options: {} } as const;
      return this.start.insert(tx, caller, work, phasesOf(service, next, asked));
    });
    return { allowed: true, findings: plan.findings, campaignId: campaign.id };
  }

  private async serviceOf({ scope }: Caller, id: string): Promise<Service> {
    const session = this.database.read;
    const arbiter = await this.store.find(session, scope, id);
    if (!arbiter) throw notFound('arbiter');
    const instances = await this.store.preparedOf(session, id);
    const clusters = await this.clusters.findAll(session, scope, await this.store.onboardedClusterIds(session, id));
    return { arbiter, instances, clusters: clusters.toSorted((one, other) => one.id.localeCompare(other.id)) };
  }

  private async hostOf(arbiter: Arbiter): Promise<Required<ArbiterHostChange>> {
    const { address, voteAddress, sshPort, via, credentialId } = arbiter;
    const hostKeyFingerprint = await this.reach.confirmedKeyOf(arbiter);
    if (hostKeyFingerprint === null) throw conflict('host_key_unconfirmed', { address });
    return { address, voteAddress, sshPort, via, credentialId, hostKeyFingerprint };
  }
}

const phasesOf = ({ arbiter, instances, clusters }: Service, next: Arbiter, { oldHostIsOff }: Promotion): Phases => {
  const moved = voteAddressOf(next) === voteAddressOf(arbiter) ? [] : clusters;
  const options = oldHostIsOff ? { oldHostIsOff } : null;
  return [
    ['instances', instances.map((instance) => instanceTarget(instance))],
    ['clusters', moved.map((cluster) => ({ ...clusterTarget(cluster), options }))],
  ];
};
