import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { LabHost } from './host.ts';
import { SCRIPTS } from './paths.ts';
import { until } from './waiting.ts';

export type HaState = 'armed' | 'disarming' | 'disarmed';

/** Gives the nodes of a Proxmox-shaped cluster the imitation of HA, with one resource, and waits for its first round. */
export async function startHa(nodes: readonly LabHost[]): Promise<void> {
  const command = await readFile(join(SCRIPTS, 'ha-manager.sh'));
  for (const node of nodes) await node.writeFile('/usr/sbin/ha-manager', command, 0o755);
  for (const node of nodes) await until(`HA runs on ${node.name}`, async () => (await haStateOn(node)) !== null);
}

/** Takes HA away again, with the state that it has stored. */
export async function removeHa(nodes: readonly LabHost[]): Promise<void> {
  for (const node of nodes) await node.run('rm /usr/sbin/ha-manager && systemctl stop pve-ha.service');
  await nodes[0]?.run('rm -rf /etc/pve/ha /etc/pve/nodes/*/lrm_status*');
}

/** The state that HA has stored, as a node sees it; null if there is none. */
export async function haStateOn(node: LabHost): Promise<HaState | null> {
  const { stdout } = await node.run('cat /etc/pve/ha/manager_status', { allowFailure: true });
  if (stdout === '') return null;
  return (JSON.parse(stdout) as { disarm?: { state: HaState } }).disarm?.state ?? 'armed';
}
