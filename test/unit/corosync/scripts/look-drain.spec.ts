import { describe, expect, it } from 'vitest';
import {
  whyBusy,
  whyHaHasNotLeft,
  whyHaIsOff,
  whyNotAtRest,
  whyNotSettled,
} from '../../../../src/changes/steps/reboot-lock/rules/evidence.ts';
import type { ReadNode } from '../../../../src/changes/steps/reboot-lock/rules/evidence.ts';
import { drainFacts } from '../../../../src/corosync/facts/drain-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Finding } from '../../../../src/kernel/finding.ts';
import { all, fails, file, missing, prints, stopped, type Step } from './refusals/table.ts';
import { BOOT, Sandbox } from './sandbox/sandbox.ts';

const NONCE = '0123456789abcdef';
const VM = '/etc/pve/nodes/pve1/qemu-server/100.conf';
const TASKS = '/var/log/pve/tasks/active';
const STARTED = { node: 'pve1', state: 'started', running: 1 };

const manager = (more: object = {}): Step =>
  file(
    '/etc/pve/ha/manager_status',
    JSON.stringify({
      timestamp: BOOT,
      node_status: { pve1: 'online' },
      service_status: { 'vm:100': STARTED },
      ...more,
    }),
  );
const lrm = (more: object = {}): Step =>
  file('/etc/pve/nodes/pve1/lrm_status', JSON.stringify({ timestamp: BOOT, mode: 'active', ...more }));
const task = (type: string, end = '0'): Step =>
  all(file(TASKS, `UPID:pve1:0000002A:0001:0001:${type}:100:root@pam: ${end}\n`), file('/proc/42/stat'));
const held = (path: string): Step => all(file(path), fails('flock'));

const read = async (change: Step = () => {}): Promise<ReadNode | null> => {
  using host = new Sandbox();
  host.prints('hostname', '-s', 'pve1');
  host.prints('date', '+%s%N', `${BOOT}000000000`);
  host.on('systemctl', 'list-units *', 'exit 0');
  for (const unit of ['pve-ha-crm.service', 'pve-ha-lrm.service']) host.start(unit);
  for (const path of ['/etc/pve/corosync.conf', '/etc/pve/.members', '/proc/net/unix', TASKS, VM]) host.write(path);
  host.write('/proc/sys/kernel/random/boot_id', '00000000-0000-4000-8000-000000000001\n');
  await all(manager(), lrm(), change)(host);
  const facts = drainFacts(readSections((await host.run(SCRIPTS.lookDrain, [NONCE, '-'])).stdout, NONCE), 'pve1', true);
  return facts && { ...facts, id: 'one', name: 'pve1' };
};

const readable = async (change?: Step): Promise<ReadNode> => (await read(change)) ?? expect.fail('it is unreadable');
const reasonsIn = (findings: readonly Finding[]): unknown[] =>
  findings.map(({ code, params }) => params['reason'] ?? code);

describe('look-drain.sh', () => {
  it('finds the guests that have a process, and none by a pid file that is left over', async () => {
    const processes = all(
      file('/run/qemu-server/100.pid', '7\n'),
      file('/proc/7/cmdline', '/usr/bin/kvm\0-pidfile\0/var/run/qemu-server/100.pid\0'),
      file('/run/qemu-server/101.pid', '8\n'),
      file('/proc/8/cmdline', 'sshd\0'),
      (host) => host.write('/proc/net/unix', `0: 2 0 10000 1 01 9 @${host.path('/var/lib/lxc')}/102/command\n`),
    );
    expect(await read(processes)).toMatchObject({ guests: [100], running: [100, 102] });
  });

  it.each<[string, Step, string[]]>([
    ['nothing', () => {}, []],
    ['a backup', task('vzdump'), ['backup']],
    ['a backup before its task', held('/run/vzdump.lock'), ['backup']],
    ['the lock file of an earlier backup', file('/run/vzdump.lock'), []],
    ['a replication', held('/var/lock/pve-manager/pve-migrate-100'), ['copy']],
    ['a task', task('qmclone'), ['task']],
    ['a task that has ended', task('qmclone', '1 0001 OK'), []],
    ['a task whose process has gone', all(task('qmclone'), missing('/proc/42')), []],
    ['a console', task('vncproxy'), []],
    ['a locked guest', file(VM, 'lock: snapshot\n'), ['lock']],
    ['a hibernated guest, and a lock in a snapshot', file(VM, 'lock: suspended\n[old]\nlock: backup\n'), []],
    ['its own command', prints('systemctl', 'list-units *', 'umpire-guest-100.service loaded active'), ['command']],
  ])('says whether a node is busy with %s', async (_, change, reasons) => {
    expect(reasonsIn(whyBusy(await readable(change)))).toEqual(reasons);
  });

  it.each<[string, Step, string[]]>([
    ['an old status', manager({ timestamp: BOOT - 31 }), ['ha-silent']],
    ['an old status of its own', lrm({ timestamp: BOOT - 31 }), ['ha-silent']],
    ['a stopped manager', stopped('pve-ha-lrm.service'), ['ha-silent']],
    ['disarmed HA', manager({ disarm: { state: 'disarmed' } }), ['ha-disarmed']],
    ['a request in the queue', file('/etc/pve/ha/crm_commands', 'migrate vm:100 pve2\n'), ['ha-queue']],
    ['a manager that restarts', lrm({ mode: 'restart' }), ['ha-state']],
    [
      'maintenance that is only requested',
      manager({ node_request: { pve1: { maintenance: 1 } } }),
      ['host_in_maintenance'],
    ],
    [
      'a guest that is not seen running',
      manager({ service_status: { 'vm:100': { ...STARTED, running: 0 } } }),
      ['ha-guest'],
    ],
    ['a stopped guest', manager({ service_status: { 'vm:100': { node: 'pve1', state: 'stopped' } } }), []],
    ['HA that has gone idle long ago', manager({ timestamp: 1, service_status: {} }), []],
    ['HA that was never used', missing('/etc/pve/ha'), []],
  ])('invariant 55: says whether a drain may begin with %s', async (_, change, reasons) => {
    const node = await readable(change);
    expect(reasonsIn([...whyHaIsOff(node), ...whyNotAtRest(node)])).toEqual(reasons);
  });

  const requested = { node_status: { pve1: 'maintenance' }, node_request: { pve1: { maintenance: 1 } } };
  const left = manager({ ...requested, service_status: { 'vm:100': { ...STARTED, node: 'pve2' } } });

  it.each<[string, Step, string[]]>([
    ['its guests have left', left, []],
    ['a guest is still there', manager(requested), ['guest']],
    ['its manager still has its lock', all(left, file('/etc/pve/priv/lock/ha_agent_pve1_lock')), ['agent-lock']],
    ['the end of the mode is under way', manager({ node_status: { pve1: 'maintenance' } }), ['maintenance']],
  ])('invariant 55: says whether HA has left a node if %s', async (_, change, reasons) => {
    expect(reasonsIn(whyHaHasNotLeft(await readable(change)))).toEqual(reasons);
  });

  it('does not wait for a guest that runs on a peer, and that HA fails to bring back', async () => {
    const moving = manager({ service_status: { 'vm:100': { node: 'pve1', state: 'migrate' } } });
    const failed = lrm({ results: { uid: { sid: 'vm:100', state: 'migrate', exit_code: 1 } } });
    const missingWith = async (change: Step, running: number[]) =>
      reasonsIn(whyNotSettled({ node: null, peers: [{ ...(await readable(change)), running }], faults: [] }));
    expect(await missingWith(moving, [100])).toEqual(['ha-guest']);
    expect(await missingWith(all(moving, failed), [100])).toEqual([]);
    expect(await missingWith(all(moving, failed), [])).toEqual(['ha-guest']);
  });

  it.each<[string, Step]>([
    ['/etc/pve is not mounted', missing('/etc/pve/.members')],
    ['the containers cannot be listed', missing('/proc/net/unix')],
    ['systemd does not answer', fails('systemctl', 'list-units *')],
    ['the status of HA is cut off', file('/etc/pve/ha/manager_status', '{"timestamp":')],
    ['there is no boot id', missing('/proc/sys')],
    ['the mark has no id', file('/run/umpire/reboot-lock', `${'-'.repeat(36)} pve1\n`)],
  ])('gives no facts if %s', async (_, change) => {
    expect(await read(change)).toBeNull();
  });
});
