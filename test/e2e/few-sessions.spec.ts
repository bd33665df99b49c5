import { expect, it } from 'vitest';
import type { JobView } from './client.ts';
import { describeWorld, stepsOf } from './world.ts';

const ONE_SESSION = "echo 'MaxSessions 1' >/etc/ssh/sshd_config.d/00-hardening.conf && systemctl restart ssh";

describeWorld('Proxmox VE nodes with MaxSessions 1', {}, (world) => {
  const doneAtOnce = (job: JobView): void => {
    expect(job.state, stepsOf(job)).toBe('done');
    expect(job.steps.filter(({ attempts }) => attempts > 1)).toEqual([]);
  };

  it('are onboarded every time, and no step is repeated', { tags: 'thorough', timeout: 400_000 }, async () => {
    const { inventory, lab } = world();
    const { nodes } = lab.cluster('duo');
    for (const node of nodes) await node.run(ONE_SESSION);
    doneAtOnce(await inventory.prepareArbiter());
    const clusterId = await inventory.register('duo');
    for (let round = 0; round < 3; round += 1) {
      doneAtOnce(await inventory.onboard(clusterId));
      doneAtOnce(await inventory.offboard(clusterId));
    }
    expect((await lab.host('duo-1').run('journalctl -u ssh')).stdout).toContain('no more sessions');
  });
});
