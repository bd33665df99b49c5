import * as fc from 'fast-check';
import { USUAL_PACE, type MemberFacts, type CampaignPace } from '../../../../src/campaigns/rules/campaign.ts';
import { intoWaves, type InFlight } from '../../../../src/campaigns/rules/pace.ts';
import { instant, type Instant } from '../../../../src/kernel/time.ts';

export const NOON = instant(Date.parse('2026-11-22T12:00:00.000Z'));
export const later = (ms: number): Instant => instant(NOON + ms);

export const member = (id: string, change: Partial<MemberFacts> = {}): MemberFacts => ({
  id,
  clusterId: id,
  arbiterId: 'arbiter',
  customerId: `customer of ${id}`,
  wave: 0,
  state: 'waiting',
  notBefore: null,
  begunAt: null,
  endedAt: null,
  finding: null,
  retries: 0,
  ...change,
});

/** The changes that these members have under way. */
export const inFlightOf = (members: readonly MemberFacts[]): readonly InFlight[] =>
  members.filter(({ state }) => state === 'under-way');

export const anyPace: fc.Arbitrary<CampaignPace> = fc.record({
  canaries: fc.integer({ min: 1, max: 3 }),
  growth: fc.constantFrom(1, 1.5, 2, 3),
  largestWave: fc.integer({ min: 3, max: 30 }),
  perArbiter: fc.integer({ min: 1, max: 4 }),
  perCustomer: fc.integer({ min: 1, max: 3 }),
});

/** A fleet with up to three arbiters and five customers, in waves. */
export const anyFleet = (pace: CampaignPace = USUAL_PACE): fc.Arbitrary<readonly MemberFacts[]> =>
  fc
    .array(fc.record({ arbiter: fc.integer({ min: 1, max: 3 }), customer: fc.integer({ min: 1, max: 5 }) }), {
      minLength: 1,
      maxLength: 60,
    })
    .map((targets) =>
      intoWaves(targets, pace).map(({ target, wave }, index) =>
        member(`c${index}`, { arbiterId: `a${target.arbiter}`, customerId: `k${target.customer}`, wave }),
      ),
    );
