import { onHosts, umpireCommand } from '../../kernel/action.ts';
import { KEYS, type Cause, type CauseCode } from './cause.ts';
import {
  has,
  namesOf,
  nodesWith,
  ofCluster,
  ofNodes,
  unreachableBecause,
  without,
  type ClusterFacts,
  type KnownNode,
} from './cluster-facts.ts';

/** It may have been disabled too. If it runs already, its journal says why it cannot connect. */
const START_TUNNEL = 'systemctl enable --now umpire-tunnel; journalctl -n 20 -u umpire-tunnel';

const withoutVote = (facts: ClusterFacts): readonly KnownNode[] =>
  has(facts, 'cluster_absent_at_arbiter') ? facts.nodes : nodesWith(facts, 'client_absent', 'client_vote_refused');

/** @returns null unless Umpire's own side keeps the nodes from calling in */
const faultOfServer = (facts: ClusterFacts): CauseCode | null => {
  if (unreachableBecause(facts, (code) => code === 'tunnel_server_unreachable').length > 0) return 'tunnel_server_down';
  return facts.isTunnelPortBlocked ? 'tunnel_port_blocked' : null;
};

/**
 * The vote does not pass through a tunnel, so the arbiter's list tells whether more than the tunnel is gone.
 * @param nodes those whose tunnel is missing
 * @param key for the causes that lie at the site
 */
export const missingTunnels = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] => {
  const atSite = (code: CauseCode, some: readonly KnownNode[]): Cause[] =>
    ofNodes(facts, code, some, { key, action: onHosts(namesOf(some), START_TUNNEL) });
  const others = without(nodes, withoutVote(facts));
  const fault = faultOfServer(facts);
  if (fault !== null && others.length > 0) {
    const ofServer = ofCluster(facts, fault, { key: KEYS.tunnels, action: umpireCommand(['tunnels']) });
    return [...atSite('tunnel_absent', without(nodes, others)), ofServer];
  }
  const voting = facts.vote.arbiterVote === 'ack' ? others : [];
  return [...atSite('tunnel_absent', without(nodes, voting)), ...atSite('only_tunnel_absent', voting)];
};
