import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { actionOf } from '../../../src/guests/rules/prediction/predict.ts';
import { recoveriesIn, recoveryOf } from '../../../src/guests/rules/recovery.ts';
import type { ClusterEvent } from '../../../src/votes/rules/events/event.ts';
import { outcomesIn, Site, STORAGES } from './site.ts';

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site[Symbol.dispose]());

const SHARED = 'scsi0: nas:100/vm-100-disk-0.qcow2,iothread=1,size=32G';
const ON_ZFS = 'scsi0: tank:vm-100-disk-0,size=32G';
const outcome = (): string | undefined => outcomesIn(site.losing('pve1'))[100];

describe('a VM under HA whose node fails (invariant 45)', () => {
  it.each([
    [SHARED, 'restarts'],
    ['scsi0: local-lvm:vm-100-disk-0,size=32G', 'stays_down local_disk'],
    [`${SHARED}\nefidisk0: local-lvm:vm-100-disk-1,efitype=4m`, 'stays_down local_disk'],
    [`${SHARED}\ntpmstate0: local:100/vm-100-disk-2.raw,version=v2.0`, 'stays_down local_disk'],
    ['virtio0: size=8G,file=local-lvm:vm-100-disk-0', 'stays_down local_disk'],
    [ON_ZFS, 'stays_down local_disk'],
    ['scsi0: gone:vm-100-disk-0', 'stays_down storage_unavailable'],
    [`${SHARED}\nunused0: local-lvm:vm-100-disk-3`, 'restarts'],
    ['ide2: local:iso/debian.iso,media=cdrom', 'stays_down local_file'],
    ['ide2: none,media=cdrom', 'restarts'],
    ['ide2: cdrom,media=cdrom', 'unknown setting_unknown'],
    ['ide2: local-lvm:vm-100-cloudinit,media=cdrom', 'restarts'],
    ['hookscript: local:snippets/hook.pl', 'stays_down local_file'],
    ['cicustom: user=nas:snippets/a.yaml,network=local:snippets/b.yaml', 'stays_down local_file local_file'],
    ['scsi1: /dev/disk/by-id/ata-WDC_1,size=4T', 'stays_down local_path'],
    ['sockets: 2\ncores: 4', 'restarts'],
    ['sockets: 2\ncores: 5\nvcpus: 2', 'stays_down too_few_processors'],
    ['cores: many', 'unknown setting_unknown'],
    ['memory: lots', 'unknown setting_unknown'],
    ['hostpci0: 0000:01:00.0,pcie=1', 'stays_down device_passed_through'],
    ['hostpci0: mapping=gpu', 'stays_down device_passed_through'],
    ['usb0: mapping=dongle', 'stays_down device_passed_through'],
    ['virtiofs0: share,cache=auto', 'stays_down device_passed_through'],
    ['usb0: spice\nserial0: socket\nvga: serial0', 'restarts'],
    ['serial0: /dev/ttyS0', 'stays_down local_path'],
    ['args: -device foo', 'unknown setting_unknown'],
    ['hugepages: 1024', 'unknown setting_unknown'],
    ['a-key-of-version-10: 1', 'unknown setting_unknown'],
    ['lock: backup', 'restarts'],
    ['lock: create', 'unknown setting_unknown'],
    [`${SHARED}\n\n[before]\nscsi0: local-lvm:vm-100-disk-0`, 'restarts'],
    [`${SHARED}\n\n[PENDING]\nhostpci0: 0000:01:00.0\n\n[before]\ncores: 1`, 'stays_down device_passed_through'],
    ['hostpci0: 0000:01:00.0\n\n[PENDING]\ndelete: hostpci0', 'restarts'],
    ['#scsi0: local-lvm:vm-100-disk-0\r\ncores: 9\r', 'stays_down too_few_processors'],
    ['name: a\rhostpci0: 0000:01:00.0', 'unknown setting_unknown'],
  ])('with %j: %s', (config, expected) => {
    site.guest(100, config);
    expect(outcome()).toBe(expected);
  });

  it('needs an ISO image on the survivor, not on its own node', () => {
    site
      .guest(100, 'ide2: local:iso/Windows 11.iso,media=cdrom')
      .writeOn('pve1', '/var/lib/vz/template/iso/Windows 11.iso');
    expect(outcome()).toBe('stays_down local_file');
    site.writeOn('pve2', '/var/lib/vz/template/iso/Windows 11.iso');
    expect(outcome()).toBe('restarts');
  });

  it('is unknown if its file is empty', () => {
    site.guest(100, SHARED).write('nodes/pve1/qemu-server/100.conf', '');
    expect(outcome()).toBe('unknown setting_unknown');
  });

  it('needs its bridge', () => {
    site.guest(100, 'net0: virtio=BC:24:11:00:00:01,bridge=vmbr1').writeOn('pve1', '/sys/class/net/vmbr1');
    expect(outcome()).toBe('stays_down bridge_missing');
    site.writeOn('pve2', '/sys/class/net/vmbr1');
    expect(outcome()).toBe('restarts');
  });

  it('needs a mapped device that no other guest occupies', () => {
    site
      .guest(100, 'hostpci0: mapping=gpu')
      .write('mapping/pci.cfg', 'gpu\n\tmap id=10de:1eb8,node=pve1,path=0000:01:00.0\n');
    expect(outcome()).toBe('stays_down device_passed_through');
    site.write(
      'mapping/pci.cfg',
      'gpu\n\tmap id=1:1,node=pve1,path=0000:01:00.0\n\tmap node=pve2,id=1:1,path=0000:02:00.0\n',
    );
    site.plugPci('pve2', '0000:02:00.0', '1:1');
    expect(outcome()).toBe('restarts');
    site.guest(101, 'hostpci0: mapping=gpu', { node: 'pve2' });
    expect(outcome()).toBe('unknown device_in_use');
  });

  it('starts without a USB device that is given by its id, with a warning', () => {
    const { warnings, verdict } = site.guest(100, 'name: till\nusb0: host=0529:0001').losing('pve1');
    expect([verdict, warnings]).toEqual(['protected', [{ code: 'usb_device_missing', subject: 'VM 100 (till)' }]]);
  });

  it.each([
    ['host', 'restarts'],
    ['x86-64-v2-AES', 'restarts'],
    ['x86-64-v3', 'stays_down cpu_unsupported'],
    ['Skylake-Server', 'unknown setting_unknown'],
    ['kvm64,flags=+pcid', 'unknown setting_unknown'],
  ])('with the processor type %s, on an older node: %s', (type, expected) => {
    site.guest(100, `cpu: ${type}`);
    expect(outcome()).toBe('restarts');
    site.writeOn('pve2', '/proc/cpuinfo', 'model name\t: Xeon X5650\nflags\t\t: fpu sse4_2 aes\n');
    expect(outcome()).toBe(expected);
  });

  it('needs KVM, and a QEMU that knows its machine version', () => {
    const status = (version: string) => `Package: pve-qemu-kvm\nStatus: install ok installed\nVersion: ${version}\n`;
    site.guest(100, 'machine: pc-q35-9.2+pve1').writeOn('pve2', '/var/lib/dpkg/status', status('9.0.2-5'));
    expect(outcome()).toBe('stays_down qemu_too_old');
    site.writeOn('pve2', '/var/lib/dpkg/status', status('10.0.2-4'));
    expect(outcome()).toBe('restarts');
    site.writeOn('pve1', '/dev/kvm');
    expect(outcome()).toBe('stays_down cpu_unsupported');
  });

  it('is unknown while the survivor reports no capacity', () => {
    site.guest(100, SHARED).nodes['pve2'] = { isMeasured: false };
    expect(outcome()).toBe('unknown node_unmeasured');
  });
});

describe('a container', () => {
  it.each([
    ['rootfs: nas:100/vm-100-disk-0.raw,size=8G\ncores: 64\narch: amd64', 'restarts'],
    ['rootfs: tank:subvol-100-disk-0,size=8G', 'stays_down local_disk'],
    ['mp0: /srv/only-here,mp=/data', 'stays_down local_path'],
    ['mp0: /srv/only-here,mp=/data,shared=1', 'stays_down local_path'],
    ['mp0: /srv/both,mp=/data', 'unknown path_not_shared'],
    ['mp0: mp=/data,volume=/srv/both,shared=1', 'restarts'],
    ['dev0: /dev/dri/renderD128,gid=104', 'stays_down local_path'],
    ['lxc.mount.entry = /dev/net/tun dev/net/tun none bind', 'stays_down local_path'],
    ['lxc.hook.autodev: /opt/hook', 'unknown setting_unknown'],
    ['lxc.cgroup2.devices.allow: c 10:200 rwm', 'restarts'],
  ])('with %j: %s', (config, expected) => {
    site.guest(100, config, { type: 'ct' }).writeOn('pve2', '/srv/both');
    expect(outcome()).toBe(expected);
  });
});

describe('a replicated guest', () => {
  it('restarts with the data of the last replication', () => {
    site.guest(100, ON_ZFS).replicated(100, { last_sync: site.now - 420 });
    expect(site.losing('pve1')).toMatchObject({
      verdict: 'protected',
      predictions: [{ outcome: 'restarts_from_copy', copyAt: site.at - 420_000, targets: ['pve2'] }],
    });
  });

  it.each([
    [
      'has never succeeded',
      { fail_count: 9, error: 'ssh {"last_sync":1799999999} \\" failed' },
      '',
      'stays_down no_replica_yet',
    ],
    ['has failed once', { age: 1_200, fail_count: 1 }, '', 'restarts_from_copy'],
    ['keeps failing', { age: 3_600, fail_count: 4 }, '', 'restarts_from_copy replica_outdated'],
    ['is disabled', { age: 60 }, '\tdisable', 'restarts_from_copy replica_outdated'],
    ['has not run for three hours', { age: 10_800 }, '', 'restarts_from_copy replica_outdated'],
    ['runs every night', { age: 80_000 }, '\tschedule 2:30', 'restarts_from_copy'],
    ['runs on Sundays', { age: 500_000 }, '\tschedule sun 01:00', 'restarts_from_copy'],
    ['is being removed', { age: 60 }, '\tremove_job full', 'stays_down local_disk'],
  ])('whose job %s', (_, { age, ...state }: { age?: number; fail_count?: number }, job, expected) => {
    site.guest(100, ON_ZFS).replicated(100, { last_sync: age ? site.now - age : 0, ...state }, job);
    expect(outcome()).toBe(expected);
  });

  it.each([
    ['is left out', 'scsi1: tank:vm-100-disk-1,replicate=0', 'stays_down local_disk'],
    ['belongs to another guest', 'scsi1: tank:vm-9100-disk-1', 'stays_down local_disk'],
    ['is on LVM', 'scsi1: local-lvm:vm-100-disk-1', 'stays_down local_disk'],
    ['was added since', 'scsi1: tank:vm-100-disk-1', 'stays_down no_replica_yet'],
  ])('with a disk that %s', (_, disk, expected) => {
    site.guest(100, `${ON_ZFS}\n${disk}`).replicated(100, { last_sync: site.now - 60 });
    site.writeOn('pve1', '/dev/zvol/tank/vm-100-disk-1');
    expect(outcome()).toBe(expected);
  });
});

describe('a storage', () => {
  const withStorage = (text: string): Site =>
    site.write('storage.cfg', `${STORAGES}\n${text}\n`).guest(100, 'scsi0: s:vm-100-disk-0');

  it.each([
    ['lvm: s\n\tvgname san\n\tshared 0', 'stays_down local_disk'],
    ['lvm: s\n\tshared 1\n\tnodes pve1', 'stays_down storage_unavailable'],
    ['cifs: s\n\tserver 192.0.2.50\n\tdisable', 'stays_down storage_unavailable'],
    ['nfs: s\n\tserver 192.0.2.1', 'stays_down storage_needs_node'],
    ['nfs: s\n\tserver 192.0.2.2', 'restarts'],
    ['nfs: s\n\tserver pve1.example', 'stays_down storage_needs_node'],
    ['nfs: s\n\tserver nowhere.example', 'unknown storage_unknown'],
    ['iscsi: s\n\tportal 192.0.2.1:3260', 'stays_down storage_needs_node'],
    ['iscsi: san\n\tportal 192.0.2.1\n\nlvm: s\n\tbase san:0.0.0.scsi-1\n\tshared 1', 'stays_down storage_needs_node'],
    ['glusterfs: s\n\tserver 127.0.0.1', 'unknown storage_unknown'],
    ['drbd: s\n\tcontroller 192.0.2.9', 'unknown storage_unknown'],
    ['rbd: s\n\tmonhost 192.0.2.60 192.0.2.61:6789;192.0.2.62', 'restarts'],
    ['rbd: s\n\tmonhost 192.0.2.1,192.0.2.2', 'stays_down ceph_without_majority'],
    ['lvm: s\n\tshared 1\nlvm: t\n\tshared 1', 'unknown storage_unknown'],
  ])('%j: %s', (text, expected) => {
    withStorage(text).writeOn('.', 'hosts', '192.0.2.1 pve1.example\n');
    expect(outcome()).toBe(expected);
  });

  it('must be active on the survivor', () => {
    site.guest(100, SHARED).nodes['pve2'] = { storages: ['local'] };
    expect(outcome()).toBe('stays_down storage_unavailable');
  });

  it.each([
    [
      2,
      '[v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0] [v2:192.0.2.2:3300/0,v1:192.0.2.2:6789/0]',
      'stays_down ceph_without_majority',
    ],
    [2, '192.0.2.1 192.0.2.2 192.0.2.60', 'unknown storage_unknown'],
    [3, '192.0.2.1 192.0.2.2 192.0.2.3', 'restarts'],
    [3, '192.0.2.1', 'stays_down ceph_without_majority'],
  ])('in the Ceph of %i nodes with the monitors %s: %s', (count, monitors, expected) => {
    site[Symbol.dispose]();
    site = new Site(['pve1', 'pve2', 'pve3'].slice(0, count));
    withStorage('rbd: s\n\tpool vms').write('ceph.conf', `[global]\n\tmon_host = ${monitors}\n`);
    expect(outcome()).toBe(expected);
  });

  it('that the failed node serves also stops the guests of the survivor', () => {
    withStorage('nfs: s\n\tserver 192.0.2.1').move(100, 'pve2');
    expect(outcome()).toBe('stays_down storage_needs_node');
  });

  it('fails with a guest that serves it', () => {
    site.guest(100, SHARED).guest(200, 'net0: virtio=BC:24:11:AA:00:01,bridge=vmbr0', { ha: null });
    site.writeOn(
      'pve2',
      '/proc/net/arp',
      'IP address HW type Flags HW address Mask Device\n192.0.2.50 0x1 0x2 bc:24:11:aa:00:01 * vmbr0\n',
    );
    expect(outcome()).toBe('stays_down storage_needs_node');
  });
});

describe('a guest that is not under HA', () => {
  it.each([null, '\tstate ignored'])('can be started by hand if the survivor has its disks', (ha) => {
    site.guest(100, SHARED, { ha }).guest(101, 'rootfs: nas:101/vm-101-disk-0.raw', { ha, type: 'ct' });
    expect(site.losing('pve1').predictions.map(actionOf)).toEqual([
      {
        host: 'pve2',
        command: 'mv /etc/pve/nodes/pve1/qemu-server/100.conf /etc/pve/nodes/pve2/qemu-server/ && qm start 100',
      },
      { host: 'pve2', command: 'mv /etc/pve/nodes/pve1/lxc/101.conf /etc/pve/nodes/pve2/lxc/ && pct start 101' },
    ]);
  });

  it('has its command only while its node is down, also if Umpire could not see that for a moment', () => {
    site.guest(100, SHARED, { ha: null });
    const before = site.read();
    const aftermath = { at: site.at, setup: before.setup, reports: [site.reportOf('pve2')], drained: [], events: [] };
    const open = { kind: 'node_down', nodeName: 'pve1', from: site.at, to: null, guests: null } as ClusterEvent;
    const read = (event: ClusterEvent): ClusterEvent => ({ ...event, guests: recoveryOf(event, before, aftermath) });
    const ended = read({ ...read(open), to: site.at });
    const commands = [[read(open)], [ended], [ended, open], [{ ...ended, to: null }]].map(
      (events) => recoveriesIn(events)[0]?.action?.command.endsWith('qm start 100') ?? false,
    );
    expect(commands).toEqual([true, false, true, true]);
  });

  it('stays down with a local disk, and is told of both reasons', () => {
    site.guest(100, ON_ZFS, { ha: null });
    expect(outcome()).toBe('stays_down local_disk not_under_ha');
  });

  it('does not count if it is off, or a template', () => {
    site.guest(100, ON_ZFS, { ha: null, startedAt: null }).guest(101, 'template: 1', { ha: null });
    site.guest(102, ON_ZFS, { ha: '\tstate stopped', haState: 'stopped', startedAt: null });
    expect(site.losing('pve1')).toMatchObject({ verdict: 'protected', predictions: [] });
  });
});

it.each([8, 9] as const)(
  'warns if the guests may not fit into the memory of the survivor, on version %i',
  (version) => {
    site.version = version;
    site.guest(100, 'memory: 16384').guest(101, 'memory: current=16384').guest(102, 'memory: 8192', { node: 'pve2' });
    expect(site.losing('pve1')).toMatchObject({ verdict: 'protected', warnings: [] });
    site.nodes['pve2'] = { freeGiB: 20 };
    expect(site.losing('pve1')).toMatchObject({
      verdict: 'unknown',
      counts: { total: 2, restarting: 2 },
      warnings: [{ code: 'memory_short', subject: 'pve2: 32.0 GiB > 20.0 GiB' }],
    });
  },
);
