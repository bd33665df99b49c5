import { Site, STORAGES } from './site.ts';

/** The files that the script parses, by their paths in /etc/pve. */
export const FILES = {
  'nodes/pve1/qemu-server/100.conf': `#hunter2
name: mail
cipassword: hunter2
cores: 4
cpu: x86-64-v2-AES
machine: pc-q35-9.0
memory: 4096
net0: virtio=BC:24:11:00:00:01,bridge=vmbr0
scsi0: nas:100/hunter2.qcow2,size=32G
ide2: local:iso/hunter2.iso,media=cdrom
hostpci0: mapping=gpu

[PENDING]
cores: 2
`,
  'storage.cfg': `${STORAGES}\nrbd: ceph\n\tpool hunter2\n\ncifs: smb\n\tserver 192.0.2.1\n\tusername hunter2\n`,
  'ceph.conf': '[global]\n\tmon_host = 192.0.2.1 192.0.2.2\n',
  'mapping/usb.cfg': 'dongle\n\tmap id=1209:0001,node=pve1,path=1-2\n',
  'nodes/pve1/lxc/107.conf':
    'mp0: /mnt/pve/nas/hunter2,mp=/a\nnet0: bridge=vmbr0,ip6=2001:db8::7/64,mtu=9000\nlxc.idmap: u 0 100000 65536\nlxc.mount.entry: /dev/net/tun dev/net/tun none bind\n',
  'mapping/pci.cfg': 'gpu\n\tmap node=pve1,path=0000:01:00.0\n\tmap id=10de:1eb8,node=pve2,path=0000:01:00.0\n',
  'ha/groups.cfg': 'group: first\n\tnodes pve1:2,pve2\n\trestricted 1\n',
  'ha/rules.cfg':
    'node-affinity: here\n\tnodes pve1\n\tresources vm:104\n\tstrict 1\n\nresource-affinity: apart\n\taffinity negative\n\tresources vm:101,vm:105\n',
};

/** A cluster that prints every kind of fact. `test/fixtures/guests` has its output. */
export const everyKind = (): Site => {
  const site = new Site();
  site
    .guest(100, '', { ha: '\tgroup first' })
    .guest(101, 'scsi0: nas:101/vm-101-disk-0.raw\nusb0: host=0529:0001')
    .guest(102, 'hostname: dns\nrootfs: tank:subvol-102-disk-0', { type: 'ct' })
    .guest(103, 'scsi0: ceph:vm-103-disk-0\nargs: -x\nscsi1: /dev/sdb', { ha: null })
    .guest(104, 'scsi0: smb:104/vm-104-disk-0.raw')
    .guest(105, 'scsi0: nas:105/vm-105-disk-0.raw', { node: 'pve2' })
    .guest(106, 'scsi0: nas:106/vm-106-disk-0.raw')
    .replicated(102, { last_sync: site.now - 300 })
    .plugPci('pve2', '0000:01:00.0', '10de:1eb8')
    .writeOn('pve2', '/var/lib/vz/template/iso/hunter2.iso');
  for (const [path, text] of Object.entries(FILES)) site.write(path, text);
  return site;
};
