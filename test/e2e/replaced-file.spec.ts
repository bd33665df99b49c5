/** @module-tag thorough */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/rules/diagnosis.ts';
import { IN_A_SHELL, User } from '../cli/user.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { describeWorld, stepsOf, STRICTNESS } from './world.ts';

const CONF = '/etc/corosync/corosync.conf';
const PATIENCE = { timeout: 90_000, interval: 1_000 };

interface Incident {
  readonly clusterId: string | null;
  readonly clearedAt: string | null;
  readonly diagnosis: Diagnosis;
}

/* A configuration tool writes its template, without the device and with a higher version, and reloads nothing. */
describeWorld('A corosync.conf that a tool has replaced', { env: { UMPIRE_NODES_EVERY_SECONDS: '10' } }, (world) => {
  let user: User;

  beforeAll(async () => {
    const { client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, IN_A_SHELL);
    await shortenDelays(client);
    const atOnce = { enabled: true, severity: 'warning', afterSeconds: 0, resolveAfterSeconds: 0 };
    await client.require('PUT', '/v1/alert-rules/not_conformant', atOnce);
  });
  afterAll(() => user?.[Symbol.dispose]());

  describe.each(['duo', 'pve'])('on %s', (name) => {
    let operator: Operator, cluster: LivingCluster, template: string, onboarded: string[];

    const files = (): Promise<string[]> => Promise.all(cluster.hosts.map((host) => host.readFile(CONF)));
    const check = async (): Promise<string> => (await user.run(`umpire conformance ${name} --now`)).out;
    const diagnoses = async (): Promise<Diagnosis[]> => {
      const { items } = await world().client.get<{ items: Incident[] }>('/v1/incidents?state=open');
      return items.filter((one) => one.clusterId === operator.id && !one.clearedAt).map((one) => one.diagnosis);
    };

    /** @param versions for each node; null leaves its file alone */
    const strike = async (versions: readonly (number | null)[], text = template): Promise<void> => {
      for (const [index, host] of cluster.hosts.entries())
        if (versions[index])
          await host.writeFile(CONF, text.replace(/config_version: \d+/, `config_version: ${versions[index]}`));
      await check();
    };

    /** The devices must go on voting (invariant 1). */
    const followIncident = async (): Promise<void> => {
      const incident = {
        what: expect.stringContaining('replaced by a file without'),
        next: expect.stringMatching(/^Do not reload or restart corosync.*writes the device back/),
      };
      await expect.poll(diagnoses, PATIENCE).toMatchObject([incident]);
      const { out: status } = await user.run('umpire status');
      const command = (await diagnoses())[0]?.action?.command ?? 'false';
      expect(status).toContain(command);
      const sampler = world().lab.sampler([name]);
      await sampler.start();
      const { exitCode, out, err } = await user.run(`${command} -y`);
      const record = await sampler.stop();
      expect(exitCode, out + err).toBe(0);
      record.assertNeverInquorate({ ...STRICTNESS, maxGapMs: 5_000, minPerSecond: 4 });
      expect(record.withoutDeviceVote()).toEqual([]);
      expect(await files()).toEqual(onboarded);
      expect(await check()).not.toContain('umpire reconcile');
      await expect.poll(diagnoses, PATIENCE).toEqual([]);
    };

    beforeAll(async () => {
      cluster = new LivingCluster(world().lab, name);
      cluster.nodes = [...cluster.machines];
      template = await cluster.config();
      if (name === 'duo') expect((await world().inventory.prepareArbiter()).state).toBe('done');
      operator = new Operator(world(), cluster);
      await operator.register();
      const job = await operator.run('onboard');
      expect(job.state, stepsOf(job)).toBe('done');
      await operator.expectHealthy();
      onboarded = await files();
    }, 300_000);

    it('gets the device back by the command of the incident, so that a reload keeps the vote (invariant 1)', async () => {
      await strike([20, 20]);
      await followIncident();
      await cluster.last.host.run('corosync-cfgtool -R');
      await operator.expectHealthy();
    });

    it('is left alone while it has another change, which is named (invariants 12, 13)', async () => {
      await strike([21, 21], template.replace('  version: 2\n', '  token: 5000\n$&'));
      const before = await files();
      const { exitCode, out, err } = await user.run(`umpire reconcile ${name} -y`);
      expect([exitCode === 0, out + err]).toEqual([false, expect.stringMatching(/in:\s+totem\.token\./)]);
      expect(await check()).toContain('totem.token');
      expect(await files()).toEqual(before);
    });

    it('gets it back again, with another version on each node', async () => {
      await strike([22, 23]);
      await followIncident();
    });

    it('gets it back on a single node, whose corosync then restarts with the vote', async () => {
      await strike([null, 24]);
      await followIncident();
      const { host } = cluster.last;
      await host.run('systemctl restart corosync && systemctl start corosync-qdevice');
      const flags = async (): Promise<string> =>
        (await host.run('corosync-quorumtool -s', { allowFailure: true })).stdout;
      await vi.waitFor(async () => expect(await flags()).toMatch(/Total votes: +3\n/), PATIENCE);
      await operator.expectHealthy();
    });
  });
});
