import { UmpireError, type Cluster, type Guests } from '../../client/umpire.ts';
import type { Session } from './session.ts';

/**
 * Has the nodes read first, because people ask again right after a fix.
 * @returns undefined from a service of version 1.1 or older, and for other clusters than Proxmox VE
 */
export const readGuestsNow = async ({ umpire }: Session, cluster: Cluster): Promise<Guests | undefined> => {
  try {
    return cluster.kind === 'pve' ? await umpire.guests.get(cluster, { refresh: 'true' }) : undefined;
  } catch (thrown) {
    if (thrown instanceof UmpireError && thrown.status === 404) return undefined;
    throw thrown;
  }
};
