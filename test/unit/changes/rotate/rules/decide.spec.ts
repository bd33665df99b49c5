import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import { seenNodes } from '../../../../../src/changes/rules/gates/situation.ts';
import { quorumOf } from '../../../../../src/votes/rules/arithmetic.ts';
import { serverFindings, type ServerSituation } from '../../../../../src/changes/kinds/rotate/rules/decide-server.ts';
import { decideRotation } from '../../../../../src/changes/kinds/rotate/rules/decide.ts';
import type { RotationSituation } from '../../../../../src/changes/kinds/rotate/rules/decide.ts';
import { anyError } from '../../../any-finding.ts';
import { ARBITER, healthy } from '../../onboard/rules/situations.ts';
import { onNodes, whole } from './situations.ts';

const codesOf = (findings: readonly Finding[]): string[] =>
  findings.filter(({ severity }) => severity === 'error').map(({ code }) => code);

describe('the rotation of a healthy cluster', () => {
  it.each([2, 3, 4, 7])(
    'of %i nodes is allowed, changes no vote count, and requires quorum without the device (invariant 2)',
    (nodeCount) => {
      const situation = whole({ nodeCount });
      const { decision, findings, quorum } = decideRotation(situation);
      expect(codesOf(findings)).toEqual([]);
      expect(decision?.votes).toBe(quorumOf(nodeCount + (situation.device?.votes ?? 0)));
      expect(quorum?.after).toEqual(quorum?.now);
      expect(quorum?.afterWithoutQdevice.qdeviceVotes).toBe(0);
    },
  );

  it('is allowed on Proxmox VE', () => {
    expect(decideRotation(whole({ kind: 'pve' })).decision).not.toBeNull();
  });

  it('is allowed while a device casts no vote: a new certificate may be what it lacks', () => {
    const [, second] = seenNodes(whole().nodes);
    if (second?.facts.device.kind !== 'known') throw new Error('no device in this world');
    const { value } = second.facts.device;
    const device = { kind: 'known', value: { ...value, net: { ...value.net, state: 'connecting' } } } as const;
    expect(codesOf(decideRotation(onNodes({ device }, second.id)(whole())).findings)).toEqual([]);
  });
});

describe('the proof', () => {
  const proofs = (situation: RotationSituation) => [...(decideRotation(situation).decision?.proofs.values() ?? [])];

  it('defaults to a handshake, with a restart only on a node that lacks the tools', () => {
    expect(proofs(whole())).toEqual(['handshake', 'handshake']);
    const lacking = onNodes({ canTry: false }, 'node-2')(whole());
    expect(proofs(lacking)).toEqual(['handshake', 'restart']);
    expect(decideRotation(lacking).findings).toMatchObject([
      { code: 'proof_by_restart', severity: 'info', subject: '10.77.1.2' },
    ]);
  });

  it('is the requested one, or the rotation is refused', () => {
    expect(proofs({ ...whole(), proof: 'restart' })).toEqual(['restart', 'restart']);
    const wished = onNodes({ canTry: false }, 'node-1')({ ...whole(), proof: 'handshake' });
    expect(codesOf(decideRotation(wished).findings)).toEqual(['proof_not_possible']);
  });
});

describe('a rotation is refused', () => {
  it.each<[string, RotationSituation, string]>([
    [
      'for a cluster that was never onboarded',
      { ...whole(), cluster: { ...whole().cluster, onboarded: false } },
      'not_onboarded',
    ],
    ['if a stock database is installed', whole({}, 'database'), 'foreign_nss_database'],
    ['if the link was replaced', whole({}, 'link /root/nssdb'), 'foreign_nss_database'],
    ['if the probe did not report the database', whole({}, 'unknown'), 'foreign_nss_database'],
    ['if the database is missing', whole({}, 'absent'), 'foreign_nss_database'],
    ['on a skewed clock (invariant 19)', onNodes({ clockOffsetMs: 31_000 }, 'node-2')(whole()), 'clock_skew'],
    ['on an unknown clock (invariant 19)', onNodes({ clockOffsetMs: null }, 'node-1')(whole()), 'clock_unknown'],
    ['on a full disk', onNodes({ freeKiB: 10 }, 'node-1')(whole()), 'disk_full'],
    ['with a node that is dead (invariant 3)', whole({ nodeCount: 4, dead: [4] }), 'node_set_differs'],
    [
      'with a node that cannot be reached (invariant 3)',
      {
        ...whole(),
        nodes: whole().nodes.map((node) => ({
          ...node,
          found: { unreachable: anyError('ssh_unreachable', node.address, 'Away.') },
        })),
      },
      'ssh_unreachable',
    ],
    [
      'with an arbiter that cannot be reached',
      {
        ...whole(),
        arbiter: { ...whole().arbiter, found: { unreachable: anyError('ssh_unreachable', 'north', 'Away.') } },
      },
      'ssh_unreachable',
    ],
    [
      'if a device is down',
      onNodes({ device: { kind: 'down', finding: anyError('qdevice_down', '', 'Down.') } }, 'node-1')(whole()),
      'qdevice_down',
    ],
    [
      'if the device uses another arbiter',
      { ...whole(), arbiter: { ...whole().arbiter, address: '10.77.0.9' } },
      'device_differs',
    ],
  ])('%s', (_, situation, code) => {
    const { decision, findings } = decideRotation(situation);
    expect(codesOf(findings)).toContain(code);
    expect(decision).toBeNull();
  });
});

describe('a new server certificate', () => {
  const arbiter = healthy().arbiter;
  const situation: ServerSituation = { arbiter, connected: [], proof: 'auto' };
  const facts = 'facts' in arbiter.found ? arbiter.found.facts : null;
  if (!facts) throw new Error('no arbiter in this world');
  const showing = (change: Partial<typeof facts>): ServerSituation => ({
    ...situation,
    arbiter: { ...arbiter, found: { facts: { ...facts, ...change } } },
  });

  it('is allowed if qnetd is ours, answers, and serves no cluster that could lose quorum', () => {
    expect(codesOf(serverFindings(situation))).toEqual([]);
  });

  it.each<[string, ServerSituation, string]>([
    ['to be proven by a handshake', { ...situation, proof: 'handshake' }, 'proof_not_possible'],
    [
      'for an arbiter that was never prepared',
      { ...situation, arbiter: { ...arbiter, prepared: false } },
      'arbiter_not_prepared',
    ],
    ['if another database is installed', showing({ database: 'database' }), 'foreign_nss_database'],
    ['on a skewed clock (invariant 19)', showing({ clockOffsetMs: -45_000 }), 'clock_skew'],
    [
      'if qnetd is down',
      showing({ status: { kind: 'down', finding: anyError('qnetd_down', '', 'Down.') } }),
      'qnetd_down',
    ],
    ['if qnetd has just come back', showing({ signs: [{ kind: 'young-qnetd', detail: '3' }] }), 'qnetd_restarting'],
    [
      'if qnetd does not list its clients',
      showing({ clusters: { kind: 'unknown', finding: anyError('qnetd_unreadable', '', 'What?') } }),
      'qnetd_unreadable',
    ],
    [
      'while a stranger is connected (invariant 5)',
      { ...situation, connected: [{ name: 'visitor', nodes: null }] },
      'restart_impact_unknown',
    ],
    [
      'for an arbiter that cannot be reached',
      {
        ...situation,
        arbiter: { ...ARBITER, prepared: true, found: { unreachable: anyError('ssh_unreachable', 'north', 'Away.') } },
      },
      'ssh_unreachable',
    ],
  ])('is refused %s', (_, wrong, code) => {
    expect(codesOf(serverFindings(wrong))).toEqual([code]);
  });
});
