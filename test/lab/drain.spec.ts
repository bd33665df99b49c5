import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';

import { command } from './command.ts';
import { holdMigrations, makeUnmovable, startBackup } from './drain.ts';
import { recordGuestStops } from './guest-stops.ts';
import { configPathOf, startCommandOf, writeVolumes } from './guests.ts';
import { dataOf, guestsOn, installHa, removeHa, startHa } from './ha.ts';
import type { LabHost } from './host.ts';
import { describeInOwnLab } from './own-lab.ts';
import { allowReboots } from './reboots.ts';
import { setUpByStockFlow } from './stock-flow.ts';

const TASKS = '/var/log/pve/tasks/active';
const UNITS = 'systemctl is-active pve-cluster pve-ha-crm pve-ha-lrm';
/** Several rounds of the managers. */
const SETTLE_MS = 5_000;

interface Status {
  node_status: Record<string, string>;
  service_status: Record<string, { state: string; node: string; uid: string; maintenance_node?: string }>;
}

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 300 });
const on = async (node: LabHost, line: string): Promise<string> => {
  const { stdout, stderr } = await node.run(line, { allowFailure: true });
  return (stdout + stderr).trim();
};

describeInOwnLab('the drain of a Proxmox VE node', { clusters: ['pve:2:pve'], arbiter: 'stock' }, (lab) => {
  const peer = () => lab().host('pve-1');
  const node = () => lab().host('pve-2');
  const both = () => [peer(), node()];
  const placement = () => Promise.all(both().map(guestsOn));
  const status = async () => JSON.parse(await peer().readFile('/etc/pve/ha/manager_status')) as Status;
  const service = async (guest: string) => (await status()).service_status[guest];
  const lrm = async () => JSON.parse(await peer().readFile('/etc/pve/nodes/pve-2/lrm_status')) as { results: object };
  const locks = () => on(peer(), 'ls /etc/pve/priv/lock');
  const setMode = async (verb: 'enable' | 'disable', name = 'pve-2') => {
    await peer().run(`ha-manager crm-command node-maintenance ${verb} ${name}`);
    await eventually(status).toMatchObject({ node_status: { [name]: verb === 'enable' ? 'maintenance' : 'online' } });
  };
  const create = async (guest: string, config = 'memory: 512\n') => {
    await node().writeFile(configPathOf(guest, 'pve-2'), config);
    await node().run(startCommandOf(guest));
  };
  const manage = async (guest: string, setting: string) => {
    await peer().run(`printf '\\n${guest.replace(':', ': ')}\\n\\t${setting}\\n' >>/etc/pve/ha/resources.cfg`);
    await eventually(() => service(guest)).toBeDefined();
  };
  const expectFailedAttempt = (sid: string, state: string) =>
    eventually(async () => Object.values((await lrm()).results)).toContainEqual({ sid, state, exit_code: 1 });
  const expectSettled = () =>
    eventually(() => service('vm:101')).toEqual({
      node: 'pve-2',
      state: 'started',
      running: 1,
      uid: expect.any(String),
    });

  beforeAll(async () => {
    await setUpByStockFlow(lab(), 'pve');
    await installHa(both());
  });

  it('has no maintenance mode if HA has never been used, but its units run', async () => {
    await eventually(() => on(node(), UNITS)).toBe('active\nactive\nactive');
    expect(await on(node(), 'ha-manager crm-command node-maintenance enable pve-2')).toContain('not tracked by HA yet');
  });

  it('moves a VM outside HA live, with a lock and a task meanwhile', async () => {
    const stops = await recordGuestStops(both());
    const signs = (host: LabHost) => on(host, 'pgrep -a -x kvm; cat /run/qemu-server/*.pid 2>/dev/null');
    await writeVolumes(node(), ['local:110/disk.raw'], 'its data');
    await create('vm:110', 'scsi0: local:110/disk.raw\n');
    expect(await signs(node())).toMatch(/^(\d+) \/usr\/bin\/kvm -id 110 .*\n\1$/);
    expect(await on(node(), 'qm migrate 110 pve-1')).toContain('without --online');
    expect(await on(node(), 'qm migrate 110 pve-1 --online')).toContain('without with-local-disks');
    const release = await holdMigrations(node());
    const migration = node().run('qm migrate 110 pve-1 --online --with-local-disks');
    await eventually(() => node().readFile(configPathOf('vm:110', 'pve-2'))).toContain('lock: migrate');
    expect(await node().readFile(TASKS)).toMatch(/^UPID:pve-2(:[\dA-F]{8,}){3}:qmigrate:110:root@pam: 0\n/);
    await release();
    await migration;
    expect(await node().readFile(TASKS)).toMatch(/^\S+:qmigrate:110:root@pam: 1 [\dA-F]{8} OK\n/);
    expect(await peer().readFile(configPathOf('vm:110', 'pve-1'))).toBe('scsi0: local:110/disk.raw\n');
    expect([await on(peer(), 'qm status 110'), await dataOf(peer(), 'vm:110')]).toEqual([
      'status: running',
      'its data',
    ]);
    expect([await signs(node()), await stops()]).toEqual(['', []]);
    expect(await on(peer(), 'qm shutdown 110 && qm status 110')).toBe('status: stopped');
    expect(await stops()).toEqual([{ guest: 'vm:110', node: 'pve-1', cause: 'command' }]);
  });

  it('stops a container in order to move it', async () => {
    const stops = await recordGuestStops(both());
    const signs = (host: LabHost) => on(host, 'grep -o @/var/lib/lxc/.* /proc/net/unix; pgrep -c -x lxc-start');
    await create('ct:200');
    expect(await on(node(), 'pct migrate 200 pve-1')).toContain('restart mode');
    await node().run('pct migrate 200 pve-1 --restart');
    expect(await Promise.all(both().map(signs))).toEqual(['@/var/lib/lxc/200/command\n1', '0']);
    expect(await stops()).toEqual([{ guest: 'ct:200', node: 'pve-2', cause: 'migration' }]);
    expect(await on(peer(), 'pct shutdown 200 && pct status 200')).toBe('status: stopped');
  });

  it('moves the guests of HA away and back, and keeps the mode over a reboot, which stops the others', async () => {
    await startHa(both());
    await create('vm:111');
    await node().writeFile(configPathOf('vm:112', 'pve-2'), 'memory: 512\n');
    await manage('vm:112', 'state stopped');
    const stops = await recordGuestStops(both());
    expect(await locks()).toContain('ha_agent_pve-2_lock');
    await setMode('enable');
    await eventually(() => service('vm:101')).toMatchObject({ node: 'pve-1', running: 1, maintenance_node: 'pve-2' });
    await eventually(locks).toBe('ha_agent_pve-1_lock');
    expect(await lrm()).toEqual({
      mode: 'maintenance',
      state: 'maintenance',
      results: {},
      timestamp: expect.any(Number),
    });
    expect([await placement(), await stops()]).toEqual([[['vm:100', 'vm:101'], ['vm:111']], []]);

    await using reboots = await allowReboots(lab(), both());
    const bootId = 'cat /proc/sys/kernel/random/boot_id';
    const before = await on(node(), bootId);
    await command(lab().inside(['sh', '-c', `${reboots.ssh} ${node().address} reboot`]), { allowFailure: true });
    await eventually(lrm).toMatchObject({ mode: 'maintenance', state: 'wait_for_agent_lock' });
    expect(await on(node(), bootId)).not.toBe(before);
    await eventually(() => on(node(), `systemctl is-system-running; ${UNITS}`)).toBe('running\nactive\nactive\nactive');
    await setMode('disable');
    await expectSettled();
    expect(await service('vm:112')).toMatchObject({ node: 'pve-2', state: 'stopped' });
    expect(await placement()).toEqual([['vm:100'], ['vm:101']]);
    expect(await stops()).toEqual([{ guest: 'vm:111', node: 'pve-2', cause: 'node' }]);
  });

  it.each(['local-iso', 'mapped-device', 'own-storage', 'hidden'] as const)(
    'is retried until the mode ends, while the guest runs on: %s',
    async (obstacle) => {
      const stops = await recordGuestStops(both());
      const undo = await makeUnmovable(node(), 'vm:101', obstacle);
      await setMode('enable');
      await expectFailedAttempt('vm:101', 'migrate');
      const first = await service('vm:101');
      await eventually(async () => (await service('vm:101'))?.uid).not.toBe(first?.uid);
      expect(await service('vm:101')).toMatchObject({ state: 'migrate', node: 'pve-2', target: 'pve-1' });
      expect(await locks()).toContain('ha_agent_pve-2_lock');
      await setMode('disable');
      await expectSettled();
      expect(await lrm()).toMatchObject({ mode: 'active', state: 'active' });
      expect([await placement(), await stops()]).toEqual([[['vm:100'], ['vm:101']], []]);
      await undo();
    },
  );

  it('waits for a backup, and so does a restart of pve-ha-lrm', async () => {
    const isHeld = () => on(node(), 'flock -n /run/vzdump.lock true || echo held');
    const endBackup = await startBackup(node(), 'vm:101');
    expect([await isHeld(), await node().readFile(TASKS)]).toEqual([
      'held',
      expect.stringContaining(':vzdump:101:root@pam: 0\n'),
    ]);
    await setMode('enable');
    await node().run('systemctl restart --no-block pve-ha-lrm');
    await expectFailedAttempt('vm:101', 'migrate');
    expect(await on(node(), 'systemctl is-active pve-ha-lrm')).toBe('deactivating');
    await endBackup();
    await eventually(placement).toEqual([['vm:100', 'vm:101'], []]);
    await eventually(() => on(node(), `grep -c ' 0$' ${TASKS}; systemctl is-active pve-ha-lrm`)).toBe('0\nactive');
    expect(await isHeld()).toBe('');
    await setMode('disable');
    await expectSettled();
  });

  it('never tries a guest with a strict rule, and moves nothing if both nodes are in maintenance', async () => {
    const expectNoAttempt = async () => {
      const tasks = await Promise.all(both().map((host) => host.readFile(TASKS)));
      await sleep(SETTLE_MS);
      expect(await Promise.all(both().map((host) => host.readFile(TASKS)))).toEqual(tasks);
      expect([await placement(), (await service('vm:101'))?.state]).toEqual([[['vm:100'], ['vm:101']], 'started']);
    };
    const rules = '/etc/pve/ha/rules.cfg';
    await peer().writeFile(rules, 'node-affinity: stay\n\tresources vm:101\n\tnodes pve-2\n\tstrict 1\n');
    await setMode('enable');
    await expectNoAttempt();
    await setMode('enable', 'pve-1');
    await peer().run(`rm ${rules}`);
    await expectNoAttempt();
    await setMode('disable', 'pve-1');
    await eventually(placement).toEqual([['vm:100', 'vm:101'], []]);
    await setMode('disable');
    await expectSettled();
  });

  it('leaves a stuck container stopped until the mode ends, and a guest with failback 0 on the peer', async () => {
    await create('ct:201');
    await create('vm:113');
    await manage('ct:201', 'state started');
    await manage('vm:113', 'failback 0');
    await makeUnmovable(node(), 'ct:201', 'hidden');
    await setMode('enable');
    await expectFailedAttempt('ct:201', 'relocate');
    await eventually(placement).toEqual([['vm:100', 'vm:101', 'vm:113'], []]);
    await setMode('disable');
    await expectSettled();
    await eventually(placement).toEqual([
      ['vm:100', 'vm:113'],
      ['ct:201', 'vm:101'],
    ]);
    expect(await service('vm:113')).toMatchObject({ node: 'pve-1', maintenance_node: 'pve-2' });
  });

  it('only asks HA if one of its guests is to be migrated', async () => {
    await peer().run('qm migrate 113 pve-2 --online');
    await eventually(placement).toEqual([['vm:100'], ['ct:201', 'vm:101', 'vm:113']]);
    await eventually(() => service('vm:113')).toMatchObject({ node: 'pve-2', running: 1 });
  });

  it('recovers the guest of a node that loses its power during a migration', async () => {
    const stops = await recordGuestStops(both());
    await holdMigrations(node());
    await setMode('enable');
    await eventually(() => peer().readFile(configPathOf('vm:101', 'pve-2'))).toContain('lock: migrate');
    await node().powerOff();
    await eventually(() => guestsOn(peer())).toContain('vm:101');
    expect(await stops()).toContainEqual({ guest: 'vm:101', node: 'pve-2', cause: 'node' });
    await removeHa([peer()]);
    expect([await on(peer(), 'pgrep -c -x kvm'), await locks()]).toEqual(['0', '']);
  });
});
