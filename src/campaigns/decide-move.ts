import { Injectable } from '@nestjs/common';
import { isInFuture } from '../kernel/clock-change.ts';
import { lossesBy } from './rules/losses.ts';
import type { MemberFacts } from './rules/campaign.ts';
import { nextFailoverMove } from './rules/failover.ts';
import { nextMove, type CampaignAction, type Situation } from './rules/next-move.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import type { Finding } from '../kernel/finding.ts';
import { Clock, instant, MINUTE_MS, type Instant } from '../kernel/time.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { Database } from '../platform/database/database.ts';
import type { Campaign, CampaignMember } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { FlightsStore } from './flights.store.ts';
import { awaitedPermits } from './rules/window.ts';

/** Vote changes are committed a little after their time, and only lasting absences count as losses. */
const SETTLED_MS = 2 * MINUTE_MS;

type Collected = Omit<Situation, 'state' | 'losses'>;

/** Collects the data for the next move of a campaign, and decides it. */
@Injectable()
export class DecideMove {
  /** When each campaign last had no losses. Older vote changes are not read again. */
  private readonly clearAt = new Map<string, Instant>();

  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly flights: FlightsStore,
    private readonly freezes: FreezeStore,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  async run(campaign: Campaign, members: readonly CampaignMember[]): Promise<CampaignAction> {
    const { state, pace } = campaign;
    if (state !== 'running') return { kind: 'wait' };
    const session = this.database.read;
    const now = this.clock.now();
    const situation = { members, pace, inFlight: await this.flights.inFlight(session), now };
    const move =
      campaign.kind === 'rebuild'
        ? await this.ofFailover(campaign, situation)
        : await this.ofWaves(campaign, situation);
    return move.kind === 'begin' && (await this.freezes.find(session)).frozen ? { kind: 'wait' } : move;
  }

  /** Lost votes do not count: they are missing when a failover begins, and that may be recorded only now. */
  private async ofFailover({ id: campaignId }: Campaign, situation: Collected): Promise<CampaignAction> {
    const qnetdOwners = await this.campaigns.qnetdOwners(this.database.read, campaignId);
    const withoutPermit = await this.withoutPermit(situation.members);
    return nextFailoverMove({ ...situation, campaignId, qnetdOwners, withoutPermit });
  }

  private async ofWaves(campaign: Campaign, situation: Collected): Promise<CampaignAction> {
    const { members, now } = situation;
    const move = nextMove({ ...situation, state: campaign.state, losses: await this.lossesOf(campaign, members, now) });
    // Otherwise one cluster after another would be refused.
    return move.kind === 'begin' && (await this.withoutPermit(members)).size > 0 ? { kind: 'wait' } : move;
  }

  /** The ids of the members that were postponed for a permit that is still missing. */
  private async withoutPermit(members: readonly MemberFacts[]): Promise<Set<string>> {
    const ids = new Set<string>();
    for (const member of members) {
      const [finding] = awaitedPermits([member]);
      if (finding && (await this.permits.isStillMissing(finding))) ids.add(member.id);
    }
    return ids;
  }

  private async lossesOf(
    { id, customerId, lossesSince }: Campaign,
    members: readonly MemberFacts[],
    now: Instant,
  ): Promise<readonly Finding[]> {
    const begun = members.filter(({ begunAt }) => begunAt !== null);
    const arbiterIds = [...new Set(begun.map(({ arbiterId }) => arbiterId))];
    const clearAt = this.clearAt.get(id) ?? lossesSince;
    const since = isInFuture(clearAt, now) ? lossesSince : instant(Math.max(lossesSince, clearAt - SETTLED_MS));
    const changes = await this.campaigns.voteChanges(this.database.read, customerId, arbiterIds, since);
    const losses = lossesBy(begun, changes, now);
    if (losses.length === 0) this.clearAt.set(id, now);
    return losses;
  }
}
