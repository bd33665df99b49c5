import { describe, expect, it } from 'vitest';
import { exposureOf, type Candidate } from '../../../src/reports/exposure/rules/exposure.ts';
import { anyError } from '../any-finding.ts';

type Vote = NonNullable<Candidate['vote']>;

/** @param findings each a code, with the node after a space */
const pair = (findings: string[], vote: Partial<Vote> = {}, more: Partial<Candidate> = {}): Candidate => ({
  isOnboarded: true,
  nodeCount: 2,
  isArbiterInside: false,
  vote: {
    ...{ state: 'at-risk', presence: 'absent', lossesWithArbiter: 1, lossesWithoutArbiter: 0, ...vote },
    findings: findings.map((text) => anyError(text.split(' ')[0] ?? '', text.split(' ')[1] ?? 'duo', '')),
  },
  ...more,
});
const OK = { state: 'ok', presence: 'present' } as const;
const ONE_LEFT = { presence: 'degraded', lossesWithArbiter: 0 } as const;
const FATAL = 'one_failure_from_loss';

describe('who would not survive the next failure', () => {
  it.each<[string, Candidate, string, string[]?]>([
    [
      'a quorate cluster whose views contradict each other',
      pair(['memberships_differ'], { presence: 'degraded', lossesWithArbiter: null, lossesWithoutArbiter: null }),
      'unknown inspect',
    ],
    [
      'qnetd is down, before the nodes have noticed',
      pair(['qnetd_down'], { presence: 'degraded' }),
      'exposed start-qnetd',
    ],
    ['qnetd is down', pair([FATAL, 'device_not_connected a', 'qnetd_down']), 'exposed start-qnetd'],
    ['a device is down', pair([FATAL, 'qdevice_down b', 'client_absent b']), 'exposed start-qdevice', ['b']],
    ['the line is down', pair([FATAL, 'cluster_absent_at_arbiter']), 'exposed repair-connection'],
    [
      'a node is off',
      pair([FATAL, 'node_offline b', 'node_unreachable b', 'client_absent b'], ONE_LEFT),
      'exposed bring-node-back',
      ['b'],
    ],
    [
      'only corosync is down',
      pair([FATAL, 'node_offline b', 'corosync_down b'], ONE_LEFT),
      'exposed start-corosync',
      ['b'],
    ],
    [
      'the vote is cheaper than the fourth node',
      pair([FATAL, 'node_offline d', 'qnetd_down'], {}, { nodeCount: 4 }),
      'exposed start-qnetd',
    ],
    ['the arbiter is a guest', pair([], OK, { isArbiterInside: true }), 'exposed move-arbiter'],
    ['quorum is lost', pair(['quorum_lost'], { state: 'lost' }), 'stopped inspect'],
    ['reports are missing', pair([], { state: 'unknown', presence: 'unknown' }), 'unknown restore-monitoring'],
    ['reports have expired', pair([], OK, { vote: null }), 'unknown restore-monitoring'],
    ['two nodes are not onboarded', pair([], {}, { isOnboarded: false, vote: null }), 'unprotected onboard'],
  ])('lists a cluster if %s', (_, candidate, expected, nodes = []) => {
    const [exposure, fix] = expected.split(' ');
    expect(exposureOf(candidate)).toEqual({ exposure, fix, nodes });
  });

  it.each<[string, Candidate]>([
    ['it is healthy', pair([], OK)],
    ['its problem costs no vote', pair(['config_versions_differ'], { presence: 'degraded' })],
    [
      'four nodes only lack the arbiter',
      pair(['qnetd_down'], { lossesWithArbiter: 1, lossesWithoutArbiter: 1 }, { nodeCount: 4 }),
    ],
    ['three nodes are not onboarded', pair([], {}, { isOnboarded: false, nodeCount: 3, vote: null })],
  ])('leaves a cluster out if %s', (_, candidate) => {
    expect(exposureOf(candidate)).toBeNull();
  });
});
