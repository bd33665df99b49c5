import { afterAll, beforeAll, expect, it } from 'vitest';
import { User, type Running } from '../cli/user.ts';
import { removeDevice } from './life/events.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { TOKEN } from './service.ts';
import { describeWorld } from './world.ts';

const QUESTION = /Switch "life" to lms\? \[y\/N, r to remove the vote instead\]/;

describeWorld('A third node', { isolation: 'per-customer' }, (world) => {
  let cluster: LivingCluster;
  let operator: Operator;
  let user: User;
  let reconcile: string[];

  const confirmPlans = async (running: Running, count: number): Promise<void> => {
    for (let plan = 1; plan <= count; plan += 1)
      await running.answer(new RegExp(`(Continue\\? \\[[^]*){${plan}}`), 'y');
    const { exitCode, out } = await running.ended();
    expect(exitCode, out).toBe(0);
  };
  const expectNoDevice = async (): Promise<void> => {
    expect(await cluster.config()).not.toMatch(/device|two_node/);
    for (const host of cluster.hosts) {
      const { stdout } = await host.run('corosync-quorumtool -s; pidof corosync-qdevice || echo stopped');
      expect(stdout).toMatch(/Quorate: +Yes[^]*Expected votes: +3\n[^]*stopped/);
    }
    expect(await world().client.get(`/v1/clusters/${operator.id}`)).toMatchObject({ state: 'registered' });
  };
  const growToThree = async (): Promise<void> => {
    await operator.reconcile();
    await cluster.add(cluster.spare);
  };

  beforeAll(async () => {
    const { lab, inventory, client } = world();
    cluster = new LivingCluster(lab, 'life');
    operator = new Operator(world(), cluster);
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    await cluster.begin(2);
    await operator.register();
    await inventory.prepareArbiter();
    reconcile = ['reconcile', 'life', '--host-keys', user.file('keys', `${cluster.spare.fingerprint}\n`)];
    await growToThree();
  });
  afterAll(() => user[Symbol.dispose]());

  it('changes nothing unless the question about lms is answered', async () => {
    const before = await cluster.config();
    const running = user.type(...reconcile);
    await running.answer(QUESTION, '');
    expect(await running.ended()).toMatchObject({ exitCode: 1, out: expect.stringContaining('Stopped.') });
    expect(await cluster.config()).toBe(before);
    expect(JSON.parse((await user.run(...reconcile, '--plan', '--json')).out)).toMatchObject({
      questions: [{ code: 'switches_to_lms' }],
    });
  });

  it('may lead to the removal of the vote instead, without a loss of quorum', async () => {
    await operator.watch(async () => {
      const running = user.type(...reconcile);
      await running.answer(QUESTION, 'r');
      await confirmPlans(running, 2);
      return world().client.job((await world().client.get<{ items: { id: string }[] }>('/v1/jobs')).items[0]?.id ?? '');
    });
    await expectNoDevice();
  });

  it('may also do so if the device was removed before the node joined, as Proxmox advises', async () => {
    const third = cluster.last;
    await cluster.stop(third);
    await cluster.remove(third);
    await growToThree();
    await removeDevice(cluster);
    const running = user.type(...reconcile);
    await running.answer(QUESTION, 'r');
    await confirmPlans(running, 1);
    await expectNoDevice();
  });

  it('gets lms from a script only with the option for that (invariant 53)', async () => {
    const third = cluster.last;
    await cluster.stop(third);
    await cluster.remove(third);
    await growToThree();
    const refused = await user.run(...reconcile, '--yes');
    expect(refused).toMatchObject({ exitCode: 1, err: expect.stringContaining('--accept-odd-node-risk') });
    expect(await cluster.config()).toContain('algorithm: ffsplit');
    const { exitCode, err } = await user.run(...reconcile, '--yes', '--accept-odd-node-risk');
    expect(exitCode, err).toBe(0);
    expect(await cluster.config()).toContain('algorithm: lms');
    await operator.expectHealthy();
  });
});
