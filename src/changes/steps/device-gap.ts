import { SCRIPTS } from '../../corosync/scripts.ts';
import { HostRefusal, type HostSession } from '../../inventory/hosts/host-session.ts';
import type { StepWork } from '../step.ts';

/* The gap of a hand-over: the seconds in which no device runs, while corosync still counts their votes. */

/** For each thing that happens in the gap. If a node dies then, corosync on the others waits 30 s for their devices. */
export const GAP_S = 7;

export interface GapNode {
  readonly hostId: string;
  /** How many nodes of its cluster, and how many of their votes, must be online. */
  readonly members: number;
  readonly votes: number;
  /** What its device did before. */
  readonly was: 'voting' | 'running' | 'stopped';
}

type Hosts = Pick<StepWork<unknown>, 'hostOf'>;

/** Ends all devices, then runs the action. The caller has to start them at once, unless this throws. */
export const openGap = async (
  hosts: Hosts,
  nodes: readonly GapNode[],
  action: () => Promise<unknown>,
): Promise<void> => {
  try {
    await onEach(hosts, nodes, (host, { members }) =>
      host.change(SCRIPTS.prepareHandOver, { args: [String(members)] }),
    );
    await onEach(hosts, nodes, (host, { members, votes }) =>
      host.change(SCRIPTS.endQdevice, { args: [String(votes), String(members)], timeoutMs: GAP_S * 1000 }),
    );
    await action();
  } catch (thrown) {
    // If a node has just died, the others need their vote more than ever.
    await closeGap(hosts, nodes).catch(() => undefined);
    throw thrown;
  }
};

/** Starts the devices that were ended, with the databases that they had. */
export const closeGap = async (hosts: Hosts, nodes: readonly GapNode[]): Promise<void> => {
  await onEach(hosts, nodes, async (host, { was }) => {
    if (was === 'voting') await host.change(SCRIPTS.reviveQdevice);
    if (was === 'running') await host.change(SCRIPTS.reviveQdevice).catch(mayStayDown);
    await host.change(SCRIPTS.finishHandOver);
  });
};

/** A device that was broken before may not start again. */
export const mayStayDown = (thrown: unknown): void => {
  if (!(thrown instanceof HostRefusal && thrown.finding.code === 'qdevice_not_started')) throw thrown;
};

/** Waits for all nodes, even if one fails. */
export const onEach = async <Node extends GapNode, T>(
  { hostOf }: Hosts,
  nodes: readonly Node[],
  action: (host: HostSession, node: Node) => Promise<T>,
): Promise<T[]> => {
  const actions = nodes.map((node) => action(hostOf(node.hostId), node));
  await Promise.allSettled(actions);
  return Promise.all(actions);
};
