import { Inject, Injectable } from '@nestjs/common';
import type { MemberState } from './rules/campaign.ts';
import { withRetry } from './rules/failover.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { instant, plus, type Clock } from '../kernel/time.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { PLANNED_WITHIN_MS } from '../changes/engine/plan/request-job.ts';
import { awaitedPermit } from '../changes/rules/jobs/frozen.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { BeginMember } from './begin-member.ts';
import type { Campaign, CampaignMember } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';

/** Records which members of a campaign have ended, and how. */
@Injectable()
export class RecordOutcomes {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly jobs: JobsStore,
    private readonly begin: BeginMember,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns all members, updated */
  async run(campaign: Campaign): Promise<readonly CampaignMember[]> {
    // First, because a request that ends meanwhile changes its member.
    const planning = this.begin.planning();
    const members = await this.campaigns.members(this.database.read, campaign.id);
    const mayHaveEnded = ({ id, state }: CampaignMember): boolean => state === 'under-way' && !planning.has(id);
    return Promise.all(
      members.map((member) => (mayHaveEnded(member) ? this.update(campaign, member) : Promise.resolve(member))),
    );
  }

  private async update(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    const job = await this.jobs.find(this.database.read, EVERYTHING, member.jobId ?? '');
    if (!job) return this.isBeingPlanned(member) ? member : this.recover(campaign, member);
    const state = outcomeOf(job);
    if (state === null) return this.withFinding(member, job.state === 'frozen' ? job.finding : null);
    const now = this.clock.now();
    const ended = { ...member, state, finding: state === 'failed' ? reasonOf(job) : null, endedAt: job.endedAt ?? now };
    // A job that is frozen or was cancelled is left to a person.
    const after = campaign.kind === 'rebuild' && job.state === 'undone' ? withRetry(ended, now) : ended;
    await this.database.write((tx) => this.campaigns.move(tx, 'under-way', after));
    return after;
  }

  /** Shows what the job of a member waits for. */
  private async withFinding(member: CampaignMember, finding: Finding | null): Promise<CampaignMember> {
    if (finding?.message === member.finding?.message) return member;
    await this.database.write((tx) => this.campaigns.move(tx, 'under-way', { ...member, finding }));
    return { ...member, finding };
  }

  /** Whether another process may be planning the job. A second request beside it would be refused because of the first. */
  private isBeingPlanned({ begunAt }: CampaignMember): boolean {
    return this.database.isShared && this.clock.now() < plus(begunAt ?? instant(0), PLANNED_WITHIN_MS);
  }

  /** A process recorded the member's turn, and died before it requested the job. */
  private async recover(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    if (campaign.state === 'running') return this.begin.requestJob(campaign, member);
    const waiting = { ...member, state: 'waiting' as const, begunAt: null };
    await this.database.write((tx) => this.campaigns.move(tx, 'under-way', waiting));
    return waiting;
  }
}

const outcomeOf = ({ state, finding }: Job): MemberState | null => {
  if (state === 'done') return 'done';
  const waitsForPermit = state === 'frozen' && awaitedPermit(finding) !== null;
  return state === 'queued' || state === 'running' || waitsForPermit ? null : 'failed';
};

const reasonOf = ({ id, state, finding }: Job): Finding =>
  finding ?? error('campaign_member_failed', id, { jobId: id, state });
