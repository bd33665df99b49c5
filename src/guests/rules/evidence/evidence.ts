import type { Instant } from '../../../kernel/time.ts';

/* What the nodes of a Proxmox VE cluster have said about its guests. Nodes are known by their names, as in /etc/pve. */

export const GUEST_TYPES = ['vm', 'ct'] as const;
export type GuestType = (typeof GUEST_TYPES)[number];

/**
 * `file`: an ISO image or a snippet. `path`: a disk or folder outside any storage, which can be marked as shared. `local`: one that
 * cannot. `device`: one without data, such as /dev/net/tun. `directory`: a mapping for virtiofs. `ids`: a range of user or group ids.
 */
export const NEED_KINDS = [
  'disk',
  'file',
  'cloudinit',
  'path',
  'local',
  'device',
  'ids',
  'bridge',
  'mtu',
  'pci',
  'usb',
  'directory',
  'unknown',
] as const;

/** Something that a guest needs in order to start. */
export interface Need {
  /** Its key in the guest's configuration, such as `scsi0`. */
  readonly key: string;
  readonly kind: (typeof NEED_KINDS)[number];
  /** Of its storage, bridge or mapping. A device without one is given by its address. */
  readonly name: string | null;
  /** For a folder: the storage on a server that it lies in. */
  readonly base?: string | null;
  /** For a disk: replication includes it. */
  readonly isReplicated: boolean;
  /** For a path: it is declared to be the same on all nodes. */
  readonly isShared: boolean;
}

export interface HaResource {
  /** What the administrator has asked for. */
  readonly requested: string;
  /** What the manager has made of it; null until it has seen the guest. */
  readonly state: string | null;
}

export interface Guest {
  readonly id: number;
  readonly type: GuestType;
  readonly name: string | null;
  readonly node: string;
  /** null if pvestatd has not reported it. */
  readonly isRunning: boolean | null;
  /** Each is null if its value is not understood. */
  readonly memoryMiB: number | null;
  readonly processors: number | null;
  readonly cpuType: string | null;
  /** It asks for features beyond those of its type. */
  readonly hasCpuFlags: boolean;
  /** The version of QEMU to which its machine type is pinned. */
  readonly qemu: string | null;
  /** That version has a revision by Proxmox, such as `+pve1`. */
  readonly hasRevision?: boolean;
  readonly isLocked?: boolean;
  /** `onboot`, which only counts outside HA. */
  readonly startsAtBoot?: boolean;
  readonly needs: readonly Need[];
  /** A checksum of the names of its disks and devices. */
  readonly hardware?: number | null;
  /** null if it is not under HA. */
  readonly ha: HaResource | null;
}

export interface Storage {
  readonly id: string;
  readonly type: string;
  readonly isDeclaredShared: boolean;
  readonly isDisabled: boolean;
  /** null for all. */
  readonly nodes: readonly string[] | null;
  readonly servers: readonly string[];
  /** The storage that provides its device. */
  readonly base: string | null;
}

/** `nodes` also stands for a group of version 8. `unknown`: a rule with a type or a key that is not known here. */
export interface HaRule {
  readonly name: string;
  readonly kind: 'nodes' | 'together' | 'apart' | 'unknown';
  readonly guestIds: readonly number[];
  readonly nodes: readonly { readonly name: string; readonly priority: number }[];
  readonly isStrict: boolean;
  /** Its nodes are the ones to avoid. */
  readonly avoidsNodes?: boolean;
}

export interface ReplicationJob {
  readonly guestId: number;
  /** Its source and target. They change places when the guest moves. */
  readonly nodes: readonly string[];
  readonly schedule: string | null;
  readonly isDisabled: boolean;
}

/** A device or folder that has one name on all nodes. A node is listed once for each of its devices. */
export interface Mapping {
  readonly kind: Need['kind'];
  readonly name: string;
  readonly nodes: readonly string[];
}

/** The part that is the same on all nodes. */
export interface Setup {
  readonly guests: readonly Guest[];
  readonly storages: readonly Storage[];
  readonly cephMonitors: readonly string[];
  readonly rules: readonly HaRule[];
  readonly jobs: readonly ReplicationJob[];
  readonly mappings: readonly Mapping[];
  readonly isHaDisarmed: boolean;
}

/** Where a node gets the data of a folder, or of a storage that is only marked as shared. */
export interface StorageSource {
  /** The id of the storage, or a `thingOf`. */
  readonly id: string;
  /** `server`: it is mounted from one. `disks`: a volume group, with a checksum of its disks. */
  readonly kind: 'local' | 'server' | 'disks' | 'other';
  /** For a volume group, all that give the node block devices. */
  readonly servers: readonly string[];
  readonly disks: string | null;
}

/** The part that only a node itself knows. */
export interface NodeFacts {
  readonly name: string;
  /** null if pvestatd has not reported it. */
  readonly processors: number | null;
  readonly cpuModel: string | null;
  readonly cpuFeatures: readonly string[];
  readonly qemu: string | null;
  readonly qemuServer?: string | null;
  /** Missing in what an earlier version has stored, which lacks other facts too. */
  readonly sources?: readonly StorageSource[];
  /** What it has of the things that guests need: `kvm`, `crm`, and one `thingOf` for each need. */
  readonly has: readonly string[];
  readonly activeStorages: readonly string[];
  /** The servers of storages that are this node itself, that are one of the guests, and whose names it could not look up. */
  readonly ownServers: readonly string[];
  readonly guestServers: readonly { readonly server: string; readonly guestId: number }[];
  readonly unresolvedServers: readonly string[];
  /** Another node may mount something from this one, which only their addresses show. */
  readonly addresses?: readonly string[];
  readonly serverAddresses?: readonly { readonly server: string; readonly address: string }[];
  readonly seesHaManager: boolean;
  readonly runsLocalHaManager: boolean;
  readonly isInHaMaintenance: boolean;
}

/** It changes only when somebody or something changes the cluster. */
export interface GuestEvidence {
  readonly setup: Setup;
  readonly nodes: readonly NodeFacts[];
}

/** The copy of a guest's disks on another node. */
export interface Replica {
  readonly guestId: number;
  readonly node: string;
  /** By the service's clock. */
  readonly at: Instant;
  /** How often in a row the job has failed since then. */
  readonly failures: number;
}

/** What differs in nearly every reading, and is therefore stored apart from the evidence. */
export interface Figures {
  readonly freeMemory: readonly { readonly node: string; readonly mib: number }[];
  readonly replicas: readonly Replica[];
}

/** What one node has printed. */
export interface NodeReport extends Figures {
  readonly isQuorate: boolean;
  /** False if a mount has kept it from looking for the files that guests need. It still tells which guests run. */
  readonly isComplete: boolean;
  /** A restricted node has run the script of an earlier version, which looks for less. */
  readonly isOutdated: boolean;
  readonly setup: Setup;
  readonly node: NodeFacts;
  /** When each guest that runs on this node was started, by its id. */
  readonly startedAt: ReadonlyMap<number, Instant>;
}

export const thingOf = (guestId: number | string, key: string): string => `${guestId}/${key}`;

/** Such as `VM 100 (mail)`. */
export const titleOf = ({ type, id, name }: Pick<Guest, 'type' | 'id' | 'name'>): string =>
  `${type === 'vm' ? 'VM' : 'CT'} ${id}${name === null ? '' : ` (${name})`}`;

export const shouldHaRun = ({ ha }: Pick<Guest, 'ha'>): boolean => ha?.requested === 'started';

/** A guest that HA fails to start counts too, and so does one about which nothing is known. */
export const isInUse = (guest: Guest): boolean => shouldHaRun(guest) || (guest.isRunning ?? guest.ha === null);
