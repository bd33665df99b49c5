import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { Clock, instant, plus } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { PLANNED_WITHIN_MS } from '../changes/engine/plan/request-job.ts';
import { awaitedPermit } from '../changes/rules/jobs/frozen.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Generations } from '../certificates/generations.ts';
import { BeginMember } from './begin-member.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { DecideMove } from './decide-move.ts';
import { RolloversStore } from './rollovers.store.ts';
import type { MemberState, RolloverPhase } from './rules/campaign.ts';
import { withRetry } from './rules/failover.ts';
import { nextPhaseMove, type PhaseMove } from './rules/rollover.ts';
import { membersOf } from './members.ts';

/** Once every member of a phase has had its turn: adds those that are still missing, or enters the next phase. */
@Injectable()
export class AdvanceRollover {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly generations: Generations,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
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

const outcomeOf = ({ state, finding }: Job): MemberState | null => {
  if (state === 'done') return 'done';
  const waitsForPermit = state === 'frozen' && awaitedPermit(finding) !== null;
  return state === 'queued' || state === 'running' || waitsForPermit ? null : 'failed';
};

const reasonOf = ({ id, state, finding }: Job): Finding =>
  finding ?? error('campaign_member_failed', id, { jobId: id, state });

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
    private readonly decide: DecideMove,
    private readonly beginMember: BeginMember,
    private readonly rollovers: RolloversStore,
    private readonly advance: AdvanceRollover,
    private readonly ends: JobEnds,
    private readonly audit: AuditStore,
    private readonly jobs: JobsStore,
    private readonly clock: Clock,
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
    const all = await this.recordOutcomes(campaign);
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

  /** Records which members have ended, and how. @returns all members, updated */
  private async recordOutcomes(campaign: Campaign): Promise<readonly CampaignMember[]> {
    // First, because a request that ends meanwhile changes its member.
    const planning = this.beginMember.planning();
    const members = await this.campaigns.members(this.database.read, campaign.id);
    const mayHaveEnded = ({ id, state }: CampaignMember): boolean => state === 'under-way' && !planning.has(id);
    return Promise.all(
      members.map((member) => (mayHaveEnded(member) ? this.recordOutcome(campaign, member) : Promise.resolve(member))),
    );
  }

  private async recordOutcome(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    const job = await this.jobs.find(this.database.read, EVERYTHING, member.jobId ?? '');
    if (!job) return this.isBeingPlanned(member) ? member : this.recover(campaign, member);
    const state = outcomeOf(job);
    if (state === null) {
      // Shows what the job waits for.
      const finding = job.state === 'frozen' ? job.finding : null;
      return finding?.message === member.finding?.message ? member : this.store({ ...member, finding });
    }
    const now = this.clock.now();
    const ended = { ...member, state, finding: state === 'failed' ? reasonOf(job) : null, endedAt: job.endedAt ?? now };
    // A job that is frozen or was cancelled is left to a person.
    return this.store(campaign.kind === 'rebuild' && job.state === 'undone' ? withRetry(ended, now) : ended);
  }

  /** Whether another process may be planning the job. A second request beside it would be refused because of the first. */
  private isBeingPlanned({ begunAt }: CampaignMember): boolean {
    return this.database.isShared && this.clock.now() < plus(begunAt ?? instant(0), PLANNED_WITHIN_MS);
  }

  /** A process recorded the member's turn, and died before it requested the job. */
  private async recover(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    if (campaign.state === 'running') return this.beginMember.requestJob(campaign, member);
    return this.store({ ...member, state: 'waiting', begunAt: null });
  }

  /** Stores a change of a member that is under way. */
  private async store(member: CampaignMember): Promise<CampaignMember> {
    await this.database.write((tx) => this.campaigns.move(tx, 'under-way', member));
    return member;
  }
}
