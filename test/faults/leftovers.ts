import type { JobView } from '../e2e/client.ts';
import type { JobKindRow } from './kinds.ts';
import type { Lane } from './lane.ts';

/**
 * Runs another job to remove what a finished job had to leave on an offline node, as its warning advises.
 * @returns why something is still left; null if nothing is
 */
export const clearLeftovers = async (lane: Lane, row: JobKindRow, job: JobView): Promise<string | null> => {
  if ((await leftBy(lane, job)) === 0) return null;
  const next = await lane.carried(row);
  const { state, finding } = next;
  return (await leftBy(lane, next)) === 0 ? null : `leftovers are still there: ${state} ${finding?.message ?? ''}`;
};

/** An offboarding records its leftovers with the node; an agent removal reports them in its step. */
const leftBy = async ({ client, clusterId }: Lane, { steps }: JobView): Promise<number> => {
  if (clusterId === null) return 0;
  const { nodes } = await client.get<{ nodes: { leftovers: unknown }[] }>(`/v1/clusters/${clusterId}`);
  const kept = nodes.filter(({ leftovers }) => leftovers !== null && leftovers !== undefined);
  return kept.length + steps.filter(({ finding }) => finding?.code === 'agent_left_behind').length;
};
