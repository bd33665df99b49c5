import { onHosts, umpireCommand, type Action } from '../../kernel/action.ts';
import { DISABLE_CLONE } from '../../kernel/guarded-commands.ts';
import { quoted } from '../../kernel/shell-word.ts';
import { isTunnelMissing } from './access.ts';
import { KEYS, type Cause, type CauseCode } from './cause.ts';
import {
  has,
  namesOf,
  nodesWith,
  ofCluster,
  ofNodes,
  pathOf,
  unreachableBecause,
  without,
  nodesWhere,
  type CauseRule,
  type ClusterFacts,
  type KnownNode,
} from './cluster-facts.ts';
import { unauthorisedClientsIn } from './strangers.ts';

export const invitation = (facts: ClusterFacts, nodes = 1): Action =>
  umpireCommand(['invite', '--cluster', pathOf(facts), ...(nodes > 1 ? ['--nodes', String(nodes)] : [])]);

/** Tunnels of earlier versions do not follow sshd, and none follows it to another address. */
export const tunnelsWithoutSshd = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] =>
  ofNodes(facts, 'ssh_refused', nodes, { key, detail: 'tunnel', action: invitation(facts, nodes.length) });

/** It may have been disabled too. If it runs already, its journal says why it cannot connect. A reinstalled node has none. */
const startTunnel = (facts: ClusterFacts): string =>
  `if [ -e /etc/umpire-tunnel ]; then systemctl enable --now umpire-tunnel; journalctl -n 20 -u umpire-tunnel; else echo ${quoted(`This node has no tunnel. Invite it with: ${invitation(facts).command}`)}; fi`;

const withoutVote = (facts: ClusterFacts): readonly KnownNode[] =>
  has(facts, 'cluster_absent_at_arbiter') ? facts.nodes : nodesWith(facts, 'client_absent', 'client_vote_refused');

/** A member whose certificate was revoked when it died, and whose tunnel has not returned, is a new node with the id of the old one. */
const replacedNodes = (facts: ClusterFacts): KnownNode[] =>
  without(unreachableBecause(facts, isTunnelMissing), nodesWith(facts, 'node_offline')).filter(
    (node) => node.isRefused && nodesWith(facts, 'client_absent').includes(node) && facts.vote.state === 'at-risk',
  );

/** A node that has joined a cluster with tunnels can only be reached after an invitation, so no other command would work yet. */
export const uninvitedNodes: CauseRule = (facts) => {
  const culprits = namesOf(replacedNodes(facts));
  if (culprits.length === 0 && !(facts.callsIn && has(facts, 'unexpected_member'))) return [];
  return [ofCluster(facts, 'node_not_invited', { culprits, action: invitation(facts) })];
};

/** @returns null unless Umpire's own side keeps the nodes from connecting */
const faultOfServer = (facts: ClusterFacts): CauseCode | null => {
  if (unreachableBecause(facts, (code) => code === 'tunnel_server_unreachable').length > 0) return 'tunnel_server_down';
  return facts.isTunnelPortBlocked && !facts.nodes.some(({ isTunnelOpen }) => isTunnelOpen)
    ? 'tunnel_port_blocked'
    : null;
};

/** The vote does not pass through a tunnel, so the arbiter's list tells whether more than the tunnel is gone. */
const unexplainedTunnels = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] => {
  const atSite = (code: CauseCode, some: readonly KnownNode[]): Cause[] =>
    ofNodes(facts, code, some, { key, action: onHosts(namesOf(some), startTunnel(facts)) });
  const others = without(nodes, withoutVote(facts));
  const fault = faultOfServer(facts);
  if (fault !== null && others.length > 0) {
    const ofServer = ofCluster(facts, fault, { key: KEYS.tunnels, action: umpireCommand(['tunnels']) });
    return [...atSite('tunnel_absent', without(nodes, others)), ofServer];
  }
  const voting = facts.vote.arbiterVote === 'ack' ? others : [];
  return [...atSite('tunnel_absent', without(nodes, voting)), ...atSite('only_tunnel_absent', voting)];
};

const nodesWhoseCalls = (facts: ClusterFacts, failure: 'unknown-key' | 'stalls'): KnownNode[] =>
  nodesWhere(facts, 'node_unreachable', ({ params }) => params['calls'] === failure);

/**
 * @param nodes those whose tunnel is missing
 * @param key for the causes that lie at the site
 */
export const missingTunnels = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] => {
  const refused = nodesWhoseCalls(facts, 'unknown-key').filter((node) => nodes.includes(node));
  const stalling = nodesWhoseCalls(facts, 'stalls').filter((node) => nodes.includes(node));
  return [
    ...ofNodes(facts, 'tunnel_key_unknown', refused, { key, action: invitation(facts) }),
    ...ofNodes(facts, 'tunnel_stalls', stalling, { key }),
    ...unexplainedTunnels(facts, without(nodes, [...refused, ...stalling]), key),
  ];
};

export const clonedNodes = (facts: ClusterFacts): KnownNode[] =>
  unreachableBecause(facts, (code) => code === 'tunnel_contested');

/** Whether there are unknown clients, and each has the id of a node whose tunnel is contested. */
export const areClientsClones = (facts: ClusterFacts): boolean => {
  const clients = unauthorisedClientsIn(facts.vote.findings);
  const subjects = clonedNodes(facts).map(({ subject }) => subject);
  return clients.length > 0 && clients.every(({ subject }) => subjects.includes(subject));
};

/** The action names no host, because the clone has the name of the real node. */
export const clones = (facts: ClusterFacts): Cause[] => {
  const key = KEYS.access(facts.id);
  const action = { command: DISABLE_CLONE, hosts: [], request: null };
  return [
    ...ofNodes(facts, 'tunnel_contested', clonedNodes(facts), { key, action }),
    ...(areClientsClones(facts) ? [ofCluster(facts, 'unknown_client', { key })] : []),
  ];
};
