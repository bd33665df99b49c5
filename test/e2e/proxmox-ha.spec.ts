import { beforeAll, beforeEach, expect, it } from 'vitest';
import { haStateOn, startHa } from '../lab/ha.ts';
import { cancelledAt, runWith } from './job-moments.ts';
import { makeTimersDue } from './left-alone.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

describeWorld('Proxmox VE with an imitation of its HA manager', {}, (world) => {
  let clusterId = '';
  let version = 0;

  const nodes = () => world().lab.cluster('pve').nodes;
  const onAll = (line: string) => Promise.all(nodes().map(async (node) => (await node.run(line)).stdout.trim()));
  const onFirst = async (line: string) => (await nodes()[0]?.run(line))?.stdout.trim() ?? '';
  /** HA was disarmed before corosync.conf changed, and armed after so many changes. No timer or mark is left. */
  const expectDisarmedFor = async (changes: number): Promise<void> => {
    expect(await onFirst('cat /etc/pve/ha/log')).toBe(
      `disarming ${version}\ndisarmed ${version}\narmed ${version + changes}`,
    );
    expect((await onAll('ls /etc/pve; systemctl list-units --all')).join()).not.toContain('umpire-arm-ha');
  };

  beforeAll(async () => {
    await startHa(nodes());
    await world().inventory.prepareArbiter();
    clusterId = await world().inventory.register('pve');
  });

  beforeEach(async () => {
    version = Number(
      await onFirst("rm -f /etc/pve/ha/log; corosync-cmapctl -g totem.config_version | sed 's/.* = //'"),
    );
  });

  it('arms HA again after a cancelled job has restored corosync.conf', async () => {
    const job = await cancelledAt(world().client, { kind: 'onboard', clusterId }, 'await-config');
    expect(job.state, stepsOf(job)).toBe('cancelled');
    await expectDisarmedFor(2);
  });

  it.each(['onboard', 'offboard'])('disarms HA while %s changes corosync.conf, and says so', async (kind) => {
    const job = await world().client.run({ kind, clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(codesOf(job.findings)).toContain('ha_disarmed_meanwhile');
    await expectDisarmedFor(1);
  });

  it('does not arm what an administrator disarms after the plan was made', async () => {
    const job = await runWith(world().client, { kind: 'onboard', clusterId }, 'request-key', () =>
      onFirst('ha-manager crm-command disarm-ha ignore'),
    );
    expect(job.state, stepsOf(job)).toBe('done');
    expect(stepsOf(job)).toContain(' arm-ha pve done');
    expect(await onFirst('ha-manager status')).toContain('fencing disarmed');
    await onFirst('ha-manager crm-command arm-ha');
    await expect.poll(() => haStateOn(world().lab.host('pve-1')), { timeout: 30_000 }).toBe('armed');
  });

  it('has a timer on the nodes that arms HA without the service', async () => {
    const { client, service } = world();
    const { id } = await client.post<{ id: string }>('/v1/jobs', { kind: 'offboard', clusterId });
    const state = () => expect.poll(() => haStateOn(world().lab.host('pve-1')), { timeout: 30_000 });
    await state().toMatch(/^disarm/);
    await service.stop();
    expect(await onAll(`systemctl is-active umpire-arm-ha-${id}.timer`)).toEqual(['active', 'active']);
    await makeTimersDue(world().lab.host('pve-1'));
    await onFirst(`systemctl start umpire-arm-ha-${id}.service`);
    await state().toBe('armed');
  });
});
