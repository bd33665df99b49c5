import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { AdvanceRollover } from './advance-rollover.ts';
import { BeginMember } from './begin-member.ts';
import type { Campaign, CampaignMember } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { DecideMove } from './decide-move.ts';
import { RecordOutcomes } from './record-outcomes.ts';
import { RolloversStore } from './rollovers.store.ts';

/**
 * Drives all campaigns, in every process that runs jobs: every two seconds, and as soon as a job ends or somebody changes a campaign.
 * It reads all state from the database each time, so any process can carry on where another one died.
 */
@Injectable()
export class DriveCampaigns implements OnApplicationBootstrap {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly outcomes: RecordOutcomes,
    private readonly decide: DecideMove,
    private readonly beginMember: BeginMember,
    private readonly rollovers: RolloversStore,
    private readonly advance: AdvanceRollover,
    private readonly ends: JobEnds,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('drive-campaigns', () => this.run());
  }

  onApplicationBootstrap(): void {
    this.ends.listen(() => this.wake());
  }

  /** Drives the campaigns without waiting for the next interval. Processes that run no jobs leave that to the others. */
  wake(): void {
    void this.repeat.wake();
  }

  private async run(): Promise<void> {
    const campaigns = await this.campaigns.driven(this.database.read);
    await this.repeat.each(campaigns, campaigns.length, (campaign) => this.drive(campaign));
  }

  private async drive(campaign: Campaign): Promise<void> {
    const rollover = await this.rollovers.find(this.database.read, campaign.id);
    const all = await this.outcomes.run(campaign);
    const members = rollover ? all.filter(({ phase }) => phase === rollover.phase) : all;
    const next = await this.decide.run(campaign, members);
    if (next.kind === 'begin') {
      await Promise.all(next.members.map((member) => this.beginMember.run(campaign, member as CampaignMember)));
    } else if (next.kind === 'stop') {
      await this.stop(campaign, next.because);
    } else if (next.kind === 'complete') {
      const isComplete = !rollover || (await this.advance.run(campaign, rollover, all));
      if (isComplete) await this.complete(campaign);
    }
  }

  private stop(campaign: Campaign, because: Finding): Promise<void> {
    return this.database.write(async (tx) => {
      if (!(await this.campaigns.update(tx, campaign, { state: 'stopped', stoppedBecause: because }))) return;
      const data = { campaignId: campaign.id, campaignKind: campaign.kind, finding: because.code };
      await this.audit.record(tx, THE_SERVICE, campaign.customerId, { kind: 'campaign.stopped', data });
    });
  }

  private complete(campaign: Campaign): Promise<void> {
    return this.database.write(async (tx) => {
      if (!(await this.campaigns.update(tx, campaign, { state: 'done', endedAt: this.clock.now() }))) return;
      const data = { campaignId: campaign.id, campaignKind: campaign.kind };
      await this.audit.record(tx, THE_SERVICE, campaign.customerId, { kind: 'campaign.done', data });
    });
  }
}
