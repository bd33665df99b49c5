import { error, type Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { isOver, type CampaignState, type MemberFacts, type CampaignPace } from './campaign.ts';
import { withRoom, type InFlight } from './pace.ts';

/** What to do with a campaign now. */
export type CampaignAction =
  | { readonly kind: 'begin'; readonly members: readonly MemberFacts[] }
  | { readonly kind: 'stop'; readonly because: Finding }
  | { readonly kind: 'complete' }
  | { readonly kind: 'wait' };

export interface Situation {
  readonly state: CampaignState;
  readonly members: readonly MemberFacts[];
  readonly pace: CampaignPace;
  /** This campaign's and others'. */
  readonly inFlight: readonly InFlight[];
  /** From `lossesBy`. */
  readonly losses: readonly Finding[];
  readonly now: Instant;
}

const WAIT: CampaignAction = { kind: 'wait' };

/**
 * Decides how a campaign continues. A wave begins after the previous one succeeded; the first failure or lost vote stops the campaign
 * (invariant 20). It depends only on stored data, so the campaign continues after a restart.
 */
export const nextMove = (situation: Situation): CampaignAction => {
  const { state, members, losses } = situation;
  if (state !== 'running') return WAIT;
  const failed = members.find((member) => member.state === 'failed');
  if (failed) return { kind: 'stop', because: failed.finding ?? failedWithoutReason(failed) };
  const [loss] = losses;
  if (loss) return { kind: 'stop', because: loss };
  if (members.every(isOver)) return { kind: 'complete' };
  const due = inTurn(situation);
  return due.length > 0 ? { kind: 'begin', members: due } : WAIT;
};

/**
 * The members of the current wave that can begin now. Until one change has succeeded, no more run at once than there are canaries: if
 * all canaries were refused, nothing has been tested yet. A change of an arbiter is no test for clusters.
 */
const inTurn = ({ members, pace, inFlight, now }: Situation): readonly MemberFacts[] => {
  const wave = Math.min(...members.filter((member) => !isOver(member)).map((member) => member.wave));
  const isOfClusters = members.some((member) => member.wave === wave && member.clusterId !== null);
  const isProven = members.some(({ state, clusterId }) => state === 'done' && (clusterId !== null || !isOfClusters));
  const tried = members.filter(({ state }) => state === 'under-way').length;
  const ready = members.filter(
    (member) => member.wave === wave && member.state === 'waiting' && (member.notBefore ?? now) <= now,
  );
  return withRoom(ready, pace, inFlight).slice(0, isProven ? Infinity : Math.max(0, pace.canaries - tried));
};

const failedWithoutReason = ({ clusterId, arbiterId }: MemberFacts): Finding =>
  error('campaign_member_failed', clusterId ?? arbiterId, {
    ...(clusterId === null ? {} : { clusterId }),
    arbiterId,
  });
