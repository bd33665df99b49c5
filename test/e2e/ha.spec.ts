import { beforeAll, expect, it, vi } from 'vitest';
import { ClusterWatch } from '../chaos/cluster-watch.ts';
import { LONGEST_WITHOUT_QUORUM_MS } from '../chaos/node-view.ts';
import { User } from '../cli/user.ts';
import { untilFormed } from '../lab/formation.ts';
import { guestsOn, haStateOn, removeHa, startHa } from '../lab/ha.ts';
import { expectAdvice } from './advice.ts';
import type { JobView } from './client.ts';
import { deviceHasEnded, watchFor } from './node-moments.ts';
import { openAlerts } from './watched-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

const PATIENCE = { timeout: 180_000, interval: 500 };
const THOROUGH = { tags: 'thorough' };
const BOTH = ['vm:100', 'vm:101'];

describeWorld('Proxmox VE with a guest on each node', {}, (world) => {
  let clusterId = '';
  const survivor = () => world().lab.host('pve-1');
  const other = () => world().lab.host('pve-2');
  const nodes = () => [survivor(), other()];

  const umpire = async (...words: readonly string[]): Promise<string> => {
    const { client } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    return (await user.run(...words)).out;
  };

  /** Starts a move, and cuts the power of the other node once its device is held. */
  const loseNodeInMove = async (options: object): Promise<JobView> => {
    const untilHeld = await watchFor([other()], deviceHasEnded);
    const job = await world().client.post<JobView>('/v1/jobs', { kind: 'move', clusterId, options });
    await untilHeld();
    await other().powerOff();
    return job;
  };

  const alertAtOnce = (rule: string): Promise<unknown> => {
    const settings = { enabled: true, severity: 'error', afterSeconds: 0, resolveAfterSeconds: 0 };
    return world().client.require('PUT', `/v1/alert-rules/${rule}`, settings);
  };

  const alerted = async (): Promise<string[]> => (await openAlerts(world().client)).map(({ rule }) => rule);

  /** Waits until `umpire status` offers a command for the survivor below this sentence. */
  const offered = (sentence: string): Promise<string> =>
    vi.waitFor(async () => {
      const status = await umpire('status');
      const incident = status.split('\n\n').find((text) => text.includes(sentence)) ?? '';
      return /as root on pve-1:\s+(.*)/.exec(incident)?.[1] ?? expect.fail(status);
    }, PATIENCE);

  /** Brings the node back, lets the job end, and puts a guest on each node again. */
  const repair = async (jobId: string): Promise<void> => {
    const { client } = world();
    await other().powerOn();
    await vi.waitFor(async () => {
      if ((await client.job(jobId)).state === 'frozen') await client.ask('POST', `/v1/jobs/${jobId}/retry`);
      const job = await client.job(jobId);
      expect(job.state, stepsOf(job)).toMatch(/^(done|undone)$/);
    }, PATIENCE);
    await untilFormed(nodes());
    expect(await haStateOn(survivor())).toBe('armed');
    await removeHa(nodes());
    await startHa(nodes());
    await expect.poll(() => client.vote(clusterId), PATIENCE).toMatchObject({ state: 'ok' });
  };

  let lastJobId = '';

  beforeAll(async () => {
    const { inventory } = world();
    await inventory.prepareArbiter();
    clusterId = await inventory.register('pve');
    await startHa(nodes());
    expect((await inventory.onboard(clusterId)).state).toBe('done');
    const own = await inventory.prepareArbiter('per-customer');
    expect(own.state, stepsOf(own)).toBe('done');
  });

  it('is told that HA stays disarmed, and how to arm it: ha_disarmed', THOROUGH, async () => {
    await Promise.all(['ha_disarmed', 'guests_frozen'].map(alertAtOnce));
    await survivor().run('ha-manager crm-command disarm-ha freeze');
    const command = await offered('has HA disarmed');
    expect(await alerted()).not.toContain('guests_frozen');
    expect(await world().client.vote(clusterId)).toMatchObject({ state: 'ok' });
    await survivor().run(command);
    await expect.poll(alerted, PATIENCE).not.toContain('ha_disarmed');
  });

  it('restarts the guest of a node that dies in a job (invariant 37)', async () => {
    await using watch = new ClusterWatch(nodes());
    const job = await loseNodeInMove({ to: 'own' });
    lastJobId = job.id;
    await expect.poll(() => guestsOn(survivor()), PATIENCE).toEqual(BOTH);
    const { stdout: log } = await survivor().run('journalctl -o short-precise -u corosync -u corosync-qdevice -n 60');
    expect(watch.longestWithoutQuorumMs, log).toBeLessThan(LONGEST_WITHOUT_QUORUM_MS);
    expectAdvice(job.findings, { ha_stays_armed: /If Umpire dies/ });
  });

  it(
    'has HA armed before a job that disarmed it freezes, and is told how to start the guest: guests_frozen',
    THOROUGH,
    async () => {
      const { client } = world();
      await alertAtOnce('guests_frozen');
      await repair(lastJobId);
      const to = (await client.job(lastJobId)).state === 'done' ? 'shared' : 'own';
      const { id } = await loseNodeInMove({ to, disarmHa: true });
      const job = await client.jobEnd(id, { timeoutMs: 300_000 });
      expect([job.state, await haStateOn(survivor())], stepsOf(job)).toEqual(['frozen', 'armed']);
      expectAdvice(job.findings, { ha_disarmed_meanwhile: /its guests stay off/ });

      await expect.poll(alerted, PATIENCE).not.toContain('ha_disarmed');
      const command = await offered('The guests of pve-2 are in HA’s state "freeze". No other node restarts them.');
      expect(await umpire('vote', 'pve')).toContain('pve-2 is down. The guests of pve-2 are in HA’s state "freeze".');
      expect(await umpire('vote', 'pve', '--findings')).toContain('make sure that pve-2 is powered off');
      expect(await guestsOn(survivor())).toEqual(['vm:100']);
      await survivor().run(command);
      await expect.poll(() => guestsOn(survivor()), PATIENCE).toEqual(BOTH);
      await expect.poll(alerted, PATIENCE).not.toContain('guests_frozen');

      await repair(id);
      for (const node of nodes())
        expect((await node.run('ls /etc/pve /etc/systemd/system')).stdout).not.toContain('umpire-arm-ha');
    },
  );
});
