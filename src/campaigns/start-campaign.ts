import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditEvent } from '../audit/rules/event.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { requireProviderForTags } from '../inventory/clusters/rules/tags.ts';
import { customerOf, EVERYTHING } from '../kernel/scope.ts';
import { Clock, MINUTE_MS, type Instant } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Authorities } from '../certificates/authorities.ts';
import type { CertificateAuthority } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { intoWaves } from './rules/waves.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import { DriveCampaigns } from './drive-campaigns.ts';
import type { NewClusterCampaign, NewRollover } from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { membersOf, type Phases, type Turn } from './members.ts';
import { PlanMove } from './plan-move.ts';
import { RolloversStore } from './rollovers.store.ts';

export const newCampaignOf = (
  { newResourceId, scope, actor }: Caller,
  { kind, reason, pace, options }: Pick<Campaign, 'kind' | 'reason' | 'pace' | 'options'>,
  now: Instant,
): Campaign => {
  const id = newResourceId ?? randomUUIDv7();
  return {
    id,
    customerId: customerOf(scope),
    askedBy: { ...actor, campaignId: id },
    kind,
    reason,
    pace,
    options,
    state: 'running',
    stoppedBecause: null,
    lossesSince: now,
    version: 1,
    createdAt: now,
    endedAt: null,
  };
};

export const startedEvent = ({ id, kind, reason }: Campaign, clusters: number): AuditEvent => ({
  kind: 'campaign.started',
  data: { campaignId: id, campaignKind: kind, reason, clusters },
});

@Injectable()
export class StartCampaign {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly moves: PlanMove,
    private readonly audit: AuditStore,
    private readonly driver: DriveCampaigns,
    private readonly clock: Clock,
  ) {}

  /**
   * Which clusters would be changed, in which wave.
   * @throws a problem: 404 for a cluster that does not exist or is not onboarded, 409 `nothing_selected`
   */
  async waves(caller: Caller, asked: NewClusterCampaign): Promise<readonly Turn[]> {
    return intoWaves(await this.targets(this.database.read, caller, asked), asked.pace);
  }

  /** Stores the campaign; `DriveCampaigns` begins it. @throws as `waves` does */
  run(caller: Caller, asked: NewClusterCampaign): Promise<Campaign> {
    return this.database.write(async (tx) => {
      const clusters = await this.targets(tx, caller, asked);
      const targets = clusters.map(({ id: clusterId, customerId, arbiterId }) => ({
        clusterId,
        customerId,
        arbiterId,
      }));
      const phases =
        asked.kind === 'move' ? await this.moves.phases(tx, asked, clusters) : ([[asked.kind, targets]] as const);
      return this.insert(tx, caller, asked, phases);
    });
  }

  /** The campaign begins when the transaction is committed. */
  async insert(
    tx: Transaction,
    caller: Caller,
    asked: Pick<Campaign, 'kind' | 'reason' | 'pace' | 'options'>,
    phases: Phases,
  ): Promise<Campaign> {
    const campaign = newCampaignOf(caller, asked, this.clock.now());
    const members: CampaignMember[] = [];
    for (const [phase, targets] of phases) members.push(...membersOf(campaign, phase, targets, members));
    await this.campaigns.insert(tx, campaign, members);
    const clusters = members.filter(({ clusterId }) => clusterId !== null).length;
    await this.audit.record(tx, caller.actor, campaign.customerId, startedEvent(campaign, clusters));
    tx.afterCommit(() => this.driver.wake());
    return campaign;
  }

  private async targets(session: Session, { scope }: Caller, asked: NewClusterCampaign): Promise<readonly Cluster[]> {
    if (asked.kind === 'move') await this.moves.requirePossible(session, scope, asked);
    const { selector } = asked;
    requireProviderForTags(scope, selector.tag);
    const found = await this.campaigns.selected(session, scope, selector);
    const { clusterIds } = selector;
    if (clusterIds === undefined) return requireSome(found);
    const byId = new Map(found.map((cluster) => [cluster.id, cluster]));
    // In the order of the request, because the first ones are the canaries.
    return [...new Set(clusterIds)].map((id) => {
      const cluster = byId.get(id);
      if (!cluster) throw notFound(`onboarded cluster ${id}${selector.tag ? ' with that tag' : ''}`);
      return cluster;
    });
  }
}

const requireSome = (clusters: readonly Cluster[]): readonly Cluster[] => {
  if (clusters.length === 0) throw conflict('nothing_selected');
  return clusters;
};

const FIRST = 'trust';

/** Starts the rollover of an arbiter's CA. After an aborted one, it uses the generation that already exists. */
@Injectable()
export class StartRollover {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly arbiters: ArbitersStore,
    private readonly certificates: CertificatesStore,
    private readonly authorities: Authorities,
    private readonly audit: AuditStore,
    private readonly driver: DriveCampaigns,
    private readonly clock: Clock,
  ) {}

  /** Which clusters are changed in which wave; the same in each phase that changes clusters. @throws as `run` does */
  async waves(caller: Caller, asked: NewRollover): Promise<readonly Turn[]> {
    const session = this.database.read;
    const { instance } = await this.require(session, caller, asked);
    const clusters = await this.campaigns.selected(session, EVERYTHING, { arbiterId: asked.arbiterId });
    const served = clusters.filter(({ instanceId }) => instanceId === instance.id);
    return intoWaves(served, asked.pace);
  }

  /**
   * Creates the next generation of the CA and stores the campaign; `DriveCampaigns` begins it.
   * @throws a problem: 404, 409 `arbiter_not_prepared`, 409 `rollover_under_way`, or what `Authorities.next` throws
   */
  async run(caller: Caller, asked: NewRollover): Promise<Campaign> {
    const { instance, from } = await this.require(this.database.read, caller, asked);
    const to = await this.authorities.next(from, caller.actor);
    const now = this.clock.now();
    const campaign = newCampaignOf(caller, asked, now);
    const rollover: Rollover = {
      id: campaign.id,
      instanceId: instance.id,
      arbiterId: asked.arbiterId,
      fromCaId: from.id,
      toCaId: to.id,
      phase: FIRST,
      phaseSince: now,
      overSince: null,
      restMs: asked.restMinutes * MINUTE_MS,
      clients: asked.clients,
      waitsFor: [],
    };
    await this.database.write(async (tx) => {
      // On PostgreSQL, where writers run in parallel, a second start waits here and then finds the first.
      await this.arbiters.findForUse(tx, instance.id);
      await this.require(tx, caller, asked);
      const members = membersOf(campaign, FIRST, await this.rollovers.targets(tx, rollover, FIRST), []);
      await this.campaigns.insert(tx, campaign, members);
      await this.rollovers.insert(tx, rollover);
      await this.audit.record(tx, caller.actor, null, startedEvent(campaign, members.length - 1));
    });
    this.driver.wake();
    return campaign;
  }

  private async require(
    session: Session,
    { scope }: Caller,
    { arbiterId, customerId }: NewRollover,
  ): Promise<{ instance: QnetdInstance; from: CertificateAuthority }> {
    const arbiter = await this.arbiters.find(session, scope, arbiterId);
    if (!arbiter) throw notFound('arbiter');
    const instance = await this.arbiters.instanceFor(session, arbiterId, customerId ?? null);
    if (!instance) throw notFound('qnetd');
    const from = await this.certificates.issuerOf(session, instance.id);
    if (instance.state !== 'prepared' || !from) throw conflict('arbiter_not_prepared', { name: arbiter.name });
    const underWay = await this.rollovers.underWay(session, instance.id);
    if (underWay) throw conflict('rollover_under_way', { name: arbiter.name });
    return { instance, from };
  }
}
