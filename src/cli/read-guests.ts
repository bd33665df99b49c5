import type { Cluster, Guests } from '../../client/umpire.ts';
import type { Session } from './session.ts';

/**
 * Has the nodes read first, because people ask again right after a fix.
 * @returns undefined for other clusters than Proxmox VE
 */
export const readGuestsNow = async ({ umpire }: Session, cluster: Cluster): Promise<Guests | undefined> =>
  cluster.kind === 'pve' ? umpire.guests.get(cluster, { refresh: 'true' }) : undefined;
