import type { MemberFacts, CampaignPace } from './campaign.ts';

/** A certificate change that is under way or about to begin. One on an arbiter has no customer. */
export interface InFlight {
  readonly customerId: string | null;
  readonly arbiterId: string;
}

/** Whether one more change may begin beside these. */
export const hasRoom = (
  { arbiterId, customerId }: Pick<MemberFacts, keyof InFlight>,
  { perArbiter, perCustomer }: Pick<CampaignPace, 'perArbiter' | 'perCustomer'>,
  inFlight: readonly InFlight[],
): boolean =>
  inFlight.filter((other) => other.arbiterId === arbiterId).length < perArbiter &&
  (customerId === null || inFlight.filter((other) => other.customerId === customerId).length < perCustomer);

/** Those of the members, in their order, that may begin beside these changes and each other. */
export const withRoom = (
  members: readonly MemberFacts[],
  pace: CampaignPace,
  inFlight: readonly InFlight[],
): MemberFacts[] => {
  const flights = [...inFlight];
  return members.filter((member) => {
    if (!hasRoom(member, pace, flights)) return false;
    flights.push(member);
    return true;
  });
};
