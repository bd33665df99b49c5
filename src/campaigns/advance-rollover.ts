import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { Generations } from '../certificates/generations.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { RolloverPhase } from './rules/campaign.ts';
import { nextPhaseMove, type PhaseMove } from './rules/rollover.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { membersOf } from './members.ts';
import { RolloversStore } from './rollovers.store.ts';

/** Once every member of a phase has had its turn: adds those that are still missing, or enters the next phase. */
@Injectable()
export class AdvanceRollover {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly generations: Generations,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * @param all the members of all phases; new waves are numbered after theirs
   * @returns whether the last phase is complete
   */
  async run(campaign: Campaign, rollover: Rollover, all: readonly CampaignMember[]): Promise<boolean> {
    const move = await this.decide(rollover, all);
    if (move.kind === 'complete') return true;
    if (move.kind === 'wait' && JSON.stringify(move.waitsFor) === JSON.stringify(rollover.waitsFor)) return false;
    await this.database.write(async (tx) => {
      // Another process or a user may have changed the campaign in the meantime.
      if (await this.campaigns.update(tx, campaign, {})) await this.carryOut(tx, { campaign, rollover, all }, move);
    });
    return false;
  }

  private async decide(rollover: Rollover, all: readonly CampaignMember[]): Promise<PhaseMove> {
    const session = this.database.read;
    const { phase, overSince, restMs, clients } = rollover;
    // Jobs are read first: one that ends between the two queries has stored its results by the second.
    const olderJobs = await this.rollovers.olderJobs(session, rollover);
    const members = all.filter((member) => member.phase === phase);
    const unreached = await this.rollovers.unreached(session, rollover, members);
    return nextPhaseMove({ phase, members, unreached, olderJobs, clients, overSince, restMs, now: this.clock.now() });
  }

  private async carryOut(tx: Transaction, { campaign, rollover, all }: UnderWay, move: PhaseMove): Promise<void> {
    const open = { ...rollover, overSince: null, waitsFor: [] };
    switch (move.kind) {
      case 'add':
        await this.campaigns.insertMembers(tx, membersOf(campaign, rollover.phase, move.targets, all));
        return this.rollovers.update(tx, open);
      case 'again':
        for (const member of move.members) await this.campaigns.retryMember(tx, member.id);
        return this.rollovers.update(tx, open);
      case 'wait':
        return this.rollovers.update(tx, { ...rollover, waitsFor: move.waitsFor });
      case 'over':
        return this.rollovers.update(tx, { ...rollover, overSince: this.clock.now(), waitsFor: [] });
      case 'next':
        return this.enter(tx, { campaign, rollover, all }, move.phase);
      case 'complete':
        return;
    }
  }

  /** The new phase, the state of both CAs and the members change in one transaction. */
  private async enter(tx: Transaction, { campaign, rollover, all }: UnderWay, phase: RolloverPhase): Promise<void> {
    const authorities = await this.rollovers.authorities(tx, rollover);
    if (phase === 'clients') await this.generations.beginIssuing(tx, authorities, THE_SERVICE);
    if (phase === 'distrust') await this.generations.distrust(tx, authorities, THE_SERVICE);
    const entered = { ...rollover, phase, phaseSince: this.clock.now(), overSince: null, waitsFor: [] };
    await this.rollovers.update(tx, entered);
    const isRenewals = phase === 'clients' && rollover.clients === 'renewal';
    const targets = isRenewals ? [] : await this.rollovers.targets(tx, rollover, phase);
    await this.campaigns.insertMembers(tx, membersOf(campaign, phase, targets, all));
    await this.audit.record(tx, THE_SERVICE, null, {
      kind: 'campaign.phase-begun',
      data: { campaignId: campaign.id, phase, targets: targets.length },
    });
  }
}

interface UnderWay {
  readonly campaign: Campaign;
  readonly rollover: Rollover;
  readonly all: readonly CampaignMember[];
}
