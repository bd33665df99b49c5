import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { LabHost } from './host.ts';
import { SCRIPTS } from './paths.ts';
import { until } from './waiting.ts';

export type HaState = 'armed' | 'disarming' | 'disarmed';

const GUESTS = '/run/lab-guests';

/** The guest that `startHa` gives to the node at this index: `vm:100`, `vm:101`, … */
export const guestOf = (index: number): string => `vm:${100 + index}`;

/** Gives Proxmox-shaped nodes `ha-manager` and its daemons, as on a cluster that has never used HA. A migration needs them. */
export async function installHa(nodes: readonly LabHost[]): Promise<void> {
  const command = await readFile(join(SCRIPTS, 'ha-manager.sh'));
  for (const node of nodes) await node.writeFile('/usr/sbin/ha-manager', command, 0o755);
}

/** Gives a Proxmox-shaped cluster the imitation of HA, with one guest on each node, and waits until they all run. */
export async function startHa(nodes: readonly LabHost[]): Promise<void> {
  const configs = nodes.map(({ name }, index) => {
    const directory = `/etc/pve/nodes/${name}/qemu-server`;
    return `mkdir -p ${directory} && echo 'memory: 512' >${directory}/${100 + index}.conf`;
  });
  await nodes[0]?.run(['mkdir -p /etc/pve/ha', ...configs].join(' && '));
  const resources = nodes.map((_, index) => `vm: ${100 + index}\n\tstate started\n`);
  await nodes[0]?.writeFile('/etc/pve/ha/resources.cfg', resources.join('\n'));
  await installHa(nodes);
  for (const [index, node] of nodes.entries())
    await until(`HA runs a guest on ${node.name}`, async () => (await guestsOn(node)).includes(guestOf(index)));
}

/** Takes HA away again, with its guests and the state that it has stored. */
export async function removeHa(nodes: readonly LabHost[]): Promise<void> {
  for (const node of nodes) {
    await node.run('rm /usr/sbin/ha-manager && systemctl stop pve-ha && /usr/lib/pve-lab stop_guests');
    await node.run('systemctl stop pve-ha-lrm pve-ha-crm');
  }
  await nodes[0]?.run(
    'cd /etc/pve && rm -rf ha nodes/*/lrm_status* nodes/*/qemu-server nodes/*/lxc priv/lock/ha_agent_* priv/lab-migrations',
  );
}

/** The guests that really run on a node, whatever HA's status says. */
export async function guestsOn(node: LabHost): Promise<string[]> {
  const { stdout } = await node.run(`[ ! -d ${GUESTS} ] || ls ${GUESTS}`);
  return stdout.split('\n').filter(Boolean);
}

/** What the disks of a running guest held when it started on this node. */
export const dataOf = (node: LabHost, guest: string): Promise<string> => node.readFile(`${GUESTS}/${guest}/data`);

/** The state that HA has stored for each of its guests, such as `started`, `recovery` or `error`. */
export async function serviceStatesOn(node: LabHost): Promise<Record<string, string>> {
  const status = await node.readFile('/etc/pve/ha/manager_status');
  const services = (JSON.parse(status) as { service_status: Record<string, { state: string }> }).service_status;
  return Object.fromEntries(Object.entries(services).map(([guest, { state }]) => [guest, state]));
}

/** The state that HA has stored, as a node sees it; null if there is none. */
export async function haStateOn(node: LabHost): Promise<HaState | null> {
  const { stdout } = await node.run('cat /etc/pve/ha/manager_status', { allowFailure: true });
  if (stdout === '') return null;
  return (JSON.parse(stdout) as { disarm?: { state: HaState } }).disarm?.state ?? 'armed';
}
