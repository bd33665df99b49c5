import { randomBytes } from 'node:crypto';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { command } from '../lab/command.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import type { Sampler } from '../lab/sampler.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { inSlice } from '../runner/slice.ts';
import { RECONCILE } from './advice.ts';
import { expectDone } from './as-before.ts';
import { BAD_WORLDS, duo, type BadWorld } from './bad-worlds.ts';
import type { Client } from './client.ts';
import { DEGRADED_ARBITERS, DEGRADED_WORLDS } from './degraded-worlds.ts';
import { FAULTY_FILES } from './faulty-files.ts';
import { addLine, CONF, firstOf, onEach, reload, removeLine, rename, rewrite } from './hand-edits.ts';
import {
  allowedAgain,
  differences,
  forgetClusters,
  quorate,
  refused,
  registered,
  treesOf,
  type Answered,
} from './refusal.ts';
import { Service } from './service.ts';
import { codesOf, describeWorld, stepsOf, type World } from './world.ts';

const WORLDS = [...BAD_WORLDS, ...DEGRADED_WORLDS].map((bad) => [bad.reason, bad.codes[0], bad] as const);
const OF_TRIO = WORLDS.filter(([, , bad]) => bad.cluster === 'trio');
const OF_DUO = WORLDS.filter(([, , bad]) => bad.cluster !== 'trio');
const WITHOUT_PLAN = { withPlan: false };

describeWorld('Onboarding is refused, and no host touched,', {}, (world) => {
  const samplers = new Map<string, Sampler>();

  /** Does something while every node of a cluster stays quorate, except those that the test takes down. */
  const steadily = async (cluster: string, down: readonly string[], work: () => Promise<void>): Promise<void> => {
    const { lab } = world();
    const sampler = samplers.get(cluster) ?? lab.sampler([cluster]);
    if (!samplers.has(cluster)) await sampler.start();
    samplers.set(cluster, sampler);
    const left = lab
      .cluster(cluster)
      .nodes.map(({ name }) => name)
      .filter((name) => !down.includes(name));
    // If the test takes all nodes down, there is nothing to watch.
    await (left.length === 0 ? work() : quorate(sampler, left, work));
  };

  const isRefusedUntilMended = async (_: string, code: string, bad: BadWorld): Promise<void> => {
    const { cluster = 'duo', registration, spoil, follow, mend, down = [] } = bad;
    const { lab } = world();
    let clusterId = '';
    try {
      await steadily(cluster, down, async () => {
        await spoil?.(world());
        clusterId = await registered(world(), cluster, await registration?.(world()));
        const asked = { kind: 'onboard', clusterId, options: bad.options ?? {} };
        const findings = await refused(world(), asked, [...lab.cluster(cluster).nodes, lab.arbiter], WITHOUT_PLAN);
        expect(codesOf(findings)).toEqual(expect.arrayContaining([...bad.codes]));
        const obstacle = findings.find((finding) => finding.code === code);
        expect(obstacle?.severity).toBe('error');
        expect(obstacle?.message).toMatch(bad.says);
        if (bad.on) expect([bad.on, lab.host(bad.on).address]).toContain(obstacle?.subject);
      });
      if (follow) {
        await follow(world(), clusterId);
        await allowedAgain(world(), cluster, clusterId);
      }
    } finally {
      await mend?.(world());
      if (mend) await untilFormed(lab.cluster(cluster).nodes);
    }
    if (mend && follow === undefined) await allowedAgain(world(), cluster);
  };

  beforeAll(async () => {
    const asked = { kind: 'onboard', clusterId: await registered(world(), 'duo') };
    const unprepared = (await refused(world(), asked, duo(world()))).find(
      ({ code }) => code === 'arbiter_not_prepared',
    );
    expect(unprepared).toMatchObject({
      severity: 'error',
      message: expect.stringMatching(/run "umpire prepare" first/),
    });
    expectDone(await world().inventory.prepareArbiter());
  });

  afterAll(async () => {
    await samplers.get('duo')?.stop();
  });

  describe('with a second cluster,', () => {
    afterAll(() => world().lab.removeCluster('other'));

    it('if an unregistered cluster of that name is connected to qnetd: name_taken', async () => {
      const { lab } = world();
      await rename(lab.cluster('other').nodes, 'DUO');
      await forgetClusters(world().client);
      const twin = await twinOf(world().service);
      try {
        const foreignId = await registeredAt(twin.client, world(), 'other', 'DUO');
        const job = await twin.client.run({ kind: 'onboard', clusterId: foreignId });
        expect(job.state, stepsOf(job)).toBe('done');
        await steadily('duo', [], async () => {
          const clusterId = await registered(world(), 'duo');
          const findings = await refused(world(), { kind: 'onboard', clusterId }, [...duo(world()), lab.arbiter]);
          expect(findings).toContainEqual(expect.objectContaining({ code: 'name_taken', severity: 'error' }));
          expect(JSON.stringify(findings)).toMatch(/A cluster named \\"DUO\\" is already connected/);
        });
      } finally {
        await twin.stop();
        await rm(twin.dataDirectory, { recursive: true });
        await onEach(lab.cluster('other').nodes, (node) => node.run('systemctl stop corosync-qdevice'));
        await lab.reset('other');
      }
      await allowedAgain(world(), 'duo');
    });

    it('where the vendor’s tools set a device up, and where such clusters would be locked out', async () => {
      const { lab, client, inventory } = world();
      const hosts = [...lab.cluster('other').nodes, ...duo(world()), lab.arbiter];
      await lab.reset('arbiter');
      try {
        await prepareStockArbiter(lab);
        await setUpByStockFlow(lab, 'other');
        await steadily('duo', [], async () => {
          const clusterId = await registered(world(), 'other');
          // A new qnetd is an obstacle for ten seconds, which must not end between the job's check and the plan's.
          const plan = () => client.post<Answered>('/v1/jobs', { kind: 'onboard', clusterId, dryRun: true });
          await expect
            .poll(async () => codesOf((await plan()).findings), { timeout: 60_000, interval: 1_000 })
            .not.toContain('qnetd_restarting');
          const there = await refused(world(), { kind: 'onboard', clusterId }, hosts);
          expect(codesOf(there)).toEqual(expect.arrayContaining(['device_already_there', 'arbiter_tls_not_required']));
          expect(there.map(({ message }) => message).join()).toMatch(RECONCILE);
          const inUse = await refused(world(), { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId }, hosts);
          expect(codesOf(inUse)).toEqual(['arbiter_in_use']);
          expect(inUse[0]?.message).toMatch(/Preparing it would lock them out/);
          await lab.arbiter.run('systemctl stop corosync-qnetd');
          const unseen = await refused(world(), { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId }, hosts);
          expect(unseen).toMatchObject([{ code: 'arbiter_in_use', params: { clusters: ['other'] } }]);
        });
      } finally {
        await Promise.all([lab.reset('arbiter'), ...lab.cluster('other').nodes.map((node) => node.powerOff())]);
        expectDone(await inventory.prepareArbiter());
      }
      await allowedAgain(world(), 'duo');
    });
  });

  describe('with three nodes,', () => {
    afterAll(async () => {
      await samplers.get('trio')?.stop();
      samplers.delete('trio');
      await world().lab.removeCluster('trio');
    });

    it.each(inSlice(OF_TRIO))('if %s: %s (invariants 1, 3)', isRefusedUntilMended);
  });

  it.each(inSlice(OF_DUO))('if %s: %s (invariants 1, 3)', isRefusedUntilMended);

  describe('until a faulty corosync.conf is corrected as advised:', () => {
    let clusterId = '';
    let text = '';
    let trees: Awaited<ReturnType<typeof treesOf>>;

    beforeAll(async () => {
      clusterId = await registered(world(), 'duo');
      text = await firstOf(duo(world())).readFile(CONF);
      trees = await treesOf(duo(world()));
    });
    afterAll(async () => {
      await rewrite(duo(world()), () => text);
      expect(differences(trees, await treesOf(duo(world())))).toEqual([]);
    });

    it.each(inSlice(FAULTY_FILES))('%s', async (code, says, spoil, follow) => {
      const nodes = duo(world());
      const write = (input: string) => onEach(nodes, (node) => node.run(`cat >${CONF}`, { input }));
      const faulty = spoil(text);
      await write(faulty);
      const { status, body } = await world().client.ask<Answered>('POST', '/v1/jobs', { kind: 'onboard', clusterId });
      expect(status).toBe(409);
      expect(body.findings).toContainEqual(expect.objectContaining({ code, message: expect.stringMatching(says) }));
      expect(await onEach(nodes, (node) => node.readFile(CONF))).toEqual([faulty, faulty]);
      const corrected = follow(faulty);
      // The original file is known to be accepted.
      if (corrected === text) return;
      await write(corrected);
      await firstOf(nodes).run('corosync -t');
      // This correction adds a setting, and no job loads one for somebody else.
      const addsSetting = code === 'logger_subsys_missing';
      if (addsSetting) await firstOf(nodes).run('corosync-cfgtool -R');
      await allowedAgain(world(), 'duo', clusterId);
      if (addsSetting) await write(text).then(() => firstOf(nodes).run('corosync-cfgtool -R'));
    });
  });

  it('if corosync.conf holds the cluster’s key: inline_key, and the key is kept nowhere (invariant 16)', async () => {
    const key = randomBytes(128).toString('base64');
    await rewrite(duo(world()), addLine('totem', `key: ${key}`));
    try {
      const config = Buffer.from(await firstOf(duo(world())).readFile(CONF));
      const clusterId = await registered(world(), 'duo');
      const findings = await refused(world(), { kind: 'onboard', clusterId }, duo(world()));
      expect(codesOf(findings)).toContain('inline_key');
      expect(JSON.stringify(findings)).toMatch(/Keep it in \/etc\/corosync\/authkey/);
      // Both as it appears in the file and in transit: base64 turns every three bytes into four.
      const travelling = config.toString('base64').slice(Math.ceil(config.indexOf(key) / 3) * 4);
      for (const trace of [key.slice(0, 40), travelling.slice(0, 40)]) {
        const argv = ['grep', '-rlF', '-e', trace, world().service.dataDirectory];
        expect(await command(argv, { allowFailure: true })).toMatchObject({ exitCode: 1, stdout: '' });
        expect(JSON.stringify(findings) + world().service.log).not.toContain(trace);
      }
    } finally {
      await rewrite(duo(world()), removeLine(`key: ${key}`));
    }
    await allowedAgain(world(), 'duo');
  });

  it('if the key has left the file, but corosync still runs with it: until a reload (invariant 53)', async () => {
    const nodes = duo(world());
    const key = randomBytes(128).toString('base64');
    await reload(nodes, addLine('totem', `key: ${key}`));
    await rewrite(nodes, removeLine(`key: ${key}`));
    try {
      const { stdout } = await firstOf(nodes).run('corosync-cmapctl totem.');
      expect(stdout).toContain(`totem.key (str) = ${key}\n`);
      const clusterId = await registered(world(), 'duo');
      const findings = JSON.stringify(await refused(world(), { kind: 'onboard', clusterId }, nodes));
      expect(findings).toContain('differs from what corosync runs in: totem.key.');
      expect(findings + world().service.log).not.toContain(key.slice(0, 40));
    } finally {
      await firstOf(nodes).run('corosync-cfgtool -R');
    }
    await allowedAgain(world(), 'duo');
  });

  it.each([
    ['nobody has confirmed the host keys', undefined, 'host_key_unconfirmed'],
    ['the hosts show other keys', `SHA256:${'A'.repeat(43)}`, 'host_key_mismatch'],
  ])('if %s: no authentication data is sent', async (_, hostKeyFingerprint, code) => {
    const nodes = duo(world()).map((node) => ({ ...world().inventory.nodeOf(node), hostKeyFingerprint }));
    const clusterId = await registered(await ofNewCustomer(world()), 'duo', { nodes });
    const before = await onEach(duo(world()), authentications);
    const findings = await refused(world(), { kind: 'onboard', clusterId }, duo(world()));
    const obstacles = findings.filter(({ severity }) => severity === 'error');
    expect(codesOf(obstacles)).toEqual([code, code]);
    expect(obstacles[0]?.message).toMatch(/confirm/);
    expect(await onEach(duo(world()), authentications)).toEqual(before);
    await allowedAgain(world(), 'duo');
    expect(await onEach(duo(world()), authentications)).not.toEqual(before);
  });

  it.each(inSlice(DEGRADED_ARBITERS).map((bad) => [bad.reason, bad.code, bad] as const))(
    'if an arbiter is to be prepared while %s: %s (invariants 3, 5)',
    async (_, code, { spoil, mend }) => {
      const { lab, inventory } = world();
      const asked = { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId };
      try {
        await spoil(world());
        const findings = await refused(world(), asked, [lab.arbiter], WITHOUT_PLAN);
        expect(codesOf(findings)).toEqual([code]);
      } finally {
        await mend(world());
      }
      expect(await world().client.post('/v1/jobs', { ...asked, dryRun: true })).toMatchObject({ allowed: true });
    },
  );
});

/** Host keys that a customer has confirmed are remembered. */
const ofNewCustomer = async (world: World): Promise<World> => ({
  ...world,
  inventory: await world.inventory.another(randomBytes(4).toString('hex')),
});

/** The number of authentication attempts at a host's sshd, successful or not; see auth.c of OpenSSH. */
const authentications = async (host: LabHost): Promise<number> => {
  const { stdout } = await host.run('journalctl -u ssh -o cat --no-pager');
  return stdout.split('\n').filter((line) => /^(Accepted|Failed|Invalid user)|authenticating/.test(line)).length;
};

/** Registers a cluster of the lab under another name, at a service that knows the same customer and arbiter. */
const registeredAt = async (client: Client, { lab, inventory }: World, cluster: string, name: string) => {
  const { customerId, arbiterId } = inventory;
  const nodes = lab.cluster(cluster).nodes.map((node) => inventory.nodeOf(node));
  const body = { customerId, arbiterId, name, kind: 'corosync', nodes };
  return (await client.post<{ id: string }>('/v1/clusters', body)).id;
};

/** A second service on a copy of the first one's data, as after the restore of an old backup: each knows what the other does not. */
const twinOf = async (service: Service): Promise<Service> => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'umpire-twin-'));
  await service.kill();
  await cp(service.dataDirectory, dataDirectory, { recursive: true });
  await service.restart();
  return Service.start({ dataDirectory, env: { UMPIRE_START_FROZEN: 'no' } });
};
