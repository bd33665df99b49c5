import type { ConfigChange } from './config-change.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';

/** pmxcfs restarts a lock's 120 s timeout when it starts or synchronises, so even an old lock may last that long. */
const EXPIRY_S = 130;
/** Enough for a node that has just booted to join. An undo must not wait longer, because it may be what restores quorum. */
const WITHOUT_QUORUM_S = 15;

/** On Proxmox VE, removes what an interrupted write of ours has left, and waits for any other lock. Never call it while devices are held. */
export const awaitPveLock = async (
  hostOf: (hostId: string) => HostSession,
  { master, nodes: [writer] }: ConfigChange,
): Promise<void> => {
  if (!master || !writer) return;
  const args = [EXPIRY_S, WITHOUT_QUORUM_S].map(String);
  await hostOf(writer.hostId).change(SCRIPTS.awaitPveLock, { args, timeoutMs: (EXPIRY_S + 45) * 1000 });
};
