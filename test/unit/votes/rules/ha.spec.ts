import { describe, expect, it } from 'vitest';
import { haSymptoms } from '../../../../src/alerts/rules/cluster-symptoms.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews, NodeView } from '../../../../src/votes/rules/views.ts';
import { anyError } from '../../any-finding.ts';
import { addressOf, NOW, unreachable, withHaPause, withoutPveCluster, world } from './worlds.ts';

const frozenOn = (node: string, isDisarmed = false) => ({ isDisarmed, frozenGuests: [{ id: 'vm:101', node }] });
const FROZEN = frozenOn(addressOf(2));
const DISARMED = { isDisarmed: true, frozenGuests: [] };
const SURVIVOR = world({ nodeCount: 2, down: [2] });
const SPLIT = world({ nodeCount: 2, partitions: [[1], [2]] });

const refusingLogin = (view: NodeView): NodeView =>
  'unreachable' in view ? { ...view, unreachable: anyError('ssh_authentication_failed', '', 'Refused.') } : view;
const frozenIn = (evidence: ClusterViews) => voteState(evidence).findings.find(({ code }) => code === 'guests_frozen');
const verdictsOn = (evidence: ClusterViews): string[] =>
  haSymptoms({ ...voteState(evidence), clusterName: 'duo', judgedAt: NOW }).map(({ verdict }) => verdict);

describe('guests that HA has frozen (invariant 37)', () => {
  it('come with a command for the survivor', () => {
    const evidence = withHaPause(1, FROZEN)(SURVIVOR);
    expect(frozenIn(evidence)).toMatchObject({
      message: expect.stringMatching(/make sure that 10.77.1.2 is powered off.* run "guests='vm:101'; /),
      params: { host: addressOf(1), guests: ['vm:101'] },
    });
    expect(verdictsOn(evidence)).toEqual(['bad', 'fine']);
  });

  it('are recovered only by an armed HA, so the command arms it first', () => {
    const finding = frozenIn(withHaPause(1, frozenOn(addressOf(2), true))(SURVIVOR));
    expect(finding?.params['command']).toMatch(/^ha-manager crm-command arm-ha; guests=/);
  });

  it('come without a command while their node answers, because they may run there (invariant 40)', () => {
    const finding = frozenIn(withHaPause(1, FROZEN)(SPLIT));
    expect(finding?.params).toEqual({ guests: ['vm:101'], nodes: [addressOf(2)] });
    expect(finding?.message).not.toContain('ha-manager');
  });

  it.each([
    ['is a member', unreachable(2)(world({ nodeCount: 2 }))],
    ['is connected to the arbiter', unreachable(2)(SPLIT)],
    ['refuses the login', { ...SURVIVOR, nodes: SURVIVOR.nodes.map(refusingLogin) }],
  ])('come without a command if their node cannot be read, but %s (invariant 40)', (_, evidence) => {
    expect(frozenIn(withHaPause(1, FROZEN)(evidence))?.params).toEqual({ guests: ['vm:101'], nodes: [addressOf(2)] });
  });

  it('do not count if only a node without quorum reports them', () => {
    expect(frozenIn(withHaPause(2, frozenOn(addressOf(1)))(SPLIT))).toBeUndefined();
  });

  it('are still reported after their node was removed, but leave the vote ok', () => {
    const evidence = withHaPause(1, frozenOn('removed'))(world({ nodeCount: 2 }));
    expect([voteState(evidence).state, verdictsOn(evidence)]).toEqual(['ok', ['bad', 'fine']]);
  });
});

describe('HA that is disarmed', () => {
  it('leaves the vote ok, which a job has to confirm meanwhile', () => {
    const evidence = withHaPause(2, DISARMED)(world({ nodeCount: 2 }));
    expect([voteState(evidence).state, verdictsOn(evidence)]).toEqual(['ok', ['fine', 'bad']]);
  });

  it.each([
    ['no node has quorum', world({ nodeCount: 2, down: [2], arbiter: 'down' })],
    ['no node answers', world({ nodeCount: 2, down: [1, 2] })],
    ['/etc/pve is empty', withoutPveCluster(1)(SURVIVOR)],
  ])('is not taken for armed while %s', (_, evidence) => {
    expect(verdictsOn(evidence)).toEqual(['unclear', 'unclear']);
  });
});
