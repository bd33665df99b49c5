import type { Guest } from '../../corosync/facts/guests.ts';
import { warning, type Finding } from '../../kernel/finding.ts';
import type { Reason } from './device-vote.ts';
import type { Failure } from './prediction.ts';
import type { ClusterViews } from './views.ts';

const distinct = (guests: readonly Guest[]): Guest[] => [...new Map(guests.map((one) => [one.name, one])).values()];

/** The vote passes through these guests, which need the cluster's quorum themselves (invariant 38). */
export const routerFindings = (cluster: string, routers: readonly Guest[]): Finding[] =>
  distinct(routers).map(({ name, node }) => warning('router_is_a_guest', cluster, { guest: name, node }));

/** The nodes are read at different times, so a guest that has just migrated is on both for a moment. */
export const routersIn = ({ nodes }: ClusterViews): Guest[] =>
  distinct(nodes.flatMap((view) => ('routers' in view ? (view.routers ?? []) : [])));

/** How this failure cuts the other nodes off from the arbiter; empty if it does not. */
export const routersLost = (views: ClusterViews, { down = [] }: Failure): Reason[] => {
  const failing = views.inventory.nodes.filter(({ nodeId }) => nodeId !== null && down.includes(nodeId));
  return routersIn(views)
    .filter(({ node }) => failing.some(({ name }) => name === node))
    .map(({ name }) => ({
      text: `The router is ${name}, and fails with that node. The others then cannot reach the arbiter.`,
      source: 'ip-route(8), ip-neighbour(8) and the configuration of the guest',
    }));
};
