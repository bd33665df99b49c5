import type { HostSession } from '../../inventory/hosts/host-session.ts';
import { votesToReload, type ConfigChange } from '../steps/config-change.ts';
import { awaitRunning, reload, swap, writtenOn } from '../steps/corosync-config.ts';
import { onEach } from '../steps/on-each.ts';

/** For each thing that happens while no device runs. If a node dies then, corosync on the others waits 30 s for their devices. */
const IN_GAP_S = 7;

/** Writes the file, reloads it and waits until every node runs it, all while no device runs. */
export const loadConfig = async (hostOf: (hostId: string) => HostSession, change: ConfigChange): Promise<void> => {
  const { before, after, nodes } = change;
  const timeoutMs = IN_GAP_S * 1000;
  await onEach(writtenOn(change), ({ hostId }) =>
    swap(hostOf(hostId), change, before.sha256, after, votesToReload(change), timeoutMs),
  );
  if (!change.master) await onEach(nodes.slice(0, 1), ({ hostId }) => reload(hostOf(hostId), change, timeoutMs));
  await onEach(nodes, ({ hostId }) => awaitRunning(hostOf(hostId), after, IN_GAP_S));
};
