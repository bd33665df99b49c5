import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { USUAL_PACE, type MemberFacts, type CampaignPace } from '../../../../src/campaigns/rules/campaign.ts';
import type { InFlight } from '../../../../src/campaigns/rules/pace.ts';
import { nextMove, type CampaignAction } from '../../../../src/campaigns/rules/next-move.ts';
import { anyError } from '../../any-finding.ts';
import { anyFleet, anyPace, inFlightOf, later, member, NOON } from './members.ts';
import { repeats } from '../../../runner/selection.ts';

const moveOf = (members: readonly MemberFacts[], pace: CampaignPace = USUAL_PACE): CampaignAction =>
  nextMove({ state: 'running', members, pace, inFlight: inFlightOf(members), losses: [], now: NOON });
const begun = (move: CampaignAction): string[] => (move.kind === 'begin' ? move.members.map(({ id }) => id) : []);

const failure = anyError('vote_not_cast', 'c1', 'No vote.');

describe('the next move of a campaign (invariant 20)', () => {
  it('begins with the canary alone', () => {
    expect(begun(moveOf([member('a'), member('b', { wave: 1 }), member('c', { wave: 1 })]))).toEqual(['a']);
  });

  it('starts a wave only after the previous one is over', () => {
    const others = [member('b', { wave: 1 }), member('c', { wave: 1 })];
    expect(moveOf([member('a', { state: 'under-way', begunAt: NOON }), ...others])).toEqual({ kind: 'wait' });
    expect(begun(moveOf([member('a', { state: 'done' }), ...others]))).toEqual(['b', 'c']);
  });

  it('tries one target at a time until one succeeds, if the canary was refused', () => {
    const others = [member('b', { wave: 1 }), member('c', { wave: 1 })];
    expect(begun(moveOf([member('a', { state: 'refused' }), ...others]))).toEqual(['b']);
    const [first, second] = others;
    const trying = [member('a', { state: 'refused' }), { ...first!, state: 'under-way' as const }, second!];
    expect(moveOf(trying)).toEqual({ kind: 'wait' });
  });

  it('does not count a dropped target as a failure', () => {
    expect(begun(moveOf([member('a', { state: 'dropped' }), member('b', { wave: 1 })]))).toEqual(['b']);
  });

  it('stops at the first failure, and says why', () => {
    const members = [
      member('a', { state: 'done' }),
      member('b', { wave: 1, state: 'failed', finding: failure }),
      member('c', { wave: 1 }),
    ];
    expect(moveOf(members)).toEqual({ kind: 'stop', because: failure });
  });

  it('stops at a lost vote that it may have caused, even if no job failed', () => {
    const situation = { state: 'running', pace: USUAL_PACE, inFlight: [], losses: [failure], now: NOON } as const;
    expect(nextMove({ ...situation, members: [member('a')] })).toEqual({ kind: 'stop', because: failure });
  });

  it.each(['paused', 'stopped', 'aborted', 'done'] as const)('begins nothing while it is %s', (state) => {
    const situation = { members: [member('a')], pace: USUAL_PACE, inFlight: [], losses: [], now: NOON };
    expect(nextMove({ ...situation, state })).toEqual({ kind: 'wait' });
  });

  it('counts other changes under way on the same arbiter or for the same customer', () => {
    const members = [member('a', { customerId: 'k' })];
    const situation = { state: 'running', members, pace: USUAL_PACE, losses: [], now: NOON } as const;
    const other = { arbiterId: 'arbiter', customerId: 'other' };
    expect(nextMove({ ...situation, inFlight: [other] })).toMatchObject({ kind: 'begin' });
    expect(nextMove({ ...situation, inFlight: [other, other] })).toEqual({ kind: 'wait' });
    expect(nextMove({ ...situation, inFlight: [{ arbiterId: 'another', customerId: 'k' }] })).toEqual({ kind: 'wait' });
  });

  it('holds back a postponed target and its wave until the target is due', () => {
    const others = [member('b'), member('c', { wave: 1 })];
    const putOff = (ms: number) => [member('a', { notBefore: later(ms) }), ...others];
    expect(begun(moveOf(putOff(1)))).toEqual(['b']);
    expect(begun(moveOf(putOff(0)))).toEqual(['a']);
    expect(moveOf([member('a', { notBefore: later(1) }), member('c', { wave: 1 })])).toEqual({ kind: 'wait' });
  });

  it('is complete when all members are finished, or if there are none', () => {
    expect(moveOf([member('a', { state: 'done' }), member('b', { state: 'dropped' })])).toEqual({ kind: 'complete' });
    expect(moveOf([])).toEqual({ kind: 'complete' });
  });
});

interface Run {
  readonly members: readonly MemberFacts[];
  readonly end: CampaignAction;
}

/** Simulates a campaign: each turn starts what may start, and ends one running change with success or failure. */
const play = (
  fleet: readonly MemberFacts[],
  pace: CampaignPace,
  badIds: ReadonlySet<string>,
  seen: (now: readonly MemberFacts[]) => void,
): Run => {
  let members = fleet;
  for (let turn = 0; turn < 1_000; turn += 1) {
    const move = moveOf(members, pace);
    if (move.kind === 'stop' || move.kind === 'complete') return { members, end: move };
    const beginning = new Set(begun(move));
    members = members.map((one) => (beginning.has(one.id) ? { ...one, state: 'under-way', begunAt: NOON } : one));
    seen(members);
    const [ending] = members.filter(({ state }) => state === 'under-way').toReversed();
    if (!ending) throw new Error('nothing is under way, and nothing begins');
    const state = badIds.has(ending.id) ? 'failed' : 'done';
    members = members.map((one) => (one.id === ending.id ? { ...one, state, finding: failure } : one));
  }
  throw new Error('it never ends');
};

const games = anyPace.chain((pace) =>
  fc.tuple(fc.constant(pace), anyFleet(pace), fc.array(fc.integer({ min: 0, max: 59 }), { maxLength: 2 })),
);

describe('any campaign', () => {
  it('never has more under way at once than its pace allows', async () => {
    await fc.assert(
      fc.property(games, ([pace, fleet]) => {
        play(fleet, pace, new Set(), (members) => {
          const most = (of: (flight: InFlight) => string | null): number =>
            Math.max(...[...Map.groupBy(inFlightOf(members), of).values()].map(({ length }) => length));
          expect(most(({ arbiterId }) => arbiterId)).toBeLessThanOrEqual(pace.perArbiter);
          expect(most(({ customerId }) => customerId)).toBeLessThanOrEqual(pace.perCustomer);
        });
      }),
      { numRuns: 200 },
    );
  });

  it('changes everything when nothing fails', async () => {
    await fc.assert(
      fc.property(games, ([pace, fleet]) => {
        const { members, end } = play(fleet, pace, new Set(), () => undefined);
        expect(end.kind).toBe('complete');
        expect(members.every(({ state }) => state === 'done')).toBe(true);
      }),
      { numRuns: 200 },
    );
  });

  it('starts no later wave after a failure', async () => {
    await fc.assert(
      fc.property(games, ([pace, fleet, bad]) => {
        const badIds = new Set(bad.map((index) => `c${index}`).filter((id) => fleet.some((one) => one.id === id)));
        const { members, end } = play(fleet, pace, badIds, () => undefined);
        expect(end.kind).toBe(badIds.size > 0 ? 'stop' : 'complete');
        const failedIn = Math.min(...members.filter(({ state }) => state === 'failed').map(({ wave }) => wave));
        expect(members.filter(({ wave, state }) => wave > failedIn && state !== 'waiting')).toEqual([]);
      }),
      { numRuns: repeats(300) },
    );
  });
});
