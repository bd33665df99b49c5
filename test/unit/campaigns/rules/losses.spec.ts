import { describe, expect, it } from 'vitest';
import { lossesBy as lossesAt, type VoteChange } from '../../../../src/campaigns/rules/losses.ts';
import { MINUTE_MS, SECOND_MS } from '../../../../src/kernel/time.ts';
import { later, member, NOON } from './members.ts';

const change = (at: number, other: Partial<VoteChange> = {}): VoteChange => ({
  clusterId: 'x',
  clusterName: 'north',
  arbiterId: 'arbiter',
  at: later(at),
  presence: 'absent',
  ...other,
});
const underWay = member('a', { state: 'under-way', begunAt: NOON });
const ended = member('a', { state: 'done', begunAt: NOON, endedAt: later(10 * SECOND_MS) });

/** Long after all events. */
const lossesBy = (...[members, changes]: [Parameters<typeof lossesAt>[0], Parameters<typeof lossesAt>[1]]) =>
  lossesAt(members, changes, later(60 * MINUTE_MS));

describe('the votes that a campaign may have cost', () => {
  it('include any customer’s votes lost while a target on the same arbiter was being changed', () => {
    expect(lossesBy([underWay], [change(SECOND_MS)])).toMatchObject([
      { code: 'vote_lost_during_campaign', subject: 'north', params: { clusterId: 'x' } },
    ]);
  });

  it('do not reveal the cluster names of other customers', () => {
    const [loss] = lossesBy([underWay], [change(SECOND_MS, { isForeign: true })]);
    expect(loss).toMatchObject({ code: 'vote_lost_during_campaign', subject: 'another cluster' });
    expect(JSON.stringify(loss)).not.toMatch(/north|"x"/);
  });

  it('include votes lost within two minutes after a change', () => {
    expect(lossesBy([ended], [change(10 * SECOND_MS + 2 * MINUTE_MS)])).toHaveLength(1);
    expect(lossesBy([ended], [change(10 * SECOND_MS + 2 * MINUTE_MS + 1)])).toEqual([]);
  });

  it('exclude votes lost earlier, on another arbiter, or before any change began', () => {
    expect(lossesBy([underWay], [change(-1)])).toEqual([]);
    expect(lossesBy([underWay], [change(SECOND_MS, { arbiterId: 'another' })])).toEqual([]);
    expect(lossesBy([member('a')], [change(SECOND_MS)])).toEqual([]);
  });

  it.each(['present', 'degraded', 'unknown'] as const)('exclude votes that are %s', (presence) => {
    expect(lossesBy([underWay], [change(SECOND_MS, { presence })])).toEqual([]);
  });

  it('exclude votes that returned within ten seconds, as after a device restart', () => {
    const back = (at: number) => change(at, { presence: 'present' });
    expect(lossesBy([underWay], [change(1_000), back(10_999)])).toEqual([]);
    expect(lossesBy([underWay], [change(1_000), back(11_000)])).toHaveLength(1);
    expect(lossesAt([underWay], [change(1_000)], later(10_999))).toEqual([]);
    expect(lossesAt([underWay], [change(1_000)], later(11_000))).toHaveLength(1);
    expect(lossesBy([underWay], [change(1_000), change(2_000, { clusterId: 'y', presence: 'present' })])).toHaveLength(
      1,
    );
  });

  it('exclude votes that returned within forty seconds of a qnetd restart, which interrupts all its votes', () => {
    const arbiter = member('qnetd', { clusterId: null, state: 'under-way', begunAt: NOON });
    const back = (at: number) => change(at, { presence: 'present' });
    expect(lossesBy([arbiter], [change(1_000), back(40_999)])).toEqual([]);
    expect(lossesBy([arbiter], [change(1_000), back(41_000)])).toHaveLength(1);
    // The last clusters' changes have ended just before it begins.
    expect(lossesBy([arbiter, ended], [change(1_000), back(40_999)])).toEqual([]);
    expect(lossesBy([ended], [change(1_000), back(40_999)])).toHaveLength(1);
  });

  it('are sorted by the time of the loss', () => {
    const losses = lossesBy([underWay], [change(2_000, { clusterId: 'y' }), change(1_000, { clusterId: 'z' })]);
    expect(losses.map(({ params }) => params['clusterId'])).toEqual(['z', 'y']);
  });
});
