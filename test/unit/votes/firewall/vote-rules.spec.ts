import { describe, expect, it } from 'vitest';
import type { FirewallTrace } from '../../../../src/inventory/clusters/rules/firewall-trace.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { faults, withClusters, withInventory, withStatus, world } from '../rules/worlds.ts';

const OLD = '198.51.100.1';
const NEW = '198.51.100.9';
const OTHER = '203.0.113.5';
const COMMAND = 'umpire firewall 10.77.0.2 --customer ACME';
const HEALTHY = world({ nodeCount: 2 });
const CUT_OFF = faults(
  withClusters(() => []),
  withStatus({}),
)(HEALTHY);

const voteWith = (evidence: ClusterViews, trace: FirewallTrace | null, admit: string[] = []) =>
  voteState(
    withInventory((inventory) => {
      const nodes = inventory.nodes.map(({ id, address }) => ({ id, own: [address], wayIn: OLD, trace }));
      return { ...inventory, firewall: { port: 5410, admit, command: COMMAND, nodes } };
    })(evidence),
  );
const aboutFirewall = (...args: Parameters<typeof voteWith>) =>
  voteWith(...args)
    .findings.map(({ code }) => code)
    .filter((code) => code.startsWith('firewall'));

describe('the vote behind a firewall', () => {
  it('is ok behind a translation, with a note until the address is declared fixed (invariant 34)', () => {
    expect(voteWith(HEALTHY, null)).toMatchObject({ state: 'ok', findings: [{ code: 'firewall_behind_nat' }] });
    expect(aboutFirewall(HEALTHY, null, ['198.51.100.0/24'])).toEqual([]);
  });

  it('names the firewall, the address and the command first', () => {
    const [first] = voteWith(CUT_OFF, { result: 'dropped', addresses: [NEW] }).findings;
    expect(first).toMatchObject({ code: 'firewall_drops_node', params: { confirmed: true } });
    expect(first?.message).toContain(`\`${COMMAND} --admit ${NEW}\``);
    expect(first?.message).toContain(`\`${COMMAND} --off\``);
  });

  it('says so if the address is only probable', () => {
    const [first] = voteWith(CUT_OFF, { result: 'suspected', addresses: [NEW] }).findings;
    expect(first?.message).toMatch(/probably.*If it is, run `.* --admit 198\.51\.100\.9`/);
  });

  it('does not advise admitting any of several candidates', () => {
    const [first] = voteWith(CUT_OFF, { result: 'suspected', addresses: [NEW, OTHER] }).findings;
    expect(first?.message).toContain(`not known which is the site's: ${NEW}, ${OTHER}.`);
    expect(first?.params).not.toHaveProperty('command');
  });

  it('suspects the firewall until a trace has cleared it', () => {
    expect(voteWith(CUT_OFF, null).findings[0]?.code).toBe('firewall_may_drop_node');
    expect(aboutFirewall(CUT_OFF, { result: 'passed' })).toEqual([]);
  });

  it.each<[string, ClusterViews, string[]]>([
    ['the address was admitted since', CUT_OFF, [NEW]],
    ['the nodes are connected again', HEALTHY, [OLD]],
    ['a node is merely off', world({ nodeCount: 2, down: [2] }), [OLD]],
    ['qnetd is down', world({ nodeCount: 2, arbiter: 'down' }), [OLD]],
  ])('does not blame it if %s', (_, evidence, admit) => {
    expect(aboutFirewall(evidence, { result: 'dropped', addresses: [NEW] }, admit)).toEqual([]);
  });
});
