import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isOver, REBUILD_PACE, type MemberFacts } from '../../../../src/campaigns/rules/campaign.ts';
import { nextFailoverMove, withRetry, type FailoverSituation } from '../../../../src/campaigns/rules/failover.ts';
import type { CampaignAction } from '../../../../src/campaigns/rules/next-move.ts';
import { error } from '../../../../src/kernel/finding.ts';
import { inFlightOf, later, member, NOON } from './members.ts';

const qnetd = (customerId: string | null, state: MemberFacts['state'] = 'waiting'): MemberFacts =>
  member(`qnetd ${customerId}`, { clusterId: null, customerId, state });
const cluster = (customerId: string, state: MemberFacts['state'] = 'waiting'): MemberFacts =>
  member(`cluster ${customerId}`, { customerId, state });
const customers = (length: number): string[] => Array.from({ length }, (_, at) => String(at));

/** By default, each cluster uses the qnetd of its customer. */
const moveOf = (members: readonly MemberFacts[], rest: Partial<FailoverSituation> = {}): CampaignAction =>
  nextFailoverMove({
    campaignId: 'id',
    members,
    pace: REBUILD_PACE,
    inFlight: inFlightOf(members),
    now: NOON,
    qnetdOwners: new Map(members.map(({ id, customerId }) => [id, customerId])),
    withoutPermit: new Set(),
    ...rest,
  });
const begun = (move: CampaignAction): string[] => (move.kind === 'begin' ? move.members.map(({ id }) => id) : []);
const stopFor = (qnetds: number, clusters: number) => ({
  kind: 'stop',
  because: { code: 'failover_incomplete', params: { qnetds, clusters } },
});

describe('the next move of a failover', () => {
  it('lets a cluster follow its own qnetd, while others start or have failed', () => {
    const qnetds = [qnetd('a', 'failed'), qnetd('b', 'under-way'), qnetd('c', 'done'), qnetd('d')];
    expect(begun(moveOf([...qnetds, ...['a', 'b', 'c', 'd'].map((id) => cluster(id))]))).toEqual([
      'qnetd d',
      'cluster c',
    ]);
  });

  it('lets a cluster wait for the shared qnetd, even if its customer has another', () => {
    const qnetdOwners = new Map([['cluster a', null]]);
    expect(moveOf([qnetd(null, 'under-way'), qnetd('a', 'done'), cluster('a')], { qnetdOwners }).kind).toBe('wait');
    expect(begun(moveOf([qnetd(null, 'done'), qnetd('a', 'failed'), cluster('a')], { qnetdOwners }))).toHaveLength(1);
  });

  it('starts six qnetds at once, and moves three clusters until one has arrived, then forty', () => {
    const clusters = customers(100).map((id) => cluster(id));
    expect(begun(moveOf(customers(100).map((id) => qnetd(id))))).toHaveLength(6);
    expect(begun(moveOf([cluster('x', 'refused'), ...clusters]))).toHaveLength(3);
    expect(begun(moveOf([cluster('x', 'done'), ...clusters]))).toHaveLength(40);
  });

  it('stops when the first moves of three customers have failed (invariant 20)', () => {
    const failed = customers(3).map((id) => cluster(id, 'failed'));
    expect(moveOf([...failed, cluster('x')])).toMatchObject(stopFor(0, 4));
    expect(begun(moveOf([...failed.slice(1), cluster('x')]))).toEqual(['cluster x']);
    expect(begun(moveOf([...failed, cluster('y', 'done'), cluster('x')]))).toEqual(['cluster x']);
  });

  it('goes on beside a cluster without a window, and then waits for that', () => {
    const withoutPermit = new Set(['cluster a']);
    expect(begun(moveOf([cluster('a'), cluster('b')], { withoutPermit }))).toEqual(['cluster b']);
    expect(moveOf([cluster('a'), cluster('b', 'done')], { withoutPermit }).kind).toBe('wait');
  });

  it('reports a failure although other members wait for a person', () => {
    const finding = error('change_in_progress', 'b', { reason: 'frozen', jobId: 'job', detail: '' });
    const members = [qnetd('c', 'failed'), cluster('a'), { ...cluster('b'), finding, notBefore: later(1) }];
    expect(moveOf(members, { withoutPermit: new Set(['cluster a']) })).toMatchObject(stopFor(1, 2));
  });

  it('tries a member three times, with pauses', () => {
    const second = withRetry(qnetd('a', 'failed'), NOON);
    expect([moveOf([second]).kind, moveOf([second], { now: later(2_000) }).kind]).toEqual(['wait', 'begin']);
    const third = withRetry({ ...second, state: 'refused' }, NOON);
    expect(third).toMatchObject({ state: 'waiting', notBefore: later(10_000), jobId: null });
    expect(moveOf([withRetry({ ...third, state: 'failed' }, NOON)])).toMatchObject(stopFor(1, 0));
  });

  it('moves every cluster whose qnetd starts, and no other, in any order of events (invariant 32)', async () => {
    await fc.assert(
      fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 20 }), fc.gen(), (starts, chance) => {
        const ids = customers(starts.length);
        let members = [...ids.map((id) => qnetd(id)), ...ids.map((id) => cluster(id))];
        const change = (changed: MemberFacts): void =>
          void (members = members.map((one) => (one.id === changed.id ? changed : one)));
        let move = moveOf(members);
        for (let now = NOON; move.kind === 'begin' || move.kind === 'wait'; move = moveOf(members, { now })) {
          for (const one of move.kind === 'begin' ? move.members : []) {
            if (one.clusterId !== null) expect(members[Number(one.customerId)]?.state).toBe('done');
            change({ ...one, state: 'under-way' });
          }
          const working = members.filter(({ state }) => state === 'under-way');
          const ending = working[chance(fc.nat) % working.length];
          const isDone = ending?.clusterId !== null || starts[Number(ending.customerId)];
          if (ending) change(withRetry({ ...ending, state: isDone ? 'done' : 'failed' }, now));
          now = later(now - NOON + 1_000);
        }
        const failed = starts.filter((isStarted) => !isStarted).length;
        expect(members.slice(starts.length).map(isOver)).toEqual(starts);
        expect(move).toMatchObject(failed === 0 ? { kind: 'complete' } : stopFor(failed, failed));
      }),
    );
  });
});
