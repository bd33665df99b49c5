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
import { intoWaves } from './rules/pace.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import { DriveCampaigns } from './drive-campaigns.ts';
import type { NewCampaign, NewRollover } from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { clusterTarget, membersOf, type Phases, type Turn } from './members.ts';
import { PlanMove } from './plan-move.ts';
import { RolloversStore } from './rollovers.store.ts';

const newCampaignOf = (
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

const startedEvent = ({ id, kind, reason }: Campaign, clusters: number): AuditEvent => ({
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
    private readonly rollovers: RolloversStore,
    private readonly arbiters: ArbitersStore,
    private readonly certificates: CertificatesStore,
    private readonly authorities: Authorities,
    private readonly clock: Clock,
  ) {}

  /**
   * Which clusters would be changed, in which wave.
   * @throws a problem: 404 for a cluster that does not exist or is not onboarded, 409 `nothing_selected`
   */
  async waves(caller: Caller, asked: NewCampaign): Promise<readonly Turn[]> {
    return intoWaves(await this.targets(this.database.read, caller, asked), asked.pace);
  }

  /** Stores the campaign; `DriveCampaigns` begins it. @throws as `waves` does */
  run(caller: Caller, asked: NewCampaign): Promise<Campaign> {
    if (asked.kind === 'ca-rollover') return this.startRollover(caller, asked);
    return this.database.write(async (tx) => {
      const clusters = await this.targets(tx, caller, asked);
      const phases =
        asked.kind === 'move'
          ? await this.moves.phases(tx, asked, clusters)
          : ([[asked.kind, clusters.map(clusterTarget)]] as const);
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

  private async targets(session: Session, caller: Caller, asked: NewCampaign): Promise<readonly Cluster[]> {
    if (asked.kind === 'ca-rollover') return this.rolloverTargets(session, caller, asked);
    const { scope } = caller;
    if (asked.kind === 'move') await this.moves.requirePossible(session, scope, asked);
    const { selector } = asked;
    requireProviderForTags(scope, selector.tag);
    const found = await this.campaigns.selected(session, scope, selector);
    const { clusterIds } = selector;
    if (clusterIds === undefined && found.length === 0) throw conflict('nothing_selected');
    if (clusterIds === undefined) return found;
    const byId = new Map(found.map((cluster) => [cluster.id, cluster]));
    // In the order of the request, because the first ones are the canaries.
    return [...new Set(clusterIds)].map((id) => {
      const cluster = byId.get(id);
      if (!cluster) throw notFound(`onboarded cluster ${id}${selector.tag ? ' with that tag' : ''}`);
      return cluster;
    });
  }

  /** The same in each phase that changes clusters. */
  private async rolloverTargets(session: Session, caller: Caller, asked: NewRollover): Promise<readonly Cluster[]> {
    const { instance } = await this.rolloverOf(session, caller, asked);
    const clusters = await this.campaigns.selected(session, EVERYTHING, { arbiterId: asked.arbiterId });
    return clusters.filter(({ instanceId }) => instanceId === instance.id);
  }

  /**
   * Creates the next generation of the CA and stores the campaign. After an aborted rollover, it uses the generation that already exists.
   * @throws a problem: 404, 409 `arbiter_not_prepared`, 409 `rollover_under_way`, or what `Authorities.next` throws
   */
  private async startRollover(caller: Caller, asked: NewRollover): Promise<Campaign> {
    const { instance, from } = await this.rolloverOf(this.database.read, caller, asked);
    const to = await this.authorities.next(from, caller.actor);
    const now = this.clock.now();
    const campaign = newCampaignOf(caller, asked, now);
    const rollover: Rollover = {
      id: campaign.id,
      instanceId: instance.id,
      arbiterId: asked.arbiterId,
      fromCaId: from.id,
      toCaId: to.id,
      phase: 'trust',
      phaseSince: now,
      overSince: null,
      restMs: asked.restMinutes * MINUTE_MS,
      clients: asked.clients,
      waitsFor: [],
    };
    await this.database.write(async (tx) => {
      // On PostgreSQL, where writers run in parallel, a second start waits here and then finds the first.
      await this.arbiters.findForUse(tx, instance.id);
      await this.rolloverOf(tx, caller, asked);
      const members = membersOf(campaign, 'trust', await this.rollovers.targets(tx, rollover, 'trust'), []);
      await this.campaigns.insert(tx, campaign, members);
      await this.rollovers.insert(tx, rollover);
      await this.audit.record(tx, caller.actor, null, startedEvent(campaign, members.length - 1));
    });
    this.driver.wake();
    return campaign;
  }

  private async rolloverOf(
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
