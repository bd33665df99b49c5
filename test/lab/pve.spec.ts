import { expect, it } from 'vitest';

import { withoutDevice } from './corosync-conf.ts';
import { untilFormed } from './formation.ts';
import { guestsOn, haStateOn, startHa } from './ha.ts';
import type { LabHost } from './host.ts';
import { describeInOwnLab } from './own-lab.ts';
import { SshSession } from './ssh-session.ts';
import { prepareStockArbiter, removeByStockFlow, setUpByStockFlow } from './stock-flow.ts';

const MASTER = '/etc/pve/corosync.conf';
const LOCAL = '/etc/corosync/corosync.conf';
const LOCK = '/etc/pve/priv/lock/file-corosync_conf';
const RUNNING = "corosync-cmapctl -g totem.config_version | sed 's/.*= //'";

/** What a command prints, also if it fails. */
const on = async (host: LabHost, line: string): Promise<string> =>
  (await host.run(`{ ${line}; } 2>&1`, { allowFailure: true })).stdout.trim();
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 200 });
const edit = (host: LabHost, script: string): Promise<string> =>
  on(host, `sed '${script}' ${MASTER} >${MASTER}.new && mv ${MASTER}.new ${MASTER}`);
const toVersion = (version: number): string => `s/config_version: .*/config_version: ${version}/`;
const membersOn = async (host: LabHost): Promise<unknown> => JSON.parse(await host.readFile('/etc/pve/.members'));
const reloadsOn = async (host: LabHost): Promise<number> =>
  Number(await on(host, "journalctl --sync; journalctl -u corosync | grep -c 'Config reload requested'"));

describeInOwnLab("a cluster in Proxmox VE's shape", { clusters: ['pve:2:pve'] }, (lab) => {
  const one = () => lab().host('pve-1');
  const two = () => lab().host('pve-2');
  const onBoth = (line: string): Promise<string[]> => Promise.all([on(one(), line), on(two(), line)]);
  const formed = () => untilFormed([one(), two()]);
  const logIn = async ({ name }: LabHost): Promise<boolean> => {
    const session = new SshSession(lab());
    const opened = await Promise.allSettled([session.open([name])]);
    await session.close();
    return opened[0].status === 'fulfilled';
  };

  it('has the file that pvecm creates, and answers pveversion and pvecm status', async () => {
    expect(await one().readFile(MASTER)).toContain('token_coefficient: 125');
    expect(await one().readFile(MASTER)).not.toContain('two_node');
    expect(await on(one(), 'pveversion')).toMatch(/^pve-manager\/8/);
    expect(await on(one(), 'pvecm status')).toMatch(/^Cluster information\n[^]*Name: +pve\n[^]*Quorate: +Yes/);
    expect(await on(one(), 'pvecm updatecerts; echo $?')).toMatch(/does not exist in this imitation\n255/);
  });

  it('returns from a change of corosync.conf only after its writer has reloaded corosync', async () => {
    const begin = performance.now();
    await edit(two(), toVersion(3));
    expect(performance.now() - begin).toBeGreaterThan(1000);
    expect(await on(two(), RUNNING)).toBe('3');
    expect(await onBoth(`cmp ${MASTER} ${LOCAL}; stat -c %a ${LOCAL}`)).toEqual(['644', '644']);
    await eventually(() => on(one(), 'journalctl -u corosync')).toContain('Config reload requested by node 2');
  });

  it('copies and reloads other content with the same version', async () => {
    const before = await reloadsOn(one());
    await edit(one(), '$a# a comment');
    expect(await onBoth(`tail -n 1 ${LOCAL}`)).toEqual(['# a comment', '# a comment']);
    await eventually(() => reloadsOn(one())).toBe(before + 1);
  });

  it.each([
    ['lower', toVersion(1)],
    ['zero', toVersion(0)],
    ['missing', '/config_version/d'],
    ['lower in a comment that comes first', '1i# config_version: 1'],
  ])('copies nothing if the version is %s', async (_, script) => {
    const before = await onBoth(`cat ${LOCAL}`);
    expect(await edit(one(), script)).toBe('');
    expect(await onBoth(`cat ${LOCAL}`)).toEqual(before);
    await one().run(`cp ${LOCAL} ${MASTER}`);
  });

  it('has fixed owners and modes, no links, and no file over 1 MiB', async () => {
    const inPve = (line: string) => on(one(), `cd /etc/pve && ${line}`);
    expect((await inPve("touch a priv/a && stat -c '%U:%G %a' a nodes priv/a priv .members")).split('\n')).toEqual(
      ['640', '755', '600', '700', '440'].map((mode) => `root:www-data ${mode}`),
    );
    expect(await inPve('chmod 640 a && chmod 600 priv/a && chown root:www-data a && sync a && flock a true')).toBe('');
    for (const line of ['chmod 644 a', 'chown root:root a', 'ln a b'])
      expect(await inPve(line)).toContain('not permitted');
    expect(await inPve('ln -s a b')).toContain('not implemented');
    expect(await inPve('truncate -s 1M a && printf x | cat >>a')).toContain('File too large');
    await inPve('rm a priv/a');
  });

  it('removes a lock only on request, and only after two minutes', async () => {
    const request = `touch -c -d @0 ${LOCK}; ls ${LOCK}/..`;
    await one().run(`mkdir ${LOCK}`);
    expect(await on(two(), `mkdir ${LOCK}`)).toContain('File exists');
    expect(await on(two(), request)).toMatch(/Permission denied\nfile-corosync_conf$/);
    expect(await on(two(), `echo 121 >/etc/pve/.age-locks; ls ${LOCK}/..`)).toBe('file-corosync_conf');
    expect(await on(two(), request)).toContain('Permission denied');
    await eventually(() => onBoth('ls /etc/pve/priv/lock')).toEqual(['', '']);
  });

  it('counts those minutes anew when pve-cluster starts on the node with the lowest id', async () => {
    const request = `touch -c -d @0 ${LOCK} 2>/dev/null; sleep 1; ls /etc/pve/priv/lock`;
    await one().run(`mkdir ${LOCK} && echo 121 >/etc/pve/.age-locks && systemctl restart pve-cluster`);
    await formed();
    expect(await on(two(), request)).toBe('file-corosync_conf');
    expect(await on(two(), `echo 121 >/etc/pve/.age-locks; ${request}`)).toBe('');
  });

  it("has one authorized_keys for all nodes, and counts /etc/pve as part of each host's files", async () => {
    const before = await two().treeHash();
    await one().run('echo "# shared" >>/root/.ssh/authorized_keys');
    await eventually(() => on(two(), 'tail -n 1 /root/.ssh/authorized_keys')).toBe('# shared');
    expect(await two().treeHash()).not.toBe(before);
  });

  it('restores the link to authorized_keys when pveproxy starts, and keeps the lines of both files', async () => {
    await one().run(`echo '# old' >>/root/.ssh/authorized_keys && sed -i 's/# old/# new/' /root/.ssh/authorized_keys`);
    await one().run('[ ! -L /root/.ssh/authorized_keys ] && systemctl restart pveproxy');
    await eventually(() => on(one(), 'readlink /root/.ssh/authorized_keys')).toBe('/etc/pve/priv/authorized_keys');
    expect(await on(one(), "grep -E '^# (old|new)' /root/.ssh/authorized_keys")).toBe('# old\n# new');
  });

  it('tells in .members what the running corosync knows, and what host names resolve to', async () => {
    await edit(one(), `${toVersion(1)}; s/name: pve-2/name: other/`);
    expect(await membersOn(two())).toMatchObject({
      nodename: 'pve-2',
      cluster: { name: 'pve', version: 3, nodes: 2, quorate: 1 },
      nodelist: { 'pve-1': { id: 1, online: 1, ip: '10.77.1.1' }, 'pve-2': { id: 2, online: 1 } },
    });
    await one().run(`cp ${LOCAL} ${MASTER}`);
    await two().run('sed -i s/10.77.1.2/10.77.1.102/ /etc/hosts && systemctl restart pve-cluster');
    await eventually(() => membersOn(one())).toMatchObject({ nodelist: { 'pve-2': { ip: '10.77.1.102' } } });
  });

  it('has an empty /etc/pve without pve-cluster, so root cannot log in, and catches up without a reload', async () => {
    await two().run('systemctl stop pve-cluster');
    expect(await on(two(), 'stat -c %a /etc/pve; ls -A /etc/pve')).toBe('750');
    expect([await logIn(one()), await logIn(two())]).toEqual([true, false]);
    await one().run('systemctl restart pve-cluster');
    await eventually(() => on(one(), 'cat /etc/pve/.members')).toContain('"pve-2": { "id": 2, "online": 0}');
    const before = await reloadsOn(one());
    await edit(one(), toVersion(4));
    expect(await on(two(), `grep config_version ${LOCAL}`)).toBe('config_version: 3');
    await two().run('systemctl start pve-cluster');
    await formed();
    expect(await on(two(), `grep config_version ${LOCAL}`)).toBe('config_version: 4');
    expect(await reloadsOn(one())).toBe(before + 1);
    await edit(one(), toVersion(5));
  });

  it('lets a write wait for the new membership, and refuses writes without quorum', async () => {
    await lab().partition(['pve-1'], ['pve-2']);
    expect(await on(one(), `mkdir ${LOCK}`)).toContain('not permitted');
    expect(await on(one(), 'corosync-quorumtool -s')).toMatch(/Quorate: +No/);
    expect(await on(one(), 'touch /etc/pve/a')).toContain('Permission denied');
    expect(await on(one(), `test -w ${MASTER} && stat -c %a ${MASTER} /etc/pve/priv/authorized_keys`)).toBe('440\n400');
    expect(await logIn(one())).toBe(true);
    await lab().heal();
    await formed();
  });

  it("keeps a copy on each node, and loses one side's writes when two quorate halves merge", async () => {
    await lab().partition(['pve-1'], ['pve-2']);
    for (const node of [one(), two()]) {
      await eventually(() => on(node, 'corosync-quorumtool -s')).toMatch(/Quorate: +No/);
      await node.run('corosync-quorumtool -e 1');
      await eventually(() => on(node, `echo >/etc/pve/from-${node.name}`)).toBe('');
    }
    expect(await onBoth('cd /etc/pve; ls from-*')).toEqual(['from-pve-1', 'from-pve-2']);
    await lab().heal();
    await formed();
    expect((await onBoth('cd /etc/pve; ls from-*')).join()).toMatch(/^(from-pve-\d),\1$/);
  });

  it('completes a waiting write on the node that keeps quorum, and the other cannot rejoin', async () => {
    await prepareStockArbiter(lab());
    await setUpByStockFlow(lab(), 'pve');
    expect(await one().readFile(MASTER)).toMatch(/host: 10.77.0.2\n +tls: on\n/);
    await two().powerOff();
    expect(await edit(one(), toVersion(9))).toBe('');
    expect(await on(one(), 'corosync-quorumtool -s')).toMatch(/Nodes: +1\n[^]*Quorate: +Yes/);
    await two().powerOn();
    await eventually(() => on(two(), 'journalctl -u corosync')).toContain('Received config version (9) is different');
    expect(await on(two(), `grep -h config_version ${MASTER}`)).toBe('config_version: 6');
    await two().writeFile(LOCAL, await one().readFile(LOCAL));
    await two().run('systemctl reset-failed; systemctl restart corosync corosync-qdevice');
    await formed();
  });

  it('changes nodes as pvecm does: keys sorted, comments dropped, the device left alone', async () => {
    const before = await one().readFile(MASTER);
    await one().run('pvecm addnode pve-3 --nodeid 3 --link0 10.77.1.3 && pvecm delnode pve-3');
    const expected = before.replace('# a comment\n', '').replace('config_version: 9', 'config_version: 11');
    expect(await one().readFile(MASTER)).toBe(expected);
    expect(await on(one(), 'ls /etc/pve/nodes')).toContain('pve-3');
  });

  it('has a failed unit and a row without votes once the device is removed', async () => {
    await one().writeFile(MASTER, withoutDevice(await one().readFile(MASTER)));
    await eventually(() => on(one(), 'systemctl is-active corosync-qdevice')).toBe('failed');
    await removeByStockFlow(lab(), 'pve');
    expect(await on(one(), 'systemctl is-active corosync-qdevice')).toBe('failed');
    expect(await on(one(), 'pvecm status')).toMatch(/0x00000000 +0 +Qdevice \(votes 0\)/);
    expect(await on(one(), 'ls /etc/corosync')).not.toContain('qdevice');
  });

  it('stores the state of HA as JSON, and keeps HA disarmed over a power cut', async () => {
    await startHa([one(), two()]);
    expect(await on(two(), 'ha-manager status')).toMatch(/fencing armed.*\nlrm pve-1 .*\nlrm pve-2 /);
    await two().run('ha-manager crm-command disarm-ha freeze');
    await eventually(() => haStateOn(two())).toBe('disarmed');
    await Promise.all([one().powerOff(), two().powerOff()]);
    await Promise.all([one().powerOn(), two().powerOn()]);
    await formed();
    expect(JSON.parse(await two().readFile('/etc/pve/ha/manager_status'))).toMatchObject({
      master_node: 'pve-1',
      disarm: { mode: 'freeze', state: 'disarmed' },
      service_status: { 'vm:100': { state: 'freeze' } },
    });
    expect([await guestsOn(one()), await guestsOn(two())]).toEqual([[], []]);
    await one().run(': >/etc/pve/ha/resources.cfg; ha-manager crm-command arm-ha');
    await eventually(() => on(one(), 'ha-manager status')).toContain('fencing standby');
  });

  it('has no node list without a cluster, and its initial /etc/pve after a reset', async () => {
    await two().run(`systemctl stop corosync pve-cluster; rm ${LOCAL} /var/lib/pve-cluster/config.db`);
    await two().run('systemctl start pve-cluster');
    expect(await membersOn(two())).toEqual({ nodename: 'pve-2', version: 0 });
    await lab().reset('pve');
    expect(await onBoth(`grep config_version ${MASTER}`)).toEqual(['config_version: 2', 'config_version: 2']);
  });
});
