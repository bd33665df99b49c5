import { dirname } from 'node:path';
import type { GuestPrediction } from '../../../client/umpire.ts';
import { COPIED_DATA } from '../../lab/guest-table/install.ts';
import { configPathOf, startCommandOf } from '../../lab/guests.ts';
import { dataOf, guestsOn } from '../../lab/ha.ts';
import type { LabHost } from '../../lab/host.ts';

export type Outcome = GuestPrediction['outcome'];

/** As HA and the lab name a guest, such as `vm:100`. */
export const sidOf = ({ type, id }: { readonly type: string; readonly id: number }): string => `${type}:${id}`;

/** One value for each guest, so that a failed comparison shows which guests differ. */
export const byGuest = <Guest extends Parameters<typeof sidOf>[0], Value>(
  guests: readonly Guest[],
  valueOf: (guest: Guest) => Value,
): Record<string, Value> => Object.fromEntries(guests.map((guest) => [sidOf(guest), valueOf(guest)]));

/** The guests that run on a node, each as the outcome that its disks prove. */
export async function restartsOn(node: LabHost): Promise<Record<string, Outcome>> {
  const outcomes: Record<string, Outcome> = {};
  for (const guest of await guestsOn(node))
    outcomes[guest] = (await dataOf(node, guest)).includes(COPIED_DATA) ? 'restarts_from_copy' : 'restarts';
  return outcomes;
}

/** Moves a guest's file and tries to start it, as Proxmox's manual describes. @returns whether it runs */
export async function startsByHand(guest: string, from: LabHost, on: LabHost): Promise<boolean> {
  const path = configPathOf(guest, on.name);
  await on.run(`mkdir -p ${dirname(path)} && mv ${configPathOf(guest, from.name)} ${path}`);
  await on.run(startCommandOf(guest), { allowFailure: true });
  return (await guestsOn(on)).includes(guest);
}
