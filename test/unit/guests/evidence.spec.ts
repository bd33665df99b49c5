import { beforeEach, describe, expect, it } from 'vitest';
import { reportIn } from '../../../src/guests/rules/evidence/read-report.ts';
import { evaluated, firstState } from '../../../src/guests/rules/next-state.ts';
import { actionOf } from '../../../src/guests/rules/prediction/predict.ts';
import { recoveryOf } from '../../../src/guests/rules/recovery.ts';
import type { ClusterEvent } from '../../../src/votes/rules/events/event.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { outcomesIn, ROOT_MOUNT, Site, STORAGES } from './site.ts';

/* A guest restarts only if the survivor has shown each thing that it needs (invariant 45). */
const site = forEachTest(() => new Site());

const NODES = ['pve1', 'pve2'];
const outcome = (): string | undefined => outcomesIn(site.losing('pve1'))[100];
const withStorage = (text: string): Site => site.write('storage.cfg', `${STORAGES}\n${text}\n`);
const onBoth = (path: string, text = ''): void => NODES.forEach((node) => site.writeOn(node, path, text));
const container = (config: string, node = 'pve1'): Site => site.guest(100, config, { type: 'ct', node });

describe('a folder that is marked as shared', () => {
  const DISK = '/srv/vms/images/100/vm-100-disk-0.qcow2';
  beforeEach(() => {
    withStorage('dir: s\n\tpath /srv/vms\n\tshared 1').guest(100, 'scsi0: s:100/vm-100-disk-0.qcow2');
    site.writeOn('pve1', DISK);
  });

  it('is not, if it is on each node’s own disk', () => {
    expect(outcome()).toBe('stays_down only_marked_shared');
    site.writeOn('pve2', DISK);
    expect(outcome()).toBe('unknown storage_unknown');
  });

  it.each([
    ['192.0.2.50:/vms /srv/vms nfs4', 'restarts'],
    ['//192.0.2.50/vms /srv cifs', 'restarts'],
    ['192.0.2.1:/vms /srv/vms nfs4', 'stays_down storage_needs_node'],
    ['[2001:DB8:0::1]:/vms /srv/vms nfs', 'stays_down storage_needs_node'],
    ['localhost:/gv /srv/vms fuse.glusterfs', 'unknown storage_unknown'],
    ['192.0.2.50:/vms /srv/vms-old nfs4', 'stays_down only_marked_shared'],
  ])('with the mount %s: %s', (mount, expected) => {
    onBoth('/proc/mounts', `${ROOT_MOUNT}${mount} rw 0 0\n`);
    expect(outcome()).toBe(expected);
  });

  it('must be mounted on the survivor too', () => {
    site.writeOn('pve1', '/proc/mounts', `${ROOT_MOUNT}192.0.2.50:/vms /srv/vms nfs4 rw 0 0\n`);
    expect(outcome()).toBe('stays_down only_marked_shared');
  });
});

describe('a volume group that is marked as shared', () => {
  const disk = (node: string, id: string, major = 8) =>
    site.writeOn(node, `/run/lvm/pvs_online/${id}`, `${major}:16\nvg:san\ndev:/dev/sdb\n`);
  beforeEach(() => void withStorage('lvm: s\n\tvgname san\n\tshared 1').guest(100, 'scsi0: s:vm-100-disk-0'));

  it('needs the same disks on both nodes', () => {
    expect(outcome()).toBe('unknown storage_unknown');
    disk('pve1', 'first');
    disk('pve2', 'other');
    expect(outcome()).toBe('stays_down only_marked_shared');
  });

  it.each([
    ['iscsi_connection/connection1:0/persistent_address', '192.0.2.50', 'restarts'],
    ['iscsi_connection/connection1:0/persistent_address', '192.0.2.1', 'unknown storage_unknown'],
    ['nvme/nvme1/address', 'traddr=192.0.2.1,trsvcid=4420', 'unknown storage_unknown'],
    ['nvme/nvme0/address', '0000:01:00.0', 'restarts'],
  ])('beside %s with %s: %s', (path, address, expected) => {
    for (const node of NODES) disk(node, 'first').writeOn(node, `/sys/class/${path}`, `${address}\n`);
    expect(outcome()).toBe(expected);
  });

  it('is unknown on DRBD', () => {
    for (const node of NODES) disk(node, 'first', 147);
    expect(outcome()).toBe('unknown storage_unknown');
  });

  it.each([
    ['192.0.2.50:4420,[2001:db8::50]', 'restarts'],
    ['[2001:db8::1]:4420', 'stays_down storage_needs_node'],
  ])('on NVMe over Fabrics from %s: %s', (portals, expected) => {
    withStorage(`nvmeof: san\n\tportals ${portals}\n\nlvm: s\n\tbase san:nvme-1\n\tshared 1`);
    expect(outcome()).toBe(expected);
  });
});

describe('a bind mount', () => {
  const SCANS = 'mp0: /mnt/pve/files/scans,mp=/scans,shared=1';

  it.each(NODES)('shares the fate of the storage that it lies in, for a container on %s', (node) => {
    onBoth('/mnt/pve/files/scans');
    withStorage('nfs: files\n\tpath /mnt/pve/files\n\tserver 192.0.2.1');
    container(SCANS, node);
    expect(outcome()).toBe('stays_down storage_needs_node');
  });

  it('needs no mark on a storage that outlives the node', () => {
    onBoth('/mnt/pve/nas/scans');
    container('mp0: /mnt/pve/nas/scans,mp=/scans');
    expect(outcome()).toBe('restarts');
  });

  it.each([
    [['pve2'], '192.0.2.1', 'stays_down storage_needs_node'],
    [NODES, '192.0.2.50', 'restarts'],
    [['pve1'], '192.0.2.50', 'unknown path_may_differ'],
  ])('that %j mount from %s: %s', (nodes, server, expected) => {
    onBoth('/mnt/pve/files/scans');
    for (const node of nodes)
      site.writeOn(node, '/proc/mounts', `${ROOT_MOUNT}${server}:/f /mnt/pve/files nfs4 rw 0 0\n`);
    container(SCANS);
    expect(outcome()).toBe(expected);
  });

  it('is not touched on a storage that is not active, which may hang', () => {
    container('mp0: /mnt/pve/nas/scans,mp=/scans').nodes['pve2'] = { storages: ['local'] };
    expect(site.printedOn('pve2').stdout).toMatch(/^need 100 key=mp0 kind=path base=nas shared=0$/m);
    expect(outcome()).toBe('stays_down storage_unavailable');
  });
});

describe('a server', () => {
  const MAC = 'BC:24:11:00:02:05';

  it.each([
    ['198.51.100.5', `net0: bridge=vmbr0,hwaddr=${MAC},ip=198.51.100.5/24,tag=30`],
    ['198.51.100.5', 'ipconfig0: gw=198.51.100.1,ip=198.51.100.5/24'],
    ['2001:db8:5::5', 'net0: bridge=vmbr0,ip6=2001:0DB8:5:0::5/64'],
    ['six.example', `net0: virtio=${MAC},bridge=vmbr0`],
    ['filer.example', 'name: Filer'],
  ])('at %s is the guest with %s', (server, config) => {
    withStorage(`nfs: s\n\tserver ${server}`)
      .guest(100, 'scsi0: s:100/vm-100-disk-0.raw')
      .guest(200, config, { ha: null });
    site.writeOn('.', 'hosts', '2001:db8::55 six.example\n198.51.100.5 filer.example\n');
    site.writeOn('pve2', 'neighbours', `2001:db8::55 dev vmbr0 lladdr ${MAC.toLowerCase()} REACHABLE\n`);
    expect(outcome()).toBe('stays_down storage_needs_node');
  });

  it('of Ceph that is a node means the cluster’s own Ceph', () => {
    withStorage('rbd: s\n\tmonhost 192.0.2.1 192.0.2.2 192.0.2.20').guest(100, 'scsi0: s:vm-100-disk-0');
    expect(outcome()).toBe('unknown storage_unknown');
  });
});

describe('the survivor must have', () => {
  const mapped = (kind: string, entry: string): Site =>
    site.write(`mapping/${kind}.cfg`, `thing\n${NODES.map((node) => `\tmap node=${node},${entry}\n`).join('')}`);
  const plug = (port: string, product: string): Site =>
    site
      .writeOn('pve2', `/sys/bus/usb/devices/${port}/idVendor`, '1209\n')
      .writeOn('pve2', `/sys/bus/usb/devices/${port}/idProduct`, `${product}\n`);

  it('a mapped folder', () => {
    mapped('directory', 'path=/srv/plans').guest(100, 'virtiofs0: thing');
    expect(outcome()).toBe('stays_down mapped_device_missing');
    site.writeOn('pve2', '/srv/plans/a');
    expect(outcome()).toBe('restarts');
  });

  it('a mapped USB device, at its port if it has one', () => {
    mapped('usb', 'id=1209:0001').guest(100, 'usb0: mapping=thing');
    plug('1-1', '0002');
    expect(outcome()).toBe('stays_down mapped_device_missing');
    plug('1-2.3', '0001');
    expect(outcome()).toBe('restarts');
    mapped('usb', 'id=1209:0001,path=1-1');
    expect(outcome()).toBe('stays_down mapped_device_missing');
  });

  it('a mapped PCI device', () => {
    mapped('pci', 'id=8086:1521,path=0000:01:00').guest(100, 'hostpci0: mapping=thing');
    expect(outcome()).toBe('stays_down mapped_device_missing');
    site.plugPci('pve2', '0000:01:00.0', '8086:1521');
    expect(outcome()).toBe('restarts');
  });

  it('an image on a server', () => {
    site.guest(100, 'ide2: nas:iso/server.iso,media=cdrom');
    expect(outcome()).toBe('stays_down local_file');
    site.writeOn('pve2', '/mnt/pve/nas/template/iso/server.iso');
    expect(outcome()).toBe('restarts');
  });

  it('each volume of a replicated container', () => {
    container('rootfs: tank:subvol-100-disk-0\nmp0: tank:subvol-100-disk-1,mp=/data').replicated(100, {
      last_sync: site.now,
    });
    onBoth('/tank/subvol-100-disk-0');
    site.writeOn('pve1', '/tank/subvol-100-disk-1');
    expect(outcome()).toBe('stays_down no_replica_yet');
    site.writeOn('pve2', '/tank/subvol-100-disk-1');
    expect(outcome()).toBe('restarts_from_copy');
  });

  it('a qemu-server that knows the revision of the machine', () => {
    const status = (version: string) => `Package: qemu-server\nStatus: install ok installed\nVersion: ${version}\n`;
    site.guest(100, 'machine: pc-q35-11.0+pve2').guest(101, 'machine: pc-q35-11.0');
    site
      .writeOn('pve1', '/var/lib/dpkg/status', status('9.2.6'))
      .writeOn('pve2', '/var/lib/dpkg/status', status('9.1.16'));
    expect(outcomesIn(site.losing('pve1'))).toEqual({ 100: 'unknown qemu_server_older', 101: 'restarts' });
    site.writeOn('pve2', '/var/lib/dpkg/status', status('9.2.10'));
    expect(outcome()).toBe('restarts');
  });

  it.each([
    ['virtio=BC:24:11:00:00:01,bridge=vmbr0,mtu=9000', 'stays_down mtu_too_small'],
    ['virtio=BC:24:11:00:00:01,bridge=vmbr0,mtu=1500', 'restarts'],
    ['virtio=BC:24:11:00:00:01,bridge=vmbr0,mtu=1', 'restarts'],
    ['e1000=BC:24:11:00:00:01,bridge=vmbr0,mtu=9000', 'restarts'],
  ])('a bridge for %s: %s', (value, expected) => {
    site.guest(100, `net0: ${value}`).writeOn('pve2', '/sys/class/net/vmbr0/mtu', '1500\n');
    expect(outcome()).toBe(expected);
  });

  it('the ids that a container maps', () => {
    container('lxc.idmap: u 0 100000 1000\nlxc.idmap: u 1000 1000 1\nlxc.idmap = g 0 100000 65536');
    for (const file of ['/etc/subuid', '/etc/subgid']) onBoth(file, 'root:100000:65536\n');
    site.writeOn('pve1', '/etc/subuid', 'root:100000:65536\nroot:1000:1\n');
    expect(outcome()).toBe('stays_down ids_not_allowed');
    site.writeOn('pve2', '/etc/subuid', 'root:1000:1\nroot:100000:65536\n');
    expect(outcome()).toBe('restarts');
  });
});

it.each([
  ['dev0: /dev/net/tun', 'restarts'],
  ['lxc.mount.entry: /dev/net/tun dev/net/tun none bind,create=file\nlxc.apparmor.profile: unconfined', 'restarts'],
  ['lxc.mount.entry: /dev/dri dev/dri none bind,optional,create=dir', 'restarts'],
  [
    'lxc.mount.entry: /srv/gone srv none bind\nlxc.mount.entry: /dev/net/tun dev/net/tun none bind',
    'stays_down local_path',
  ],
  ['dev0: /dev/sdb', 'unknown path_may_differ'],
  ['dev0: /dev/sdb,shared=1', 'unknown path_may_differ'],
])('a container with %j: %s', (config, expected) => {
  for (const path of ['/dev/net/tun', '/dev/sdb']) onBoth(path);
  container(config);
  expect(outcome()).toBe(expected);
});

it.each([
  ['pve2', 1, 'stays_down restricted_to_node'],
  ['pve2', 0, 'restarts'],
  ['pve1', 1, 'restarts'],
  ['pve1,pve2', 1, 'unknown ha_unknown'],
])('a rule that avoids %s, strict %i: %s', (nodes, strict, expected) => {
  site
    .guest(100, '')
    .write(
      'ha/rules.cfg',
      `node-affinity: away\n\taffinity negative\n\tnodes ${nodes}\n\tresources vm:100\n\tstrict ${strict}\n`,
    );
  expect(outcome()).toBe(expected);
});

it('counts the cache of ZFS as free, down to its minimum', () => {
  site.guest(100, 'memory: 16384').nodes['pve2'] = { freeGiB: 4, cacheGiB: 13 };
  expect(site.losing('pve1').verdict).toBe('protected');
  site.writeOn('pve2', '/proc/spl/kstat/zfs/arcstats', `c_min 4 ${2 * 2 ** 30}\nsize 4 ${13 * 2 ** 30}\n`);
  expect(site.losing('pve1').warnings).toEqual([{ code: 'memory_short', subject: 'pve2: 16.0 GiB > 15.0 GiB' }]);
});

describe('after a failure', () => {
  const FAILURE = { kind: 'node_down', nodeName: 'pve1', to: null, guests: null };
  const recovery = (change = (): unknown => null) => {
    const before = site.read();
    change();
    const reports = [site.reportOf('pve2')];
    const aftermath = { at: site.at, setup: reports[0]!.setup, reports, drained: [], events: [] };
    return recoveryOf({ ...FAILURE, from: site.at } as ClusterEvent, before, aftermath)[0];
  };

  it('the command removes the lock of a backup that had begun since the last reading', () => {
    site.guest(100, 'name: mail', { ha: null });
    expect(actionOf(site.losing('pve1').predictions[0]!)?.command).not.toContain('unlock');
    const guest = recovery(() => site.guest(100, 'name: mail\nlock: backup', { ha: null }));
    expect(guest?.action?.command).toMatch(/ && qm unlock 100 && qm start 100$/);
  });

  it.each([
    ['args: -x', undefined],
    ['args: -x\nscsi0: local-lvm:vm-100-disk-0', 'local_disk'],
  ])('what was predicted of %j is %s', (config, code) => {
    site.guest(100, config);
    expect(recovery()?.reason?.code).toBe(code);
  });
});

it('takes no evidence from the script of an earlier version', () => {
  const text = site.printedOn('pve1').stdout.trim().replace('format 2\n', '');
  expect(reportIn(text, site.at)).toMatchObject({ isOutdated: true });
  const knowledge = site.guest(100, '').read();
  const stored = { ...knowledge, nodes: knowledge.nodes.map(({ sources: _, ...node }) => node) };
  const { tally } = evaluated(firstState(site.at), stored, [{ down: ['pve1'], quorate: ['pve2'] }]);
  expect(tally?.verdict).toBe('unknown');
});
