import type { Cluster, Freeze, Guests, Restore, Umpire } from '../../client/umpire.ts';
import { EXIT, Stop } from './exit.ts';
import type { Session } from './session.ts';

/* Small requests that several commands make. */

/** Umpire answers a repeated creation with the first one. Only the status, which the client's methods drop, tells which it was. */
export const createOnce = async <Thing>(
  { umpire }: Session,
  path: string,
  body: object,
): Promise<{ thing: Thing; isNew: boolean }> => {
  const response = await umpire.connection.send('POST', path, { body });
  return { thing: (await response.json()) as Thing, isNew: response.status === 201 };
};

/** The present time by the clock of the service, which this machine's may be ahead of. */
export const serviceNow = async ({ umpire }: Session): Promise<number> => {
  const answer = await umpire.connection.send('GET', '/healthz');
  // An unread answer would keep its connection, and so the command running.
  await answer.text();
  return Date.parse(answer.headers.get('Date') ?? '') || Date.now();
};

/**
 * Has the nodes read first, because people ask again right after a fix.
 * @returns undefined for other clusters than Proxmox VE
 */
export const readGuestsNow = async ({ umpire }: Session, cluster: Cluster): Promise<Guests | undefined> =>
  cluster.kind === 'pve' ? umpire.guests.get(cluster, { refresh: 'true' }) : undefined;

/** The restore that this freeze is waiting for; null if the service is not frozen, or for another reason. */
export const restoreBehind = async (umpire: Umpire, { frozen, since }: Freeze): Promise<Restore | null> => {
  const restore = frozen ? await umpire.restore.get().catch(() => null) : null;
  return restore && Date.parse(restore.comparedAt ?? since ?? '') >= Date.parse(since ?? '') ? restore : null;
};

export const requireNoFreeze = async (
  umpire: Umpire,
  advice = 'This continues after "umpire unfreeze".',
): Promise<void> => {
  if ((await umpire.freeze.get()).frozen)
    throw new Stop(EXIT.person, 'service_frozen', `A change freeze is in force. ${advice}`);
};
