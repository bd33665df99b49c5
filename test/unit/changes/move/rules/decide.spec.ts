import { describe, expect, it } from 'vitest';
import { decideMove, type MovingSituation } from '../../../../../src/changes/kinds/move/rules/decide.ts';
import { placeOf } from '../../../../../src/corosync/qnetd/instance-place.ts';
import { quorumOf } from '../../../../../src/votes/rules/arithmetic.ts';
import { anyError } from '../../../any-finding.ts';
import { onboarded, onEach, withText } from '../../offboard/rules/situations.ts';
import { healthy } from '../../onboard/rules/situations.ts';

const OWN = { port: 5410, place: placeOf({ customerId: 'acme', port: 5410 }) };

/** A healthy cluster on a shared qnetd, whose customer also has a prepared dedicated one. */
const situation = (nodeCount = 2, kind: 'corosync' | 'pve' = 'corosync'): MovingSituation => {
  const there = onEach(() => ({ database: 'link nssdb.umpire-1' }))(onboarded({ nodeCount, kind }));
  return { ...there, to: { ...healthy({ nodeCount }).arbiter, ...OWN }, namesThere: ['other'] };
};
const codes = (wrong: MovingSituation) =>
  decideMove(wrong)
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ code }) => code);

describe('a move to another instance', () => {
  it.each([
    [2, 'corosync'],
    [3, 'corosync'],
    [4, 'corosync'],
    [8, 'corosync'],
    [2, 'pve'],
  ] as const)('of %i nodes (%s) changes the port, and the version (invariant 13)', (nodeCount, kind) => {
    const { decision } = decideMove(situation(nodeCount, kind));
    const line = /^( *)host: .*\n/m;
    expect(decision?.after.text.replace('config_version: 9', 'config_version: 8')).toBe(
      decision?.before.text.replace(line, (host, blanks: string) => `${host}${blanks}port: 5410\n`),
    );
    expect(decision?.restored.text).toBe(decision?.before.text.replace('config_version: 8', 'config_version: 10'));
  });

  it.each([2, 3, 4, 5, 6, 7, 8])(
    'of %i nodes requires a majority of the expected votes from the nodes alone (invariants 2, 4)',
    (nodeCount) => {
      const moving = situation(nodeCount);
      const { decision, quorum } = decideMove(moving);
      expect(decision?.votes).toBe(quorumOf(nodeCount + (moving.device?.votes ?? 0)));
      expect(decision?.votes).toBeLessThanOrEqual(nodeCount);
      expect(quorum?.after).toEqual(quorum?.now);
    },
  );

  it('restores the original file when moving back, except for its version (invariant 13)', () => {
    const { before, after } = decideMove(situation()).decision ?? {};
    const there = withText(() => after?.text ?? '')(onboarded());
    const runs = onEach(() => ({ runningVersion: '9', database: 'link nssdb.umpire-2' }))(there);
    const shared = healthy().arbiter;
    const moved = { ...runs, arbiter: { ...runs.arbiter, ...OWN }, to: shared, namesThere: [] };
    expect(decideMove(moved).decision?.after.text).toBe(
      before?.text.replace('config_version: 8', 'config_version: 10'),
    );
  });

  it.each<[string, (moving: MovingSituation) => MovingSituation, string]>([
    [
      'a cluster without a device',
      (one) => ({ ...one, cluster: { ...one.cluster, onboarded: false } }),
      'not_onboarded',
    ],
    [
      'an instance that is not prepared',
      (one) => ({ ...one, to: { ...one.to, prepared: false } }),
      'arbiter_not_prepared',
    ],
    [
      'an instance that cannot be probed',
      (one) => ({ ...one, to: { ...one.to, found: { unreachable: anyError('ssh_unreachable', 'north', 'Away.') } } }),
      'ssh_unreachable',
    ],
    [
      'a file whose device is somebody else’s',
      (one) => ({
        ...one,
        ...withText((text) => text.replace(/host: .*/, 'host: 192.0.2.99'))(onboarded()),
        to: one.to,
        namesThere: [],
      }),
      'device_differs',
    ],
    [
      'a name that an unconnected cluster already has there, in different case',
      (one) => ({ ...one, namesThere: ['other', one.cluster.name.toUpperCase()] }),
      'name_taken',
    ],
    [
      'a node whose database is not ours',
      (one) => ({ ...one, ...onEach(() => ({ database: 'directory' }), 2)(onboarded()) }),
      'foreign_nss_database',
    ],
  ])('is refused for %s (invariant 3)', (_, wrong, code) => {
    const moving = wrong(situation());
    expect(codes(moving)).toContain(code);
    expect(decideMove(moving).decision).toBeNull();
  });
});
