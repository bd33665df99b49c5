import type { CampaignPace, MemberFacts } from './campaign.ts';

/** The size of each wave, canaries first; the sum is `count`. */
export const waveSizes = (count: number, { canaries, growth, largestWave }: CampaignPace): readonly number[] => {
  const sizes: number[] = [];
  let left = count;
  for (let size = canaries; left > 0; size = Math.min(largestWave, Math.max(size, Math.floor(size * growth)))) {
    const next = Math.min(left, size);
    sizes.push(next);
    left -= next;
  }
  return sizes;
};

/**
 * Assigns each target to a wave.
 * @param targets in the order in which they should be changed, canaries first
 */
export const intoWaves = <T>(
  targets: readonly T[],
  pace: CampaignPace,
): readonly { readonly target: T; readonly wave: number }[] => {
  const waves = waveSizes(targets.length, pace).flatMap((size, wave) => Array.from({ length: size }, () => wave));
  return targets.map((target, index) => ({ target, wave: waves[index] ?? 0 }));
};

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
