import { configPathOf, votesToReload, type ConfigChange, type ConfigNode, type RestoreTimer } from './config-change.ts';
import { RESTORE, SCRIPTS } from '../../../corosync/scripts.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';

/** What a node does when its timer fires; see restore.sh. */
type Role = 'reloads' | 'follows' | 'writes' | 'waits';

const roleOf = (change: ConfigChange, node: ConfigNode): Role => {
  const isFirst = change.nodes[0]?.hostId === node.hostId;
  if (change.master) return isFirst ? 'writes' : 'waits';
  return isFirst ? 'reloads' : 'follows';
};

/**
 * Starts the timer, then writes the new file if this node has to. Unless the change is confirmed in time, the node restores the
 * configuration by itself, after the same checks as our own scripts (invariant 14). Refuses if someone else has changed corosync.conf.
 */
export const armAndWrite = (
  session: HostSession,
  change: ConfigChange,
  restore: RestoreTimer,
  node: ConfigNode,
): Promise<string> => {
  const { before, after, restored, nodes, votesRestored } = change;
  const texts = [before, after, restored].flatMap(({ sha256, version }) => [sha256, version]);
  const path = configPathOf(change);
  const nodeCount = String(nodes.length);
  const ofTimer = [
    restore.name,
    String(restore.afterSeconds),
    path,
    roleOf(change, node),
    ...texts,
    nodeCount,
    String(votesRestored),
    restore.device,
  ];
  const ofSwap = [path, before.sha256, after.sha256, votesToReload(change), nodeCount];
  return session.change(SCRIPTS.writeConfig, {
    args: [...ofTimer, ...ofSwap],
    payload: {
      PAYLOAD_BEFORE: before.base64,
      PAYLOAD_RESTORED: restored.base64,
      PAYLOAD_RESTORE: RESTORE.text,
      PAYLOAD_CONFIG: after.base64,
    },
  });
};

/** Removes the timer and its files, but does not change the configuration. */
export const disarm = async (session: HostSession, change: ConfigChange): Promise<void> => {
  if (change.restore === null) return;
  await session.change(SCRIPTS.disarmRestore, { args: [change.restore.name, configPathOf(change), '-', '-', '-'] });
};

/** Removes the timer, and puts the new file back if the timer has already replaced it. */
export const keep = async (session: HostSession, change: ConfigChange): Promise<void> => {
  const { after, restored, restore } = change;
  if (restore === null) return;
  await session.change(SCRIPTS.disarmRestore, {
    args: [restore.name, configPathOf(change), after.sha256, after.version, restored.sha256],
    payload: { PAYLOAD_KEPT: after.base64 },
  });
};
