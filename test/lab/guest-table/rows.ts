/** What becomes of a guest when its node is lost: the state in which HA leaves it, or that HA does not manage it. */
export type Fate = 'started' | 'recovery' | 'error' | 'unmanaged';

/** A guest of the node that is going to be lost. */
export interface Row {
  readonly guest: string;
  readonly name: string;
  readonly fate: Fate;
  /** The lines of its file, besides its name. */
  readonly config: readonly string[];
  /** Its lines in `ha/resources.cfg`, if they are not the usual ones for its fate. */
  readonly resource?: readonly string[];
  /** It does not run even before the loss. */
  readonly isOff?: true;
}

/** Every text that must not leave a node contains this. */
export const SECRET = 'planted-secret';

/** `tank` is ZFS, where a container's volume has another prefix. The other storages hold files. */
const volume = (storage: string, vmid: number, slot: number, prefix = 'vm'): string =>
  storage === 'tank' ? `tank:${prefix}-${vmid}-disk-${slot}` : `${storage}:${vmid}/vm-${vmid}-disk-${slot}.raw`;

const disk = (storage: string, vmid: number, slot = 0): string => `scsi${slot}: ${volume(storage, vmid, slot)},size=8G`;

/** A virtual machine whose first disk is on this storage. */
const vm = (vmid: number, name: string, fate: Fate, storage: string, ...more: readonly string[]): Row => ({
  guest: `vm:${vmid}`,
  name,
  fate,
  config: [disk(storage, vmid), ...more],
});

const container = (vmid: number, name: string, fate: Fate, storage: string): Row => ({
  guest: `ct:${vmid}`,
  name,
  fate,
  config: [`#${SECRET}-container-note`, 'ostype: debian', `rootfs: ${volume(storage, vmid, 0, 'subvol')},size=8G`],
});

const WITH_SECRETS = [
  `#${SECRET}-note`,
  `cipassword: ${SECRET}-password`,
  `sshkeys: ssh-ed25519%20${SECRET}-key`,
  `smbios1: serial=${SECRET}-serial`,
];

/** One guest for each ordinary set-up that decides whether Proxmox VE starts it on the other node. `install.ts` has the rest of each set-up. */
export const ROWS: readonly Row[] = [
  container(109, 'replicated-container', 'started', 'tank'),
  vm(110, 'shared-disk', 'started', 'nas', 'ide2: none,media=cdrom', ...WITH_SECRETS),
  vm(111, 'replicated', 'started', 'tank'),
  vm(112, 'replication-fails', 'started', 'tank'),
  container(113, 'shared-container', 'started', 'nas'),
  vm(114, 'iso-on-both', 'started', 'nas', 'ide2: local:iso/both.iso,media=cdrom'),
  vm(115, 'prefers-its-node', 'started', 'nas'),
  vm(116, 'mapped-on-both', 'started', 'nas', 'hostpci0: mapping=nic'),
  vm(117, 'raw-usb', 'started', 'nas', 'usb0: host=0529:0001'),
  vm(118, 'much-memory', 'started', 'nas', 'memory: 16384'),
  vm(119, 'iso-in-snapshot', 'started', 'nas', '', '[old]', 'ide2: local:iso/one.iso,media=cdrom'),
  {
    ...container(108, 'vpn', 'started', 'nas'),
    config: ['rootfs: nas:108/vm-108-disk-0.raw,size=8G', 'dev0: /dev/net/tun'],
  },

  vm(120, 'not-under-ha', 'unmanaged', 'nas'),
  container(121, 'container-not-under-ha', 'unmanaged', 'nas'),
  { ...vm(122, 'ignored', 'unmanaged', 'nas'), resource: ['state ignored'] },
  vm(123, 'locked-by-backup', 'unmanaged', 'nas'),
  vm(105, 'local-not-under-ha', 'unmanaged', 'local'),

  vm(130, 'strict-rule', 'recovery', 'nas'),
  { ...vm(131, 'restricted-group', 'recovery', 'nas'), resource: ['group only-here', 'state started'] },
  vm(132, 'kept-apart', 'recovery', 'nas'),

  vm(140, 'local-iso', 'error', 'nas', 'ide2: local:iso/one.iso,media=cdrom'),
  vm(141, 'local-disk', 'error', 'tank'),
  container(142, 'local-container', 'error', 'local'),
  vm(143, 'never-replicated', 'error', 'tank'),
  vm(144, 'disk-left-out', 'error', 'tank', `${disk('tank', 144, 1)},replicate=0`),
  vm(145, 'storage-of-one-node', 'error', 'narrow'),
  vm(146, 'server-on-its-node', 'error', 'export'),
  vm(147, 'many-processors', 'error', 'nas', 'sockets: 2', 'cores: 3'),
  vm(148, 'mapped-pci', 'error', 'nas', 'hostpci0: mapping=gpu'),
  vm(149, 'mapped-usb', 'error', 'nas', 'usb0: mapping=dongle'),
  vm(150, 'mapped-directory', 'error', 'nas', 'virtiofs0: files'),
  vm(151, 'raw-pci', 'error', 'nas', 'hostpci0: 0000:02:00.0'),
  vm(153, 'shared-in-name-only', 'error', 'marked'),
  vm(154, 'dongle-on-one-node', 'error', 'nas', 'usb0: mapping=licence'),
  vm(155, 'folder-on-one-node', 'error', 'nas', 'virtiofs0: plans'),
  {
    ...vm(152, 'already-failed', 'error', 'nas', 'ide2: local:iso/deleted.iso,media=cdrom'),
    resource: ['max_relocate 0', 'state started'],
    isOff: true,
  },

  { ...vm(160, 'switched-off', 'unmanaged', 'nas'), isOff: true },
  { ...vm(161, 'template', 'unmanaged', 'nas', 'template: 1'), isOff: true },
];

export const guestsWhere = (holds: (row: Row) => boolean): string[] => ROWS.filter(holds).map(({ guest }) => guest);
