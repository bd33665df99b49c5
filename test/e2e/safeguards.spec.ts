import { randomUUID } from 'node:crypto';
import Sqlite from 'better-sqlite3';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { sqliteFileIn } from '../../src/platform/database/sqlite-file.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { startWebServer } from '../unit/platform/webhook/web-server.ts';
import { campaignDone } from './arbiter-life.ts';
import { expectDone } from './as-before.ts';
import { campaignOnce } from './campaign.ts';
import { Client, type JobView } from './client.ts';
import { eventually } from './eventually.ts';
import { addLine, onEach, rewrite, untilItSees } from './hand-edits.ts';
import { Inventory } from './inventory.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { pausing } from './node-moments.ts';
import { expectOnlyPublicKeysIn } from './private-keys.ts';
import { differences, refused, treesOf, type Answered } from './refusal.ts';
import { Service } from './service.ts';
import { handshakesOf, shownIn } from './shown-certificates.ts';
import { codesOf, configsAt, describeWorld, stepsOf } from './world.ts';

/* The promises that `tour.spec.ts` does not reach, because something has to go wrong for them. */

type Printed = Readonly<Record<'command' | 'stdout' | 'stderr', string>>;

interface Campaign {
  readonly state: string;
  readonly rollover: { readonly phase: string; readonly waitsFor: readonly unknown[] };
}

const NAMES = ['duo', 'pair'];
const BY_HAND = '# by hand\n';
/** Comes before Debian's tools in a script's PATH. */
const FALSE_CERTUTIL = '/usr/local/bin/certutil';

describeWorld('When something goes wrong, Umpire', PAUSABLE, (world) => {
  const ids = { duo: '', pair: '' };
  let corosyncs: readonly string[] = [];
  let original = '';

  const duo = () => world().lab.cluster('duo').nodes;
  const allNodes = () => NAMES.flatMap((name) => world().lab.cluster(name).nodes);
  const printed = (nodes: readonly LabHost[], line: string) =>
    onEach(nodes, async (node) => (await node.run(line)).stdout);
  const jobOf = (kind: string) => ({ kind, clusterId: ids.duo });
  const itemsOf = async <Item>(path: string) => (await world().client.get<{ items: Item[] }>(path)).items;
  const failureOf = ({ steps }: JobView, step: string) =>
    steps.find(({ name, finding }) => name === step && finding !== null)?.finding?.code;
  const untilAllowed = (kind: string) =>
    eventually(async () => {
      const plan = await world().client.post<Answered>('/v1/jobs', { ...jobOf(kind), dryRun: true });
      expect(plan.allowed, JSON.stringify(plan.findings)).toBe(true);
    });

  /** Acts after the service's last check for a step, when the step's script has begun on the node. @returns the job's id */
  const interfering = async (request: object, step: string, node: LabHost, act: () => Promise<unknown>) => {
    const script = Promise.withResolvers<Awaited<ReturnType<typeof pausing>>>();
    const pauseScript = () => pausing(node, 'flock', "'-w 20 9'").then(script.resolve);
    const id = await beginWith(world(), request, step, pauseScript);
    const whilePaused = await script.promise;
    await whilePaused(act);
    return id;
  };

  /** Splits duo just before the script of a step runs on its first node. That script has to refuse, and the job is undone. */
  const expectVotesCounted = async (request: object, step: string, expectUnchanged: () => Promise<void>) => {
    const { client, lab } = world();
    const first = lab.host('duo-1');
    const split = () => lab.partition(['duo-1'], ['duo-2']).then(() => untilItSees(first, 1));
    const id = await interfering(request, step, first, split);
    try {
      await expect.poll(async () => failureOf(await client.job(id), step)).toBe('votes_missing');
      await expectUnchanged();
      expect((await first.run('corosync-quorumtool -s')).stdout).toMatch(/^Quorate: +Yes/m);
    } finally {
      await lab.heal();
    }
    await untilFormed(duo());
    if ((await client.jobEnd(id)).state === 'frozen') await client.post(`/v1/jobs/${id}/undo`);
    const job = await client.jobEnd(id);
    expect(job.state, stepsOf(job)).toBe('undone');
  };

  const startCampaign = async (request: object): Promise<string> =>
    (await world().client.post<{ id: string }>('/v1/campaigns', { ...request, reason: 'a test' })).id;

  /** Runs a campaign while certutil fails on a node of duo, until it meets the condition. It is then aborted. */
  const withBrokenNode = async (request: object, isSo: (campaign: Campaign) => boolean): Promise<Campaign> => {
    const { client, lab } = world();
    const node = lab.host('duo-2');
    await node.writeFile(FALSE_CERTUTIL, '#!/bin/sh\nexit 1\n', 0o755);
    try {
      const id = await startCampaign(request);
      const campaign = await campaignOnce(client, id, isSo, 120_000);
      await client.post(`/v1/campaigns/${id}/abort`);
      return campaign;
    } finally {
      await node.run(['rm', FALSE_CERTUTIL]);
    }
  };

  beforeAll(async () => {
    const { inventory } = world();
    corosyncs = await printed(allNodes(), 'pidof corosync');
    await rewrite(duo(), addLine('quorum', '#  two_node: 0 \t is  a comment'));
    await rewrite(duo(), addLine('totem', '# Größe geändert'));
    [original = ''] = await configsAt(world().lab, 'duo');
    expectDone(await inventory.prepareArbiter());
    ids.duo = await inventory.register('duo');
    ids.pair = await inventory.register('pair');
    expectDone(await inventory.onboard(ids.pair));
  });

  it('keeps an edit that is made just before it replaces corosync.conf (invariant 12)', async () => {
    const { client, lab } = world();
    const node = lab.host('duo-2');
    const edit = () => rewrite([node], (text) => text + BY_HAND);
    const job = await client.jobEnd(await interfering(jobOf('onboard'), 'write-config', node, edit));
    expect([job.state, failureOf(job, 'write-config')], stepsOf(job)).toEqual(['undone', 'config_changed']);
    expect(await configsAt(lab, 'duo')).toEqual([original, original + BY_HAND]);
    await rewrite([node], (text) => text.replace(BY_HAND, ''));
  });

  it('does not reload corosync if a node leaves just before (invariant 4)', async () => {
    const versions = () => printed(duo(), 'corosync-cmapctl -g totem.config_version');
    const before = await versions();
    await expectVotesCounted(jobOf('onboard'), 'reload', async () => expect(await versions()).toEqual(before));
  });

  it('issues no certificate while the clock of a node is 40 s off (invariant 19)', async () => {
    const node = world().lab.host('duo-2');
    await node.setClockOffset(40);
    const findings = await refused(world(), jobOf('onboard'), duo()).finally(() => node.setClockOffset(0));
    expect(codesOf(findings)).toContain('clock_skew');
  });

  it('refuses a second change, one of the arbiter, and one by another installation (invariant 6)', async () => {
    const { client, inventory, lab } = world();
    const other = await Service.start();
    try {
      const clusterId = await (await Inventory.begin(other.client, lab)).register('duo');
      const id = await beginWith(world(), jobOf('onboard'), 'write-config', async () => {
        for (const asked of [jobOf('onboard'), { kind: 'rotate', arbiterId: inventory.arbiterId }])
          expect(await client.ask('POST', '/v1/jobs', asked)).toMatchObject({
            status: 409,
            body: { code: 'change_in_progress' },
          });
        const { status, body } = await other.client.ask<Answered>('POST', '/v1/jobs', { kind: 'onboard', clusterId });
        expect([status, codesOf(body.findings)]).toEqual([409, expect.arrayContaining(['other_umpire'])]);
      });
      expectDone(await client.jobEnd(id));
    } finally {
      await other.stop();
    }
  });

  it('has changed only the device, two_node and config_version in corosync.conf (invariant 13)', async () => {
    const device = /^ *device \{\n[^}]*\}\n[^}]*\}\n/m;
    for (const config of await configsAt(world().lab, 'duo')) {
      expect(config).toMatch(device);
      expect(config.replace(device, '')).toBe(original.replace(/^ *two_node: 1\n/m, ''));
    }
  });

  it('changes no host while its audit log cannot be written, and continues afterwards (invariant 22)', async () => {
    const { client, lab, service } = world();
    const hosts = [...duo(), lab.arbiter];
    const before = await treesOf(hosts);
    const database = new Sqlite(sqliteFileIn(service.dataDirectory));
    database.exec(
      "CREATE TRIGGER full BEFORE INSERT ON audit_events WHEN NEW.kind LIKE 'step.%' BEGIN SELECT RAISE(ABORT, 'no space'); END",
    );
    let id = '';
    try {
      ({ id } = await client.post<JobView>('/v1/jobs', jobOf('rotate')));
      await expect.poll(() => service.log).toMatch(/no space[^]*\n[^]*no space/);
      expect((await client.job(id)).steps.filter(({ state }) => state !== 'pending')).toEqual([]);
      expect(differences(before, await treesOf(hosts))).toEqual([]);
    } finally {
      database.exec('DROP TRIGGER full').close();
    }
    expectDone(await client.jobEnd(id));
  });

  it('runs a job exactly once if it is killed, queue and all, right after accepting it (invariants 23, 24)', async () => {
    const { client, service } = world();
    const counts = async () => ({
      jobs: (await itemsOf(`/v1/jobs?clusterId=${ids.duo}`)).length,
      certificates: (await itemsOf(`/v1/clusters/${ids.duo}/certificates`)).length,
    });
    const before = await counts();
    const { id } = await client.post<JobView>('/v1/jobs', jobOf('rotate'));
    await service.restart();
    expectDone(await client.jobEnd(id));
    expect(await counts()).toEqual({ jobs: before.jobs + 1, certificates: before.certificates + 2 });
  });

  it('gives up on a node that swallows its packets, and serves another cluster meanwhile (invariant 28)', async () => {
    const { client, lab } = world();
    const ended: string[] = [];
    await lab.partition(['controller'], ['duo-2']);
    const [{ status, body }, verified] = await Promise.all([
      client.ask<Answered>('POST', '/v1/jobs', jobOf('rotate')).finally(() => ended.push('duo')),
      client.run({ kind: 'verify', clusterId: ids.pair }).finally(() => ended.push('pair')),
    ]).finally(() => lab.heal());
    expect(status).toBe(409);
    expect(body.findings).toContainEqual(expect.objectContaining({ subject: lab.host('duo-2').address }));
    expectDone(verified);
    expect(ended).toEqual(['pair', 'duo']);
    await untilAllowed('rotate');
  });

  it('stops a campaign at a broken canary, and leaves the next cluster alone (invariant 20)', async () => {
    const { nodes } = world().lab.cluster('pair');
    const before = await treesOf(nodes);
    const rotation = { kind: 'rotation', selector: { clusterIds: [ids.duo, ids.pair] } };
    const campaign = await withBrokenNode(rotation, ({ state }) => state !== 'running');
    expect(campaign).toMatchObject({ state: 'stopped', progress: { members: { failed: 1, waiting: 1 } } });
    expect(differences(before, await treesOf(nodes))).toEqual([]);
  });

  it('replaces a CA only once every node trusts the new one, and cuts no cluster off (invariant 18)', async () => {
    const { client, inventory, lab } = world();
    const accepted = Object.fromEntries(allNodes().map(({ name }) => [name, 'accepted']));
    const shown = await shownIn(lab, NAMES);
    const rollover = { kind: 'ca-rollover', arbiterId: inventory.arbiterId, pace: { canaries: 2, perCustomer: 2 } };
    const campaign = await withBrokenNode(
      rollover,
      ({ rollover: { phase, waitsFor } }) => phase !== 'trust' || waitsFor.length > 0,
    );
    expect(campaign.rollover.phase).toBe('trust');
    expect(await shownIn(lab, NAMES)).toEqual(shown);
    expect(await handshakesOf(lab, NAMES)).toEqual(accepted);

    await campaignDone(client, await startCampaign(rollover));
    const serials = shown.map(({ serial }) => serial);
    expect((await shownIn(lab, NAMES)).filter(({ serial }) => serials.includes(serial))).toEqual([]);
    expect(await handshakesOf(lab, NAMES)).toEqual(accepted);
  });

  it('has given each node a key of its own, and no private key has reached the service (invariant 16)', async () => {
    const jobs = await itemsOf<JobView>('/v1/jobs?limit=500');
    const transcripts = await Promise.all(
      jobs.map(({ id }) => itemsOf<Printed>(`/v1/jobs/${id}/transcript?limit=500`)),
    );
    const texts = transcripts.flat().flatMap(({ command, stdout, stderr }) => [command, stdout, stderr]);
    await expectOnlyPublicKeysIn([...texts, world().service.log].join('\n'), allNodes());
  });

  it('does not restart a device if a node leaves just before (invariant 4)', async () => {
    const device = () => printed([world().lab.host('duo-1')], 'systemctl show -p MainPID corosync-qdevice');
    const before = await device();
    const rotation = { ...jobOf('rotate'), options: { proof: 'restart' } };
    await expectVotesCounted(rotation, 'prove-certificate', async () => expect(await device()).toEqual(before));
  });

  it('fails its heartbeat when a stopped device cannot become an incident (invariant 50)', async () => {
    const { client, lab, service } = world();
    const web = await startWebServer();
    onTestFinished(() => web.close());
    const ping = `/ping/${randomUUID()}`;
    const lastPing = () => web.seen.findLast(({ path }) => path.startsWith(ping))?.path;
    const url = `http://127.0.0.1:${web.port}`;
    const settings = {
      UMPIRE_HEARTBEAT_URL: url + ping,
      UMPIRE_HEARTBEAT_EVERY_SECONDS: '1',
      UMPIRE_WEBHOOK_ALLOW: '127.0.0.1/32',
    };
    await service.restart(settings);
    await client.post('/v1/webhooks', { name: 'chat', url: `${url}/hook` });
    await expect.poll(lastPing).toBe(ping);

    const file = new Sqlite(sqliteFileIn(service.dataDirectory));
    onTestFinished(() => void file.close());
    file.exec(`CREATE TRIGGER broken BEFORE INSERT ON incidents BEGIN SELECT RAISE(ABORT, 'broken'); END`);
    await lab.host('pair-2').run('systemctl stop corosync-qdevice');
    try {
      await expect.poll(lastPing, { timeout: 200_000 }).toBe(`${ping}/fail`);
      expect(await (await fetch(`${client.url}/readyz`)).text()).toContain('turning alerts into messages fails');
      file.exec('DROP TRIGGER broken');
      await expect.poll(lastPing).toBe(ping);
    } finally {
      file.exec('DROP TRIGGER IF EXISTS broken');
      await lab.host('pair-2').run('systemctl start corosync-qdevice');
    }
  });

  it('does not claim that a certificate is refused if it could not try it (invariant 27)', async () => {
    const { client, lab } = world();
    await untilAllowed('offboard');
    const id = await beginWith(world(), jobOf('offboard'), 'prove-refusal', () => lab.refuse('arbiter', 5403));
    const job = await client.jobEnd(id).finally(() => lab.heal());
    expectDone(job);
    const proofs = job.steps.filter(({ name }) => name === 'prove-refusal');
    expect(
      proofs.map(({ finding }) => finding?.code),
      stepsOf(job),
    ).toEqual(['refusal_not_proven', 'refusal_not_proven']);
  });

  it('shows a customer a job that a change freeze has stopped, but not why (invariant 51)', async () => {
    const { client } = world();
    const { customerId } = await client.get<{ customerId: string }>(`/v1/clusters/${ids.pair}`);
    const asked = { name: 'of the customer', scopes: ['operate'], customerId };
    const customer = new Client(client.url, (await client.post<{ token: string }>('/v1/tokens', asked)).token);
    const rotation = { kind: 'rotate', clusterId: ids.pair };
    const reason = 'a breach at another customer';
    const freeze = () => client.post('/v1/freeze', { reason });
    const id = await beginWith(world(), rotation, 'request-key', freeze);
    expect(await client.jobEnd(id)).toMatchObject({ state: 'frozen', finding: { code: 'service_frozen' } });
    const paths = ['freeze', `jobs/${id}`, `jobs/${id}/transcript`, 'alerts', 'incidents', 'audit/events?limit=500'];
    const answers = await Promise.all(paths.map((path) => customer.get(`/v1/${path}`)));
    const refusal = await customer.ask('POST', '/v1/jobs', rotation);
    expect(refusal.body).toMatchObject({ code: 'service_frozen' });
    expect(JSON.stringify([answers, refusal.body])).not.toContain(reason);
    expect(await client.get('/v1/freeze')).toMatchObject({ reason });
  });

  it('has restarted no corosync in all these jobs', async () => {
    expect(await printed(allNodes(), 'pidof corosync')).toEqual(corosyncs);
  });
});
