import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import { untilVoted } from './arbiter-life.ts';
import { campaignOnce } from './campaign.ts';
import type { JobView } from './client.ts';
import { addLine, CONF, firstOf, removeLine, rewrite } from './hand-edits.ts';
import { hasNoTimers, restoreAll } from './left-alone.ts';
import { refused } from './refusal.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { codesOf, configsAt, describeWorld, differencesSince, stepsOf, treesAt, watched } from './world.ts';

/*
 * Every capability once, on clusters that share one arbiter. The other suites look at each of them closely; the demo, which
 * runs before this one, onboards clusters of two, three and four nodes.
 */

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
const PORT = 8750;
const CLUSTERS = ['duo', 'pair', 'pve'];
const CAMPAIGN_MS = 240_000;
/** All clusters belong to one customer: without this, a campaign would change one after another. */
const PACE = { canaries: 1, perArbiter: 3, perCustomer: 3 };

interface Conformance {
  readonly state: string;
  readonly checks: readonly { readonly code: string; readonly result: string; readonly mend: string | null }[];
}
interface CampaignView {
  readonly id: string;
  readonly state: string;
}

const options = { main: DYING_MAIN, env: { UMPIRE_LISTEN: `0.0.0.0:${PORT}` } };

describeWorld('The lifecycle of clusters', options, (world) => {
  const ids: Record<string, string> = {};

  const expectDone = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const expectVote = (name: string): Promise<void> =>
    expect.poll(async () => (await world().client.vote(ids[name] ?? '')).state, { timeout: 90_000 }).toBe('ok');
  /** Runs a job while every node of these clusters has to stay quorate. */
  const run = async (body: Record<string, unknown>, clusters = CLUSTERS): Promise<void> =>
    expectDone((await watched(world(), clusters, () => world().client.run(body))).result);
  const runCampaign = async (body: Record<string, unknown>): Promise<void> => {
    const { client } = world();
    const { result } = await watched(world(), CLUSTERS, async () => {
      const { id } = await client.post<CampaignView>('/v1/campaigns', { reason: 'a test', pace: PACE, ...body });
      return campaignOnce<CampaignView>(client, id, ({ state }) => state !== 'running', CAMPAIGN_MS);
    });
    expect(result, JSON.stringify(result)).toMatchObject({ state: 'done' });
  };
  /** The serial numbers of all certificates that are in use. */
  const serials = async (purpose: 'client' | 'server'): Promise<string[]> => {
    const path = '/v1/certificates?limit=500&state=installed';
    const { items } = await world().client.get<{ items: { serial: string; purpose: string }[] }>(path);
    return items.filter((one) => one.purpose === purpose).map(({ serial }) => serial);
  };

  it('begins with an arbiter that has a shared qnetd and one for a single customer', async () => {
    const { inventory } = world();
    // Clusters that are registered before the customer has its own qnetd belong to the shared one.
    for (const name of CLUSTERS) ids[name] = await inventory.register(name);
    expectDone(await inventory.prepareArbiter('shared'));
    expectDone(await inventory.prepareArbiter('per-customer'));
  });

  it('refuses to onboard a cluster whose files differ, and touches no host (invariants 1, 3)', async () => {
    const { lab } = world();
    const { nodes } = lab.cluster('duo');
    const edited = [firstOf(nodes)];
    await rewrite(edited, addLine('totem', 'token: 5000'));
    const asked = { kind: 'onboard', clusterId: ids['duo'] ?? '' };
    expect(codesOf(await refused(world(), asked, [...nodes, lab.arbiter]))).toContain('configs_differ');
    await rewrite(edited, removeLine('token: 5000'));
  });

  it('lets nodes restore themselves after kill -9 of the service, which undoes the rest when it is back (invariants 1, 8, 9, 14)', async () => {
    const { lab, service, client } = world();
    const { nodes } = lab.cluster('pair');
    const trees = await treesAt(lab, 'pair');
    const configs = await configsAt(lab, 'pair');
    const { result: job } = await watched(world(), ['pair'], async () => {
      await service.restart({ DIE_AT: 'effected reload *' });
      const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId: ids['pair'] });
      await service.died();
      await restoreAll(nodes);
      expect(await hasNoTimers(nodes)).toBe(true);
      expect(await configsAt(lab, 'pair')).toEqual(configs);
      await service.restart();
      return client.jobEnd(id);
    });
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(await differencesSince(lab, 'pair', trees)).toEqual([]);
  });

  it('stops an onboarding at a freeze, and undoes it when asked (invariants 1, 9, 29)', async () => {
    const { client, lab } = world();
    const trees = await treesAt(lab, 'duo');
    const configs = await configsAt(lab, 'duo');
    const { result: job } = await watched(world(), ['duo'], async () => {
      const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId: ids['duo'] });
      const startsDevices = async (): Promise<boolean> =>
        (await client.job(id)).steps.some(({ name, state }) => name === 'start-qdevice' && state !== 'pending');
      await until('the first device is started', startsDevices, { everyMs: 20 });
      await client.post('/v1/freeze', { reason: 'a test' });
      expect(await client.jobEnd(id)).toMatchObject({ state: 'frozen', finding: { code: 'service_frozen' } });
      await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': '*' });
      await client.post(`/v1/jobs/${id}/undo`);
      return client.jobEnd(id);
    });
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(await differencesSince(lab, 'duo', trees)).toEqual([]);
    expect(await configsAt(lab, 'duo')).toEqual(configs);
  });

  it.each(CLUSTERS)('gives %s its vote (invariants 1, 2, 13)', async (name) => {
    await run({ kind: 'onboard', clusterId: ids[name] });
    await expectVote(name);
    for (const node of world().lab.cluster(name).nodes) expect(await node.readFile(CONF)).toMatch(/tls: required/);
  });

  it('answers a second onboarding with "already_onboarded" alone, and touches no host', async () => {
    const { lab } = world();
    const asked = { kind: 'onboard', clusterId: ids['duo'] ?? '' };
    const findings = await refused(world(), asked, [...lab.cluster('duo').nodes, lab.arbiter]);
    expect(codesOf(findings)).toEqual(['already_onboarded']);
  });

  it('rotates the certificates of all nodes in a campaign (invariants 1, 20)', async () => {
    const before = await serials('client');
    await runCampaign({ kind: 'rotation', selector: { everything: true } });
    const after = await serials('client');
    expect(after).toHaveLength(before.length);
    expect(after.filter((serial) => before.includes(serial))).toEqual([]);
  });

  it('rotates the certificate of the arbiter (invariants 1, 5)', async () => {
    const before = await serials('server');
    await run({ kind: 'rotate', arbiterId: world().inventory.arbiterId });
    expect(await serials('server')).not.toEqual(before);
    for (const name of CLUSTERS) await expectVote(name);
  });

  it('accepts the arbiter’s open ports, and closes them on request (invariant 1)', async () => {
    const { client, inventory } = world();
    const check = () => client.checked<Conformance>('arbiters', inventory.arbiterId);
    const portChecks = ({ checks }: Conformance) => checks.filter(({ code }) => code === 'port_open_to_nodes_only');
    const open = await check();
    expect([open.state, portChecks(open)]).toEqual(['conformant', []]);
    for (const options of [{}, { customerId: inventory.customerId }])
      await run({ kind: 'firewall', arbiterId: inventory.arbiterId, options });
    const closed = await check();
    expect([closed.state, portChecks(closed).map(({ result }) => result)]).toEqual(['conformant', ['met', 'met']]);
  });

  it('installs the agent, receives its reports, and removes it without a trace', async () => {
    const { client, lab } = world();
    const clusterId = ids['duo'] ?? '';
    const before = await treesAt(lab, 'duo');
    await run({ kind: 'install-agent', clusterId, options: { reportTo: `http://10.77.0.1:${PORT}` } }, ['duo']);
    const { sources } = await client.get<{ sources: { source: string }[] }>(`/v1/clusters/${clusterId}/vote`);
    expect(sources.filter(({ source }) => source === 'push')).toHaveLength(2);
    await run({ kind: 'remove-agent', clusterId }, ['duo']);
    expect(await differencesSince(lab, 'duo', before)).toEqual([]);
  });

  it('replaces the CA under connected clusters (invariants 1, 5, 18)', async () => {
    const { inventory, client } = world();
    await runCampaign({ kind: 'ca-rollover', arbiterId: inventory.arbiterId });
    const { items } = await client.get<{ items: { id: string; generation: number }[] }>('/v1/authorities');
    const newest = items.find(({ generation }) => generation === 2);
    const shown = await client.get<{ items: { caId: string; purpose: string }[] }>(
      '/v1/certificates?limit=500&state=installed',
    );
    const ofNodes = shown.items.filter(({ purpose }) => purpose === 'client');
    expect(new Set(ofNodes.map(({ caId }) => caId))).toEqual(new Set([newest?.id]));
    for (const name of CLUSTERS) await expectVote(name);
  });

  it('moves a cluster to the customer’s own qnetd (invariants 1, 13)', async () => {
    const { lab } = world();
    await run({ kind: 'move', clusterId: ids['pve'], options: { to: 'own' } });
    const addresses = lab.cluster('pve').nodes.map(({ address }) => address);
    expect(await clientsOf(lab.arbiter, OWN)).toEqual(addresses);
    expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(4);
  });

  it('revokes the certificate of one node, and ends its connection at once (invariants 1, 4, 27)', async () => {
    const { lab } = world();
    const [revoked, other] = lab.cluster('pair').nodes.map(({ address }) => address);
    await run({ kind: 'revoke', clusterId: ids['pair'], options: { nodeId: 1, now: true } });
    const connected = await clientsOf(lab.arbiter, SHARED);
    expect(connected).toContain(other);
    expect(connected).not.toContain(revoked);
  });

  it('off-boards a cluster, whose certificates are refused from then on (invariants 1, 2, 27)', async () => {
    const { client, lab } = world();
    await run({ kind: 'offboard', clusterId: ids['duo'] });
    for (const node of lab.cluster('duo').nodes) expect(await node.readFile(CONF)).not.toMatch(/device \{/);
    const { items } = await client.get<{ items: { state: string }[] }>(`/v1/clusters/${ids['duo']}/certificates`);
    expect(items.filter(({ state }) => state === 'installed')).toEqual([]);
  });

  it('keeps its votes while the service is dead, and a restarted device gets its vote back (invariant 30)', async () => {
    const { lab, service } = world();
    const { nodes } = lab.cluster('pve');
    await service.kill();
    const { record } = await watched(world(), ['pve'], () => pause(3_000));
    expect(record.withoutDeviceVote()).toEqual([]);
    await firstOf(nodes).run('systemctl restart corosync-qdevice');
    await untilVoted(nodes);
  });
});
