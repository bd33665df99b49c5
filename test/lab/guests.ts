import type { LabHost } from './host.ts';

export interface Hardware {
  readonly processors?: number;
  readonly memoryMiB?: number;
  /** Full addresses, such as `0000:01:00.0`. Each has the id 8086:1521 in /sys, until the node boots. */
  readonly pciDevices?: readonly string[];
}

/** One run of a replication job. */
export interface Sync {
  readonly vmid: number;
  readonly target: string;
  /** Of the last run that succeeded, in seconds since 1970; null if none did. */
  readonly syncedAt: number | null;
  readonly failures: number;
}

/** Replaces the hardware of a Proxmox-shaped node. `.rrd` shows it within 10 seconds. */
export async function setHardware(node: LabHost, hardware: Hardware): Promise<void> {
  await node.writeFile('/etc/lab-hardware.json', JSON.stringify(hardware));
  const devices = (hardware.pciDevices ?? []).map((address) => `/sys/bus/pci/devices/${address}`);
  await node.run('mountpoint -q /sys/bus || mount -t tmpfs tmpfs /sys/bus; rm -rf /sys/bus/pci');
  for (const path of devices)
    await node.run(`mkdir -p ${path}; echo 0x8086 >${path}/vendor; echo 0x1521 >${path}/device`);
}

/** The number in `vm:100` or `ct:200`. */
export const vmidOf = (guest: string): number => Number(guest.slice('vm:'.length));

export const configPathOf = (guest: string, node: string): string =>
  `/etc/pve/nodes/${node}/${guest.startsWith('ct:') ? 'lxc' : 'qemu-server'}/${vmidOf(guest)}.conf`;

/** `qm start` or `pct start`. */
export const startCommandOf = (guest: string): string =>
  `${guest.startsWith('ct:') ? 'pct' : 'qm'} start ${vmidOf(guest)}`;

/** Creates volumes such as `local:iso/a.iso` on one node. The hosts share no files, so a shared volume needs this on each node. */
export async function writeVolumes(node: LabHost, volumes: readonly string[], content: string): Promise<void> {
  await node.run(['/usr/lib/pve-lab', 'volume', ...volumes], { input: content });
}

/** Writes the state of the replication jobs of a node's guests, as `pvesr` leaves it there (PVE::ReplicationState). */
export function writeReplicationState(node: LabHost, syncs: readonly Sync[]): Promise<void> {
  const now = Math.floor(Date.now() / 1000);
  const jobs = syncs.map(({ vmid, target, syncedAt, failures }) => {
    const triedAt = failures > 0 ? now : syncedAt;
    const state = {
      last_node: node.name,
      last_try: triedAt,
      last_iteration: triedAt,
      last_sync: syncedAt ?? 0,
      fail_count: failures,
      duration: 2.5,
      storeid_list: syncedAt === null ? [] : ['tank'],
      ...(failures > 0 && { error: "command 'zfs send' failed: exit code 1" }),
    };
    return [vmid, { [`local/${target}`]: state }];
  });
  return node.writeFile('/var/lib/pve-manager/pve-replication-state.json', JSON.stringify(Object.fromEntries(jobs)));
}

/** The rows of `.rrd` by their key. Field 1 has the index 0. */
export async function rrdOn(node: LabHost): Promise<Record<string, string[]>> {
  const rows = (await node.readFile('/etc/pve/.rrd')).split('\n').filter(Boolean);
  return Object.fromEntries(rows.map((row) => row.split(':')).map(([key = '', ...fields]) => [key, fields]));
}
