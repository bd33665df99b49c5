import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { LabHost } from './host.ts';

export interface GuestStop {
  readonly guest: string;
  readonly node: string;
  /** `node`: it rebooted, or lost its power. `migration`: a container stopped in order to move. `removed`: by `removeHa`. */
  readonly cause: 'command' | 'ha' | 'migration' | 'watchdog' | 'removed' | 'node';
}

/** @returns a function that lists each stop of a guest on these nodes since this call, by node. A live migration is no stop. */
export async function recordGuestStops(nodes: readonly LabHost[]): Promise<() => Promise<GuestStop[]>> {
  const read = () => Promise.all(nodes.map(stopsOn));
  const earlier = await read();
  return async () => (await read()).flatMap((stops, index) => stops.slice(earlier[index]?.length));
}

/** `note` in host/pve/guests.py writes the events. A guest whose boot has ended without one has stopped with its node. */
async function stopsOn(node: LabHost): Promise<GuestStop[]> {
  const text = await readFile(join(node.shared, 'guest-events'), { encoding: 'utf8', flag: 'a+' });
  const events = text.split('\n').filter(Boolean);
  const stops: GuestStop[] = [];
  const running = new Set<string>();
  let lastBoot: string | undefined;
  for (const line of [...events, await bootIdOf(node)]) {
    const [boot, guest, event] = line.split(' ');
    if (boot !== lastBoot) {
      for (const lost of running) stops.push({ guest: lost, node: node.name, cause: 'node' });
      running.clear();
    }
    lastBoot = boot;
    if (guest === undefined) continue;
    if (event === 'started') running.add(guest);
    else running.delete(guest);
    if (event !== 'started' && event !== 'left')
      stops.push({ guest, node: node.name, cause: event as GuestStop['cause'] });
  }
  return stops;
}

/** Empty while the node is off, or only just booting. */
async function bootIdOf(node: LabHost): Promise<string> {
  const pid = await node.pid();
  if (pid === null) return '';
  return (await readFile(`/proc/${pid}/root/run/boot_id`, 'utf8').catch(() => '')).trim();
}
