import type { Finding } from '../kernel/finding.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { MINUTE_MS } from '../kernel/time.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import type { Turn } from './members.ts';
import { ROLLOVER_PHASES, type MemberPhase } from './rules/campaign.ts';
import { leftToDo } from './rules/left-to-do.ts';
import { progressOf } from './rules/progress.ts';
import { waitsForPermit } from './rules/window.ts';
import { sha256 } from '../platform/crypto/digest.ts';

export const presentListed = ({ lossesSince: _, askedBy: __, ...campaign }: Campaign, skipped = 0) => ({
  ...withIsoTimes(campaign, 'createdAt', 'endedAt'),
  leftToDo: leftToDo(campaign, skipped),
});

export const presentCampaign = (campaign: Campaign, members: readonly CampaignMember[], rollover: Rollover | null) => ({
  ...presentListed(campaign, members.filter(({ state }) => state === 'refused').length),
  waitsFor: campaign.state === 'running' ? waitsForPermit(members) : null,
  rollover: rollover && presentRollover(campaign, members, rollover),
  progress: progressOf(rollover ? ofPhase(members, rollover.phase) : members, campaign.pace),
});

const ofPhase = (members: readonly CampaignMember[], phase: MemberPhase): CampaignMember[] =>
  members.filter((member) => member.phase === phase);

const presentRollover = (
  { state, pace }: Campaign,
  members: readonly CampaignMember[],
  { id: _, restMs, ...rollover }: Rollover,
) => {
  const current = state === 'done' ? ROLLOVER_PHASES.length : ROLLOVER_PHASES.indexOf(rollover.phase);
  const postponed = ofPhase(members, rollover.phase).filter((member) => member.state === 'waiting');
  return {
    ...withIsoTimes(rollover, 'phaseSince', 'overSince'),
    waitsFor: [...rollover.waitsFor, ...postponed.flatMap(({ finding }) => finding ?? [])],
    restMinutes: restMs / MINUTE_MS,
    phases: ROLLOVER_PHASES.map((phase, index) => ({
      phase,
      state: index < current ? ('done' as const) : index === current ? ('current' as const) : ('ahead' as const),
      members: progressOf(ofPhase(members, phase), pace).members,
    })),
  };
};

export const presentMember = ({ campaignId: _, options: __, retries: ___, ...member }: CampaignMember) => ({
  ...withIsoTimes(member, 'notBefore', 'begunAt', 'endedAt'),
  // A postponed member already has the id of its job, but no job yet.
  jobId: member.state === 'waiting' ? null : member.jobId,
});

export const presentWaves = (turns: readonly Turn[], findings: readonly Finding[]) => ({
  waves: [...Map.groupBy(turns, ({ wave }) => wave)].map(([wave, ofOne]) => ({
    wave,
    clusters: ofOne.map(({ target: { id: clusterId, name, customerId } }) => ({ clusterId, name, customerId })),
  })),
  ...(findings.length > 0 && { findings }),
  outline: outlineOfWaves(turns),
});

const MOST_NAMED = 8;

/** One line for each wave. A wave may have a thousand clusters, so a digest identifies them. */
export const outlineOfWaves = (turns: readonly Turn[]): string[] =>
  [...Map.groupBy(turns, ({ wave }) => wave).values()].map((wave, at) => {
    const names = wave.slice(0, MOST_NAMED).map(({ target }) => target.name);
    const more = wave.length > MOST_NAMED ? ` and ${wave.length - MOST_NAMED} more` : '';
    const digest = sha256(wave.map(({ target }) => target.id).join()).slice(0, 16);
    return `wave ${at + 1} with ${names.join(', ')}${more} (${digest})`;
  });
