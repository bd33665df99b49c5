import { Inject, Injectable } from '@nestjs/common';
import { isInFuture } from '../kernel/clock-change.ts';
import { lossesBy } from './rules/losses.ts';
import { nextMove, type Move } from './rules/next-move.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import type { Finding } from '../kernel/finding.ts';
import { instant, MINUTE_MS, type Clock, type Instant } from '../kernel/time.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import type { Campaign, CampaignMember } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { FlightsStore } from './flights.store.ts';
import { awaitedPermits } from './rules/window.ts';

/** Vote changes are committed a little after their time, and only lasting absences count as losses. */
const SETTLED_MS = 2 * MINUTE_MS;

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
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async run(campaign: Campaign, members: readonly CampaignMember[]): Promise<Move> {
    const { state, pace } = campaign;
    if (state !== 'running') return { kind: 'wait' };
    const session = this.database.read;
    const now = this.clock.now();
    // The votes are missing when a rebuild begins, and that may be recorded only now.
    const losses = campaign.kind === 'rebuild' ? [] : await this.lossesOf(campaign, members, now);
    const inFlight = await this.flights.inFlight(session);
    const move = nextMove({ state, members, pace, losses, inFlight, now });
    if (move.kind !== 'begin') return move;
    return (await this.freezes.find(session)).frozen || (await this.awaitsPermit(members)) ? { kind: 'wait' } : move;
  }

  /** Otherwise one cluster after another would be refused. */
  private async awaitsPermit(members: readonly CampaignMember[]): Promise<boolean> {
    for (const finding of awaitedPermits(members)) if (await this.permits.isStillMissing(finding)) return true;
    return false;
  }

  private async lossesOf(
    { id, customerId, lossesSince }: Campaign,
    members: readonly CampaignMember[],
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
