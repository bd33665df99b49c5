import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { votesToReload, type ConfigChange, type ConfigNode } from '../../engine/config/config-change.ts';
import { reload, swap, writtenOn } from '../config/corosync-config.ts';
import { onEach } from '../on-each.ts';
import { ensureRunning } from '../../engine/config/running-config.ts';

/** For each thing that happens while no device runs. If a node dies then, corosync on the others waits 30 s for their devices. */
const IN_GAP_S = 7;

/** Writes the file, reloads it and waits until every node runs it, all while no device runs. */
export const loadConfig = async (hostOf: (hostId: string) => HostSession, change: ConfigChange): Promise<void> => {
  const { before, after, nodes } = change;
  const timeoutMs = IN_GAP_S * 1000;
  await onEach(writtenOn(change), ({ hostId }) =>
    swap(hostOf(hostId), change, before.sha256, after, votesToReload(change), timeoutMs),
  );
  const reloadOn = ({ hostId }: ConfigNode): Promise<string> => reload(hostOf(hostId), change, timeoutMs);
  if (!change.master) await onEach(nodes.slice(0, 1), reloadOn);
  await onEach(nodes, (node) => ensureRunning(hostOf(node.hostId), after, () => reloadOn(node), IN_GAP_S));
};
