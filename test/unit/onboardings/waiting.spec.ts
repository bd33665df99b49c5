import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MINUTE_MS, type Instant } from '../../../src/kernel/time.ts';
import { groupHosts, isComplete, type WaitingHost } from '../../../src/onboardings/waiting/rules/groups.ts';
import { holdOf, type RecordedNode } from '../../../src/onboardings/waiting/rules/holds.ts';
import { evaluateGroup, isReadingDue } from '../../../src/onboardings/waiting/rules/state.ts';

const NOW = 1_800_000_000_000 as Instant;

/** @param sees for each node, from id 1 on, the host whose key this one sees there */
const host = (id: string, name: string, self: number, sees: readonly (string | null)[]): WaitingHost => {
  const nodes = sees.map((key, at) => ({
    nodeId: at + 1,
    name: `pve${at + 1}`,
    isMember: key !== null,
    hostKeys: key ? [key] : [],
  }));
  const reading = { at: NOW, cluster: { name, self, nodes }, findings: [] };
  return { id, fingerprint: id, hostname: `pve${self}`, isConnected: true, reading };
};

const site = (id: string, name: string, size = 2): WaitingHost[] => {
  const ids = Array.from({ length: size }, (_, at) => `${id}${at + 1}`);
  return ids.map((own, at) =>
    host(
      own,
      name,
      at + 1,
      ids.map((other) => (other === own ? null : other)),
    ),
  );
};

const states = (hosts: readonly WaitingHost[], recorded: readonly RecordedNode[] = []) => {
  const groups = groupHosts(hosts);
  return groups.map((group) => {
    const { state, findings } = evaluateGroup(group, holdOf(group, groups, recorded), null);
    const why = findings.map(({ code, params }) => params['reason'] ?? code);
    return [group.hosts.map(({ id }) => id).join('+'), state, ...why].join(' ');
  });
};

describe('hosts that wait', () => {
  it('form their own clusters in any order, whatever strangers claim (invariant 33)', async () => {
    const sites = [site('a', 'north'), site('b', 'north'), site('c', 'south', 3)];
    const keys = [...sites.flat().map(({ id }) => id), 'x0', 'x1', 'x2'];
    const claim = fc.tuple(
      fc.constantFrom('north', 'south'),
      fc.integer({ min: 1, max: 3 }),
      fc.array(fc.constantFrom(null, ...keys), { minLength: 3, maxLength: 3 }),
    );
    const callers = fc.array(claim, { maxLength: 3 }).chain((claims) => {
      const all = [...sites.flat(), ...claims.map((one, at) => host(`x${at}`, ...one))];
      return fc.shuffledSubarray(all, { minLength: all.length });
    });
    await fc.assert(
      fc.property(callers, (hosts) => {
        const real = groupHosts(hosts).filter((group) => group.hosts.some(({ id }) => !id.startsWith('x')));
        const ids = real.map((group) => group.hosts.map(({ id }) => id).toSorted());
        expect(ids.toSorted()).toEqual(sites.map((nodes) => nodes.map(({ id }) => id)));
        expect(real.every(isComplete)).toBe(true);
      }),
      { seed: 2_033, numRuns: 500 },
    );
  });

  it('are held if they take the name or a node of a registered cluster', () => {
    const recorded = [{ clusterId: 'c1', clusterName: 'North', via: null, fingerprint: 'r1' }];
    const hosts = [...site('a', 'north'), ...site('b', 'south'), host('x', 'other', 2, ['r1', null])];
    expect(states(hosts, recorded)).toEqual(['a1+a2 held name', 'b1+b2 ready', 'x held member']);
  });

  it('are both held if two have one name, even if one was registered for its plan', () => {
    const hosts = [...site('a', 'north'), ...site('b', 'NORTH')];
    const recorded = ['a1', 'a2'].map((via) => ({ clusterId: 'c1', clusterName: 'north', via, fingerprint: via }));
    for (const known of [[], recorded]) expect(states(hosts, known)).toEqual(['a1+a2 held twice', 'b1+b2 held twice']);
    expect(states(hosts.slice(0, 3), recorded)).toEqual(['a1+a2 ready', 'b1 held twice']);
  });

  it('say which node is missing, unseen or not connected', () => {
    const [first, second] = site('a', 'north') as [WaitingHost, WaitingHost];
    expect(states([first, { ...second, reading: null }])).toEqual(['a1 incomplete', 'a2 reading']);
    expect(states([first, { ...second, isConnected: false }])).toEqual(['a1+a2 blocked tunnel_absent']);
    expect(states([host('a1', 'north', 1, [null, null]), second])).toEqual([
      'a1 incomplete not-running',
      'a2 incomplete',
    ]);
  });

  it('are read again after another host has called in, after a quarter of an hour, or if the clock was ahead', () => {
    const [read] = site('a', 'north') as [WaitingHost];
    const isDue = (lastCall: number, minutes: number) =>
      isReadingDue(read, NOW + lastCall, (NOW + minutes * MINUTE_MS) as Instant);
    expect([isDue(0, 14), isDue(1, 1), isDue(0, 15), isDue(0, -1)]).toEqual([false, true, true, true]);
    expect(isReadingDue(host('a1', 'north', 1, [null, null]), NOW, (NOW + MINUTE_MS) as Instant)).toBe(true);
  });
});
