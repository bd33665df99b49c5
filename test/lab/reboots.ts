import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { noteDisturbance } from './disturbances.ts';
import type { LabHost } from './host.ts';
import type { Lab } from './lab.ts';

export interface Reboots extends AsyncDisposable {
  /** A line for a shell in the controller's network, to be followed by a node's name or address and a command, such as `reboot`. */
  readonly ssh: string;
}

/**
 * A reboot ends a host of the lab. Until this is disposed of, these nodes then boot again by themselves, with a new boot id.
 * After a power-off they stay off. Each reboot counts as a disturbance.
 */
export async function allowReboots(lab: Lab, nodes: readonly LabHost[]): Promise<Reboots> {
  const markOf = (node: LabHost): string => join(node.shared, 'rebooted');
  const disposed = new AbortController();
  const bootAgain = async (node: LabHost): Promise<void> => {
    while (!disposed.signal.aborted) {
      if (existsSync(markOf(node))) {
        await noteDisturbance(node);
        while ((await node.pid()) !== null && !disposed.signal.aborted) await pause(100);
        await rm(markOf(node));
        await node.powerOn();
      }
      await pause(100);
    }
  };
  for (const node of nodes) await rm(markOf(node), { force: true });
  const watching = Promise.all(nodes.map(bootAgain));
  return {
    ssh: `ssh -F ${lab.paths.sshConfig}`,
    [Symbol.asyncDispose]: async () => {
      disposed.abort();
      await watching;
    },
  };
}
