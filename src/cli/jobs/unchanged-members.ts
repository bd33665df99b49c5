import type { Campaign, CampaignMember } from '../../../client/umpire.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { fullName } from '../terminal/text.ts';

export const unchangedText = (member: CampaignMember): string => {
  const { clusterId, clusterName, arbiterName, customerName, finding } = member;
  const name = clusterId === null ? `The qnetd on ${arbiterName ?? 'a deleted arbiter'}` : clusterName;
  const target = fullName({ name: name ?? 'A deleted cluster', customerName });
  return finding ? `${target} was not changed:\n${findingsText([finding])}` : `${target} still waits.`;
};

/** The members to name at the end. A failover does not stop at one member, so all that it has left count. */
export const unchangedOf = async ({ umpire }: Session, campaign: Campaign): Promise<CampaignMember[]> => {
  if (campaign.state === 'running') return [];
  const isIncomplete = campaign.stoppedBecause?.code === 'failover_incomplete';
  const states = isIncomplete ? (['failed', 'refused', 'waiting'] as const) : (['refused'] as const);
  return (
    await Promise.all(states.map((state) => Array.fromAsync(umpire.campaigns.allMembers(campaign, { state }))))
  ).flat();
};
