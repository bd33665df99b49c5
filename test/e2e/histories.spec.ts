import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { expectAdvice } from './advice.ts';
import { campaignDone, untilVoted, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import type { Inventory } from './inventory.ts';
import { differences, treesOf } from './refusal.ts';
import { comparison, release, umpire, type RestoreView } from './restoring.ts';
import { shownIn } from './shown-certificates.ts';
import { StepPauses } from './step-pauses.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

/** Each cluster is named after what happens to it after the backup. `revoked` is the campaign's canary, so it is rotated too. */
const ONBOARDED = ['revoked', 'offboarded', 'moved', 'new-ca'];

interface Certificate {
  readonly serial: string;
  readonly subject: string;
}

const pauses = new StepPauses();
const PAUSING = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };

describeWorld('A backup that is restored after ten histories', PAUSING, (world) => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-backups-'));
  const ids: Record<string, string> = {};
  /** The customers with a qnetd of their own. */
  let owners: Readonly<Record<'moved' | 'newCa' | 'retired', Inventory>>;
  let backup = '';
  let campaignId = '';
  let newcomerId = '';
  let truth: unknown;
  let restore: RestoreView;

  afterAll(() => rm(directory, { recursive: true }));

  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const run = async (kind: string, cluster: string, options = {}): Promise<void> =>
    done(await world().client.run({ kind, clusterId: ids[cluster], options }));
  const campaign = async (body: object): Promise<string> =>
    (await world().client.post<{ id: string }>('/v1/campaigns', { reason: 'a test', ...body })).id;
  const rollOver = async (customerId: string): Promise<void> =>
    campaignDone(
      world().client,
      await campaign({ kind: 'ca-rollover', arbiterId: world().inventory.arbiterId, customerId }),
    );
  /** What the service says about the clusters, their certificates and the instances. */
  const onRecord = async () => {
    const { client, inventory } = world();
    const clusters = await client.get<{ items: { name: string; state: string }[] }>('/v1/clusters');
    const certificates = await client.get<{ items: Certificate[] }>('/v1/certificates?limit=500&state=installed');
    const { instances } = await client.get<TestsView>(`/v1/arbiters/${inventory.arbiterId}/tests`);
    return {
      clusters: Object.fromEntries(clusters.items.map(({ name, state }) => [name, state])),
      installed: certificates.items.map(({ subject, serial }) => `${subject} ${serial}`).toSorted(),
      ports: instances.map(({ port }) => port).toSorted((a, b) => a - b),
    };
  };

  it('is made while the service is running a campaign', async () => {
    const { client, inventory, service } = world();
    owners = {
      moved: await inventory.another('Moved'),
      newCa: await inventory.another('New CA'),
      retired: await inventory.another('Retired'),
    };
    done(await inventory.prepareArbiter());
    ids['moved'] = await owners.moved.register('moved');
    for (const owner of Object.values(owners)) done(await owner.prepareArbiter('per-customer'));
    ids['new-ca'] = await owners.newCa.register('new-ca');
    for (const name of ['revoked', 'offboarded', 'onboarded']) ids[name] = await inventory.register(name);
    for (const name of ONBOARDED) await run('onboard', name);
    const selector = { clusterIds: ['revoked', 'offboarded'].map((name) => ids[name]) };
    pauses.set(service, 'issue-certificate');
    campaignId = await campaign({ kind: 'rotation', selector });
    await expect.poll(() => pauses.isPaused, { timeout: 120_000 }).toBe(true);
    [backup = ''] = await umpire(service, 'backup', directory);
    await client.post(`/v1/campaigns/${campaignId}/abort`);
    pauses.set(service, null);
    const open = async () =>
      (await client.get<{ items: JobView[] }>('/v1/jobs')).items.filter(({ endedAt }) => !endedAt);
    await expect.poll(open, { timeout: 120_000 }).toEqual([]);
  });

  it('is followed by the other histories', async () => {
    const { client, inventory } = world();
    const { arbiterId } = inventory;
    await run('onboard', 'onboarded');
    await run('move', 'moved');
    await run('offboard', 'offboarded');
    done(await client.run({ kind: 'rotate', arbiterId }));
    await rollOver(owners.newCa.customerId);
    const newcomer = await inventory.another('Newcomer');
    done(await newcomer.prepareArbiter('per-customer'));
    done(await newcomer.onboard(await newcomer.register('unheard-of')));
    done(await client.run({ kind: 'retire-instance', arbiterId, options: { customerId: owners.retired.customerId } }));
    await run('revoke', 'revoked', { nodeId: 1, now: true });
    truth = await onRecord();
  });

  it('passes a drill beside the running service', async () => {
    expect(await umpire(world().service, 'restore', '--drill', backup)).toContain(
      'This backup can be restored. Nothing was changed.',
    );
  });

  it('starts frozen, stops the campaign, and names what it cannot adopt', async () => {
    const { client, service, lab } = world();
    await service.kill();
    const before = await treesOf(lab.allHosts);
    await umpire(service, 'restore', backup);
    await service.restart();
    restore = await comparison(client);
    expect(await client.get('/v1/freeze')).toMatchObject({ frozen: true });
    expect(await client.get(`/v1/campaigns/${campaignId}`)).toMatchObject({
      state: 'stopped',
      stoppedBecause: { code: 'campaign_from_backup' },
    });
    expect(codesOf(restore.unresolved)).toEqual([
      'restore_cannot_know',
      'ca_key_missing',
      'ca_key_missing',
      'restore_differs',
    ]);

    const { message } = expectAdvice(restore.unresolved, { restore_differs: /"unheard-of".*Register it for customer/ });
    newcomerId = /customer (\S+),/.exec(message)?.[1] ?? '';
    ids['unheard-of'] = await world().inventory.register('unheard-of', { customerId: newcomerId });
    await client.post('/v1/restore');
    restore = await comparison(client);
    expect(differences(before, await treesOf(lab.allHosts)), 'no host was changed (invariant 25)').toEqual([]);
  });

  it('ends with the truth', async () => {
    const { client, lab } = world();
    expect(await onRecord()).toEqual(truth);
    const [, revoked] = await shownIn(lab, ['revoked']);
    const { items } = await client.get<{ items: Certificate[] }>('/v1/certificates?limit=500&state=revoked');
    expect(items.map(({ serial }) => BigInt(`0x${serial}`))).toContain(BigInt(`0x${revoked?.serial}`));
  });

  it('runs jobs again after the release, and replaces the CAs whose keys are lost', async () => {
    const { client, lab, inventory } = world();
    await release(client);
    expectAdvice(restore.unresolved, { ca_key_missing: /ca-rollover campaign/ });
    for (const customerId of [owners.newCa.customerId, newcomerId]) await rollOver(customerId);
    for (const name of ['onboarded', 'moved']) await run('rotate', name);
    await run('reconcile', 'revoked');
    await run('onboard', 'offboarded');
    done(await (await inventory.another('Latest')).prepareArbiter('per-customer'));
    await untilVoted(lab.clusters.flatMap(({ nodes }) => nodes));
  });
});
