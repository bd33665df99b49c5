import { onHosts, umpireCommand } from '../../kernel/action.ts';
import { isGateFailure } from '../../kernel/findings/ssh.ts';
import { authorizeKey, isJumpHostFailure, isTunnelMissing, isUnanswered } from './access.ts';
import { KEYS, type Cause } from './cause.ts';
import {
  findingsOf,
  has,
  namesOf,
  nodesBehind,
  nodesWith,
  ofCluster,
  ofNodes,
  pathOf,
  reasonOf,
  unreachableBecause,
  without,
  nodesWhere,
  type CauseRule,
  type ClusterFacts,
  type KnownNode,
} from './cluster-facts.ts';
import { clonedNodes, clones, invitation, missingTunnels, tunnelsWithoutSshd } from './tunnel-causes.ts';

/** Whether SSH gets through to no node. If the arbiter has lost only some, those are down, and the site is not at fault. */
const isSilent = (facts: ClusterFacts): boolean =>
  unreachableBecause(facts, isUnanswered).length === facts.nodes.length && !has(facts, 'node_offline');

/** The nodes connect to the arbiter by themselves, so its list tells a dark site from one that only Umpire cannot reach. */
const silentSite = (facts: ClusterFacts): Cause =>
  ofCluster(facts, has(facts, 'cluster_absent_at_arbiter') ? 'site_dark' : 'site_unreachable', {
    key: KEYS.site(facts.customer.id),
    culprits: namesOf(facts.nodes),
  });

/** One incident for all clusters of the customer. */
const failedJumpHosts = (facts: ClusterFacts, nodes: readonly KnownNode[]): Cause[] =>
  [...Map.groupBy(nodes, ({ jumpHost = '' }) => jumpHost)].flatMap(([detail, behind]) =>
    ofNodes(facts, 'jump_host_failed', behind, { key: KEYS.site(facts.customer.id), detail }),
  );

/** Without pve-cluster, /etc/pve is empty, and with it the file of root's keys. */
const refusedLogins = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] => {
  const login = nodes[0]?.login ?? null;
  const alike = namesOf(nodes.filter((node) => node.login?.publicKey === login?.publicKey));
  const isProxmox = facts.kind === 'pve' && login?.user === 'root';
  const code = isProxmox ? 'pve_login_refused' : 'login_refused';
  const addKey = login && onHosts(alike, authorizeKey(login, facts.isRestricted));
  if (login?.hasTunnel) {
    // An invitation would add the key without the gate.
    const action = facts.isRestricted ? addKey : invitation(facts, nodes.length);
    return ofNodes(facts, code, nodes, { key, action });
  }
  const action = isProxmox ? onHosts(namesOf(nodes), 'systemctl start pve-cluster') : addKey;
  return ofNodes(facts, code, nodes, { key, action });
};

const closedGates = (facts: ClusterFacts, nodes: readonly KnownNode[], key: string): Cause[] => {
  const missing = unreachableBecause(facts, (code) => code === 'gate_missing');
  const refusing = without(nodes, missing);
  const action = onHosts(namesOf(refusing), 'journalctl -t umpire-gate -n 20');
  return [
    ...ofNodes(facts, 'gate_missing', missing, { key }),
    ...ofNodes(facts, 'gate_refuses', refusing, { key, action }),
  ];
};

/** A device without a connection does not answer while it waits for its next attempt, which is not a fault of its own. */
const pausingDevices = (facts: ClusterFacts): KnownNode[] => {
  const unanswered = nodesWhere(facts, 'qdevice_unreadable', (finding) =>
    ['qdevice_hung', 'handshake_failed'].includes(reasonOf(finding)),
  );
  const mayAllBeCutOff = has(facts, 'cluster_absent_at_arbiter', 'qnetd_down', 'arbiter_unreadable');
  const disconnected = mayAllBeCutOff ? facts.nodes : nodesWith(facts, 'client_absent');
  return unanswered.filter((node) => disconnected.includes(node));
};

/** Their absence is a cause of its own. A peer that has just started does not know yet whether they are absent. */
const missedNodes = (facts: ClusterFacts): KnownNode[] =>
  nodesWhere(facts, 'node_offline', ({ params }) => !params['isStarting'] || 'reason' in params);

/** Why Umpire cannot see nodes that may be fine. */
export const unseenHosts: CauseRule = (facts) => {
  const behind = unreachableBecause(facts, isJumpHostFailure);
  const uncalled = without(unreachableBecause(facts, isTunnelMissing), missedNodes(facts));
  const routed = [...behind, ...uncalled];
  // At a dark site, the jump host and the tunnels are only more things that are off.
  const isCalling =
    facts.nodes.some(({ isTunnelOpen }) => isTunnelOpen) ||
    findingsOf(facts, 'node_unreachable').some(({ params }) => 'calls' in params);
  const renumbered = nodesWith(facts, 'client_at_new_address');
  const isRouteToBlame = routed.length > 0 && !has(facts, 'cluster_absent_at_arbiter');
  if (isSilent(facts) && !isCalling && renumbered.length === 0 && !isRouteToBlame) return [silentSite(facts)];
  const key = KEYS.access(facts.id);
  const failingWith = (reason: string): KnownNode[] => unreachableBecause(facts, (code) => code === reason);
  const changed = without(failingWith('host_key_mismatch'), renumbered);
  const refusing = failingWith('ssh_authentication_failed');
  const expired = failingWith('ssh_password_expired');
  const gated = unreachableBecause(facts, isGateFailure);
  const lockedOut = [...gated, ...changed, ...refusing, ...expired];
  const explained = [...routed, ...lockedOut, ...clonedNodes(facts), ...renumbered, ...missedNodes(facts)];
  const closed = failingWith('ssh_connection_refused');
  // A node whose tunnel is open is running, even if it has left its cluster.
  const calling = closed.filter(({ isTunnelOpen }) => isTunnelOpen);
  const stopped = without(closed, [...calling, ...explained]);
  const confirm = umpireCommand(['keys', 'confirm', pathOf(facts), '--from', '-']);
  const unreachable = without(nodesWith(facts, 'node_unreachable'), [...explained, ...closed]);
  const unreadable = without(nodesWith(facts, 'node_unreadable', 'qdevice_unreadable'), [
    ...explained,
    ...nodesWith(facts, 'device_not_alive'),
    ...pausingDevices(facts),
    ...nodesBehind(facts, 'device_not_installed'),
    ...nodesBehind(facts, 'package_manager_running'),
  ]);
  return [
    ...clones(facts),
    ...failedJumpHosts(facts, behind),
    ...missingTunnels(facts, uncalled, isSilent(facts) ? KEYS.site(facts.customer.id) : key),
    ...ofNodes(facts, 'host_key_changed', changed, { key, action: confirm }),
    ...refusedLogins(facts, refusing, key),
    ...ofNodes(facts, 'password_expired', expired, { key, detail: expired[0]?.login?.user ?? 'root' }),
    ...closedGates(facts, gated, key),
    ...tunnelsWithoutSshd(facts, calling, key),
    ...ofNodes(facts, 'ssh_refused', stopped, { key, action: onHosts(namesOf(stopped), 'systemctl start ssh') }),
    ...ofNodes(facts, 'node_unreachable', unreachable, { key }),
    ...ofNodes(facts, 'node_unreadable', unreadable, { key }),
  ];
};
