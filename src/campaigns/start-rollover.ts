import { Inject, Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { Authorities } from '../certificates/authorities.ts';
import type { CertificateAuthority } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { intoWaves } from './rules/waves.ts';
import { MINUTE_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database, type Session } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { DriveCampaigns } from './drive-campaigns.ts';
import type { Campaign, Rollover } from './campaign.entity.ts';
import type { NewRollover } from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { membersOf, type Turn } from './members.ts';
import { RolloversStore } from './rollovers.store.ts';
import { newCampaignOf, startedEvent } from './start-campaign.ts';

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
    @Inject(CLOCK) private readonly clock: Clock,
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
