import { isOver, MEMBER_STATES, type MemberFacts, type MemberState, type CampaignPace } from './campaign.ts';

export interface CampaignProgress {
  readonly members: Readonly<Record<MemberState, number>>;
  readonly waves: number;
  /** The current wave, from 0; null when all waves are over. */
  readonly wave: number | null;
  /** An estimate from the pace so far; null until one member is done. */
  readonly remainingMs: number | null;
}

export const progressOf = (members: readonly MemberFacts[], pace: CampaignPace): CampaignProgress => {
  const left = members.filter((member) => !isOver(member));
  const count = (state: MemberState): number => members.filter((member) => member.state === state).length;
  const usualMs = median(members.flatMap(tookMs));
  return {
    members: Object.fromEntries(MEMBER_STATES.map((state) => [state, count(state)])) as CampaignProgress['members'],
    waves: Math.max(-1, ...members.map(({ wave }) => wave)) + 1,
    wave: left.length === 0 ? null : Math.min(...left.map(({ wave }) => wave)),
    remainingMs: usualMs === null ? null : roundsLeft(left, pace) * usualMs,
  };
};

const tookMs = ({ state, begunAt, endedAt }: MemberFacts): number[] =>
  state === 'done' && begunAt !== null && endedAt !== null ? [endedAt - begunAt] : [];

const median = (values: readonly number[]): number | null =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? null;

/** How many rounds are left at least. In each wave, the busiest arbiter or customer determines that. */
const roundsLeft = (left: readonly MemberFacts[], { perArbiter, perCustomer }: CampaignPace): number =>
  [...Map.groupBy(left, ({ wave }) => wave).values()]
    .map((wave) => Math.max(busiest(wave, 'arbiterId') / perArbiter, busiest(wave, 'customerId') / perCustomer))
    .reduce((sum, rounds) => sum + Math.ceil(rounds), 0);

/** The most members that one arbiter or customer has in this wave. */
const busiest = (wave: readonly MemberFacts[], owner: 'arbiterId' | 'customerId'): number => {
  const groups = [...Map.groupBy(wave, (member) => member[owner])];
  return Math.max(...groups.map(([id, members]) => (id === null ? 0 : members.length)));
};
