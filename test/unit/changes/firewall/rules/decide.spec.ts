import { describe, expect, it } from 'vitest';
import { decideFirewall, type FirewallSituation } from '../../../../../src/changes/steps/port/rules/decide-firewall.ts';
import { anyError } from '../../../any-finding.ts';
import { NODES, instanceSeen } from '../../../conformance/rules/seen.ts';

const { clusters, facts } = instanceSeen();

const decided = (change: Partial<FirewallSituation> = {}) =>
  decideFirewall({
    arbiter: 'north',
    port: 5410,
    clusters,
    connected: facts.clusters,
    waysIn: [],
    further: [],
    ...change,
  });
const codes = (change: Partial<FirewallSituation>) => decided(change).findings.map(({ code }) => code);

describe('a firewall admits', () => {
  it('registered nodes, at every known address', () => {
    const [first, second] = clusters[0]?.nodes ?? [];
    const heard = [
      { nodeId: 1, addresses: [...(first?.addresses ?? []), '2001:DB8::1'] },
      { nodeId: 2, addresses: [...(second?.addresses ?? []), 'pve2.example'] },
    ];
    expect(decided({ clusters: [{ name: 'c1', nodes: heard }] }).admitted).toEqual([...NODES, '2001:db8::1']);
  });

  it('of a routed node no private address, unless it has connected from there (invariant 33)', () => {
    const nodes = [
      { nodeId: 1, addresses: ['192.168.1.11', 'fd00::11', '2001:db8::11'], isRouted: true },
      { nodeId: 2, addresses: ['127.0.0.1', '172.16.0.12', '10.8.0.12'], isRouted: true },
    ];
    const site = { clusters: [{ name: 'c1', nodes }], connected: { kind: 'known', value: [] } } as const;
    const { admitted } = decided({ ...site, waysIn: ['203.0.113.7', '10.8.0.12'] });
    expect(admitted).toEqual(['10.8.0.12', '2001:db8::11', '203.0.113.7']);
  });

  it('additional addresses that a user names, and reports them', () => {
    const { admitted, findings } = decided({ further: ['203.0.113.7'] });
    expect(admitted).toContain('203.0.113.7');
    expect(findings).toMatchObject([{ code: 'firewall_admits', severity: 'info', params: { port: 5410, admitted } }]);
  });

  it('the last source address of an offline node', () => {
    const away = { connected: { kind: 'known', value: [] }, waysIn: [NODES[0] ?? '', '203.0.113.7'] } as const;
    expect(decided(away)).toMatchObject({ admitted: [...NODES, '203.0.113.7'], keepsOthers: false });
  });

  it('already admitted addresses while the source address of a node is unknown', () => {
    const { keepsOthers, findings } = decided({ waysIn: [NODES[0] ?? '', null] });
    expect(keepsOthers).toBe(true);
    expect(findings).toMatchObject([
      { code: 'firewall_admits', message: expect.stringContaining('already admitted stay admitted') },
    ]);
  });
});

describe('a firewall is refused', () => {
  it('while a node is connected from elsewhere, unless a user has named that address', () => {
    const [first, second] = clusters[0]?.nodes ?? [];
    const elsewhere = { name: 'c1', nodes: [{ nodeId: 1, addresses: ['192.0.2.1'] }, ...(second ? [second] : [])] };
    expect(codes({ clusters: [elsewhere] })).toEqual(['firewall_shuts_out']);
    expect(codes({ clusters: [elsewhere], further: ['203.0.113.7'] })).toEqual(['firewall_shuts_out']);
    expect(codes({ clusters: [elsewhere], further: first?.addresses ?? [] })).toEqual(['firewall_admits']);
  });

  it('while an unknown client is connected, even from an address that a user has named', () => {
    expect(codes({ clusters: [{ name: 'other', nodes: [] }], further: NODES })).toEqual(['firewall_shuts_out']);
  });

  it('while qnetd does not list its clients', () => {
    const finding = anyError('qnetd_down', 'north', 'qnetd does not run.');
    expect(codes({ connected: { kind: 'down', finding } })).toEqual(['qnetd_down']);
  });

  it('if a node has no usable address, unless a user names one', () => {
    const byName = [{ name: 'new', nodes: [{ nodeId: null, addresses: ['pve1.example'] }] }];
    const nobody = { connected: { kind: 'known', value: [] }, clusters: byName } as const;
    expect(codes(nobody)).toEqual(['node_address_unknown']);
    expect(codes({ ...nobody, further: ['198.51.100.1'] })).toEqual(['firewall_admits']);
  });
});
