import { Injectable } from '@nestjs/common';
import { Generations } from '../certificates/generations.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import type { CampaignState } from './rules/campaign.ts';
import { Clock } from '../kernel/time.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import type { Campaign } from './campaign.entity.ts';
import { DriveCampaigns } from './drive-campaigns.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { RolloversStore } from './rollovers.store.ts';
import { leftToDo } from './rules/left-to-do.ts';

export type CampaignOrder = 'pause' | 'resume' | 'abort';

/** Which states an order applies to, and what it leads to. */
const ORDERS = {
  pause: { from: ['running'], to: 'paused', event: 'campaign.paused' },
  resume: { from: ['paused', 'stopped'], to: 'running', event: 'campaign.resumed' },
  abort: { from: ['running', 'paused', 'stopped'], to: 'aborted', event: 'campaign.aborted' },
} as const satisfies Record<CampaignOrder, { from: readonly CampaignState[]; to: CampaignState; event: string }>;

@Injectable()
export class ChangeCampaign {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly generations: Generations,
    private readonly audit: AuditStore,
    private readonly driver: DriveCampaigns,
    private readonly clock: Clock,
  ) {}

  /**
   * Changes under way are always completed: no job is interrupted. Resuming tries refused members again. If it had stopped or ended,
   * the user has seen what went wrong, so failed members are tried again too and earlier losses are ignored. What went wrong while it was
   * merely paused stops it after it is resumed (invariant 20).
   * @throws a problem: 404, or 409 `campaign_over` or `campaign_not_running` for an order that does not fit the state
   */
  async run(caller: Caller, id: string, order: CampaignOrder): Promise<void> {
    const { from, to, event } = ORDERS[order];
    await this.database.write(async (tx) => {
      const campaign = await this.campaigns.find(tx, caller.scope, id);
      if (!campaign) throw notFound('campaign');
      if (campaign.state === to) return;
      const left = leftToDo(campaign, (await this.campaigns.skipped(tx, [id])).get(id) ?? 0);
      const isOpenAgain = left !== null && (order === 'abort' || (order === 'resume' && left.params['canResume']));
      if (!isOpenAgain && !(from as readonly CampaignState[]).includes(campaign.state))
        throw notPossible(order, campaign);
      const now = this.clock.now();
      const isReviewed = order === 'resume' && campaign.state !== 'paused';
      const change = {
        state: to,
        ...(isReviewed ? { stoppedBecause: null, lossesSince: now } : {}),
        endedAt: order === 'abort' ? (campaign.endedAt ?? now) : null,
      };
      if (!(await this.campaigns.update(tx, campaign, change)))
        throw conflict('changed_meanwhile', { reason: 'campaign-changed' });
      if (order === 'abort') await this.abortRollover(tx, id, caller.actor);
      if (order === 'resume')
        await this.campaigns.retryMembers(tx, id, isReviewed ? ['failed', 'refused'] : ['refused']);
      await this.audit.record(tx, caller.actor, campaign.customerId, {
        kind: event,
        data: { campaignId: id, campaignKind: campaign.kind },
      });
    });
    this.driver.wake();
  }

  /** Unless the old CA is already distrusted, it issues again. Certificates from the new one stay valid, because both are trusted. */
  private async abortRollover(tx: Transaction, id: string, actor: Actor): Promise<void> {
    const rollover = await this.rollovers.find(tx, id);
    if (!rollover || rollover.phase === 'distrust') return;
    await this.generations.withdrawIssuing(tx, await this.rollovers.authorities(tx, rollover), actor);
  }
}

const notPossible = (order: CampaignOrder, { state }: Campaign) =>
  state === 'done' || state === 'aborted'
    ? conflict('campaign_over')
    : conflict('campaign_not_running', { order, state });
