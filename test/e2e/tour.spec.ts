import { X509Certificate } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { campaignDone, untilVoted } from './arbiter-life.ts';
import { doneSafely, DYING_MAIN, expectDone, offboardCleanly, remember } from './as-before.ts';
import type { JobView } from './client.ts';
import { addLine, CONF, firstOf, onEach, removeLine, rewrite } from './hand-edits.ts';
import { holdDeviceStart } from './held-command.ts';
import { hasNoTimers, restoreAll } from './left-alone.ts';
import { refused } from './refusal.ts';
import { codesOf, configsAt, describeWorld, stepsOf, watched } from './world.ts';

/*
 * The life of one cluster, with the promises that CI has to prove. The fault matrix runs every other kind of job; the demo,
 * which runs before this suite, onboards clusters of two, three and four nodes.
 */

interface Conformance {
  readonly state: string;
  readonly checks: readonly { readonly code: string; readonly result: string }[];
}
interface Certificate {
  readonly serial: string;
  readonly purpose: string;
  readonly caId: string;
}
interface Report {
  readonly tables: Readonly<Record<string, readonly Readonly<Record<string, string | number | null>>[]>>;
}

/** The service dies in its first onboarding. Starting it that way saves a restart. */
const options = { main: DYING_MAIN, env: { DIE_AT: 'effected reload *' } };
const UNHARMED = { DIE_AT: '' };

describeWorld('The lifecycle of a cluster', options, (world) => {
  let clusterId = '';

  const nodes = () => world().lab.cluster('duo').nodes;
  const expectVote = (): Promise<void> =>
    expect.poll(async () => (await world().client.vote(clusterId)).state, { timeout: 90_000 }).toBe('ok');
  const run = (body: Record<string, unknown>) => doneSafely(world(), 'duo', () => world().client.run(body));
  const installed = async (purpose: 'client' | 'server'): Promise<Certificate[]> => {
    const { items } = await world().client.get<{ items: Certificate[] }>('/v1/certificates?state=installed');
    return items.filter((one) => one.purpose === purpose);
  };

  /** Freezes an onboarding while its second device starts, and continues it in this way after the release. */
  const frozenThen = async (way: 'undo' | 'retry', freeze: (id: string) => Promise<JobView>): Promise<JobView> => {
    const { client, lab } = world();
    const start = await holdDeviceStart(lab.host('duo-2'));
    const { result } = await watched(world(), ['duo'], async () => {
      const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId });
      await start.reached();
      const frozen = await freeze(id).finally(start.fail);
      expect(frozen, stepsOf(frozen)).toMatchObject({ state: 'frozen', finding: { code: 'service_frozen' } });
      expect((await client.ask('POST', `/v1/jobs/${id}/${way}`)).status).toBe(409);
      const etag = (await client.ask('GET', '/v1/freeze')).headers.get('etag') ?? '';
      expect((await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': etag })).status).toBe(204);
      await client.post(`/v1/jobs/${id}/${way}`);
      return client.jobEnd(id);
    });
    return result;
  };
  const freeze = async (id: string): Promise<JobView> => {
    await world().client.post('/v1/freeze', { reason: 'a test' });
    return world().client.jobEnd(id, { everyMs: 20 });
  };

  it('begins with an arbiter', async () => {
    const { inventory } = world();
    clusterId = await inventory.register('duo');
    expectDone(await inventory.prepareArbiter());
  });

  it('refuses to onboard a cluster whose files differ, and touches no host (invariants 1, 3)', async () => {
    const edited = [firstOf(nodes())];
    await rewrite(edited, addLine('totem', 'token: 5000'));
    const findings = await refused(world(), { kind: 'onboard', clusterId }, [...nodes(), world().lab.arbiter]);
    expect(codesOf(findings)).toContain('configs_differ');
    await rewrite(edited, removeLine('token: 5000'));
  });

  it('lets nodes restore themselves after kill -9 of the service, which undoes the rest when it is back (invariants 1, 8, 9, 14)', async () => {
    const { lab, service, client } = world();
    const expectAsBefore = await remember(lab, 'duo');
    const configs = await configsAt(lab, 'duo');
    const { result: job } = await watched(world(), ['duo'], async () => {
      const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId });
      await service.died();
      await restoreAll(nodes());
      expect(await hasNoTimers(nodes())).toBe(true);
      expect(await configsAt(lab, 'duo')).toEqual(configs);
      await service.restart(UNHARMED);
      return client.jobEnd(id);
    });
    expect(job.state, stepsOf(job)).toBe('undone');
    await expectAsBefore();
  });

  it('stops an onboarding at a freeze, and undoes it when asked (invariants 1, 9, 29)', async () => {
    const expectAsBefore = await remember(world().lab, 'duo');
    const job = await frozenThen('undo', freeze);
    expect(job.state, stepsOf(job)).toBe('undone');
    await expectAsBefore();
  });

  it.each(['duo'])('gives %s its vote (invariants 1, 2, 13)', async () => {
    await run({ kind: 'onboard', clusterId });
    await expectVote();
    for (const node of nodes()) expect(await node.readFile(CONF)).toMatch(/tls: required/);
  });

  it('answers a second onboarding with "already_onboarded" alone, and touches no host', async () => {
    const findings = await refused(world(), { kind: 'onboard', clusterId }, [...nodes(), world().lab.arbiter]);
    expect(codesOf(findings)).toEqual(['already_onboarded']);
  });

  it('rotates the certificate of the arbiter (invariants 1, 5)', async () => {
    const serials = async () => (await installed('server')).map(({ serial }) => serial);
    const before = await serials();
    await run({ kind: 'rotate', arbiterId: world().inventory.arbiterId });
    expect(await serials()).not.toEqual(before);
    await expectVote();
  });

  it('accepts the arbiter’s open port, and closes it on request (invariant 1)', { tags: 'thorough' }, async () => {
    const { client, inventory } = world();
    const check = () => client.checked<Conformance>('arbiters', inventory.arbiterId);
    const portChecks = ({ checks }: Conformance) => checks.filter(({ code }) => code === 'port_open_to_nodes_only');
    const open = await check();
    expect([open.state, portChecks(open)]).toEqual(['conformant', []]);
    await run({ kind: 'firewall', arbiterId: inventory.arbiterId });
    const closed = await check();
    expect([closed.state, portChecks(closed).map(({ result }) => result)]).toEqual(['conformant', ['met']]);
  });

  it('replaces the CA under a connected cluster (invariants 1, 5, 18)', { tags: 'thorough' }, async () => {
    const { inventory, client } = world();
    await watched(world(), ['duo'], async () => {
      const asked = { kind: 'ca-rollover', arbiterId: inventory.arbiterId, reason: 'a test' };
      await campaignDone(client, (await client.post<{ id: string }>('/v1/campaigns', asked)).id);
    });
    const { items } = await client.get<{ items: { id: string; generation: number }[] }>('/v1/authorities');
    const newest = items.find(({ generation }) => generation === 2);
    expect((await installed('client')).map(({ caId }) => caId)).toEqual([newest?.id, newest?.id]);
    await expectVote();
  });

  it('keeps its votes while the service is dead, and a restarted device gets its vote back (invariant 30)', async () => {
    const { service } = world();
    await service.kill();
    const { record } = await watched(world(), ['duo'], () => pause(3_000));
    expect(record.withoutDeviceVote()).toEqual([]);
    await firstOf(nodes()).run('systemctl restart corosync-qdevice');
    await untilVoted(nodes());
    await service.restart(UNHARMED);
  });

  it('off-boards a cluster, whose certificates are refused from then on (invariants 1, 2, 27)', async () => {
    await offboardCleanly(world(), 'duo', clusterId);
    for (const node of nodes()) expect(await node.readFile(CONF)).not.toMatch(/device \{/);
    expect(await installed('client')).toEqual([]);
  });

  it('reports all access and certificates, and no outage for the off-boarding (invariant 54)', async () => {
    const { client } = world();
    const { customerId } = await client.get<{ customerId: string }>(`/v1/clusters/${clusterId}`);
    await client.post('/v1/tokens', { name: 'an idle admin', scopes: ['admin'] });
    const period = { from: new Date(Date.now() - 86_400_000).toISOString(), to: new Date().toISOString() };
    const report = async (kind: string): Promise<Report['tables']> => {
      const { id } = await client.post<{ id: string }>('/v1/reports', { kind, format: 'json', customerId, ...period });
      await expect.poll(async () => (await client.get(`/v1/reports/${id}`))['state'], { timeout: 90_000 }).toBe('done');
      return (await client.get<Report>(`/v1/reports/${id}/file`)).tables;
    };
    const has = (row: object): unknown => expect.objectContaining(row);

    const { tokens, grants = [], sessions = [] } = await report('access');
    expect(tokens).toContainEqual(has({ token: 'an idle admin', scopes: 'admin' }));
    expect(sessions).not.toEqual([]);
    for (const { credential } of sessions) expect(grants.map(({ name }) => name).join()).toContain(credential);

    const onArbiter = await world().lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb -n "QNetd Cert" -a');
    const { issued = [], rotations } = await report('rotations');
    const serials = issued.map(({ serial }) => BigInt(`0x${String(serial)}`));
    expect(serials).toContain(BigInt(`0x${new X509Certificate(onArbiter.stdout).serialNumber}`));
    expect(issued).toContainEqual(has({ purpose: 'ca' }));
    expect(rotations).toContainEqual(has({ kind: 'rotate', state: 'done' }));

    const { items } = await client.get<{ items: { startedAt: string }[] }>('/v1/jobs?kind=offboard&state=done');
    const { interruptions = [], running } = await report('availability');
    const startedAt = items[0]?.startedAt ?? '';
    expect(interruptions.filter(({ from, to }) => to === null || String(from) >= startedAt)).toEqual([]);
    expect(running).toContainEqual(has({ removedAt: expect.any(String) as unknown }));
  });

  it(
    'stops work on the hosts at a freeze, and onboards the cluster on a retry (invariants 1, 29)',
    { tags: 'thorough' },
    async () => {
      const shells = () =>
        onEach(nodes(), async (node) => (await node.run("pgrep -f '^sh -s -- cluster-' || true")).stdout);
      const held = world().lab.host('duo-2');
      const job = await frozenThen('retry', async (id) => {
        await held.run('rm -f /run/told-to-end');
        expect((await shells())[1]).toMatch(/^\d+\n/);
        const frozen = await freeze(id);
        // That the job stops within a second is tested in features/changes/built.spec.ts.
        await expect.poll(shells).toEqual(['', '']);
        expect((await held.run('ls /run')).stdout, 'it was killed only after the grace period').toContain(
          'told-to-end',
        );
        return frozen;
      });
      expectDone(job);
    },
  );
});
