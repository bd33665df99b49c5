import { beforeAll, expect, it } from 'vitest';

import { COPIED_DATA, CURRENT_DATA, hasRecoveryEnded, installGuestTable } from './guest-table/install.ts';
import { guestsWhere, ROWS } from './guest-table/rows.ts';
import { configPathOf, rrdOn, startCommandOf, writeVolumes } from './guests.ts';
import { dataOf, guestsOn, serviceStatesOn } from './ha.ts';
import { describeInOwnLab } from './own-lab.ts';
import { setUpByStockFlow } from './stock-flow.ts';

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 90_000, interval: 500 });

describeInOwnLab('the guests of a lost Proxmox VE node', { clusters: ['pve:2:pve'], arbiter: 'stock' }, (lab) => {
  const survivor = () => lab().host('pve-1');
  const lost = () => lab().host('pve-2');
  const errorOf = async (line: string): Promise<string> => (await survivor().run(line, { allowFailure: true })).stderr;
  const move = (guest: string): string => `mv ${configPathOf(guest, 'pve-2')} ${configPathOf(guest, 'pve-1')}`;

  beforeAll(async () => {
    await setUpByStockFlow(lab(), 'pve');
    await installGuestTable({ survivor: survivor(), lost: lost() });
  });

  it('are in .rrd and .vmlist of the other node, with the nodes and their active storages', async () => {
    const rows = await rrdOn(survivor());
    const node = rows['pve-node-9.0/pve-1'] ?? [];
    expect([node.length, node[4], node[7], node[15]]).toEqual([22, '4', String(8 * 2 ** 30), String(6.5 * 2 ** 30)]);
    expect(rows['pve-vm-9.0/113']?.slice(1, 4)).toEqual(['shared-container', 'running', '0']);
    expect(rows['pve-vm-9.0/161']?.slice(0, 4)).toEqual(['0', 'template', 'stopped', '1']);
    expect([rows['pve-vm-9.0/113']?.length, rows['pve-vm-9.0/161']?.length]).toEqual([22, 22]);
    expect(Object.keys(rows).filter((key) => key.endsWith('/narrow'))).toEqual(['pve-storage-9.0/pve-2/narrow']);
    expect(JSON.parse(await survivor().readFile('/etc/pve/.vmlist'))).toMatchObject({
      ids: { 100: { node: 'pve-1', type: 'qemu' }, 113: { node: 'pve-2', type: 'lxc' } },
    });
  });

  it('start on the survivor, wait in recovery or end in error, as the table says', async () => {
    await lost().powerOff();
    await eventually(() => hasRecoveryEnded(survivor())).toBe(true);
    const managed = ROWS.filter(({ fate }) => fate !== 'unmanaged').map(({ guest, fate }) => [guest, fate]);
    const usual = { 'vm:100': 'started', 'vm:101': 'started' };
    expect(await serviceStatesOn(survivor())).toEqual({ ...usual, ...Object.fromEntries(managed) });
    const started = [...Object.keys(usual), ...guestsWhere(({ fate }) => fate === 'started')];
    expect(await guestsOn(survivor())).toEqual(started.toSorted());
  });

  it('fail each for its own reason', async () => {
    const { stdout } = await survivor().run('journalctl --sync; journalctl -u pve-ha -o cat');
    const failures = [...stdout.matchAll(/^unable to start service (\S+): (.*)$/gm)];
    expect(Object.fromEntries(failures.map(([, guest, reason]) => [guest, reason]))).toEqual({
      'vm:140': "volume 'local:iso/one.iso' does not exist",
      'vm:141': "volume 'tank:vm-141-disk-0' does not exist",
      'ct:142': "volume 'local:142/vm-142-disk-0.raw' does not exist",
      'vm:143': "volume 'tank:vm-143-disk-0' does not exist",
      'vm:144': "volume 'tank:vm-144-disk-1' does not exist",
      'vm:145': "storage 'narrow' is not available on node 'pve-1'",
      'vm:146': "storage 'export' is not online",
      'vm:147': 'MAX 4 vcpus allowed per VM on this node',
      'vm:148': "pci mapping not found for 'gpu'",
      'vm:149': "usb mapping not found for 'dongle'",
      'vm:150': "directory mapping not found for 'files'",
      'vm:151': "no PCI device found for '0000:02:00.0'",
      'vm:153': "volume 'marked:153/vm-153-disk-0.raw' does not exist",
      'vm:154': "USB Mapping invalid (hardware probably changed): usb device '1209:0001' not found",
      'vm:155': 'Path /srv/plans does not exist',
    });
    expect(failures.filter(([, guest]) => guest === 'vm:140')).toHaveLength(4);
  });

  it('have the data of the last sync if they are replicated', async () => {
    const data = await Promise.all(['vm:110', 'vm:111', 'vm:112', 'ct:109'].map((guest) => dataOf(survivor(), guest)));
    expect(data).toEqual([CURRENT_DATA, COPIED_DATA, COPIED_DATA, COPIED_DATA]);
  });

  it('still seem to run in .rrd, like their node, until another node reports them', async () => {
    await eventually(async () => (await rrdOn(survivor()))['pve-vm-9.0/140']?.[2]).toBe('stopped');
    const rows = await rrdOn(survivor());
    expect([rows['pve-vm-9.0/120']?.[2], rows['pve-vm-9.0/130']?.[2]]).toEqual(['running', 'running']);
    expect(Object.keys(rows)).toContain('pve-node-9.0/pve-2');
  });

  it('start by hand once their file is moved, if the survivor has their disks', async () => {
    expect(await errorOf('qm start 120')).toContain('does not exist');
    await survivor().run('mkdir -p /etc/pve/nodes/pve-1/lxc');
    const guests = ['vm:120', 'ct:121', 'vm:122'];
    for (const guest of guests) await survivor().run(`${move(guest)} && ${startCommandOf(guest)}`);
    expect(await guestsOn(survivor())).toEqual(expect.arrayContaining(guests));
    expect(await errorOf(`${move('vm:105')} && qm start 105`)).toMatch(/^volume .* does not exist/);
  });

  it('leave the state error only by being disabled', async () => {
    await writeVolumes(survivor(), ['local:iso/one.iso'], '');
    expect(await errorOf('qm start 140')).toContain('must be disabled');
    await survivor().run('ha-manager set vm:140 --state disabled');
    await eventually(() => serviceStatesOn(survivor())).toMatchObject({ 'vm:140': 'stopped' });
    await survivor().run('qm start 140');
    await eventually(() => guestsOn(survivor())).toContain('vm:140');
  });
});
