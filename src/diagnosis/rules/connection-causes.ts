import { STOCK_INSTANCE } from '../../corosync/qnetd/instance-place.ts';
import { umpireCommand, jobRequest, type Action } from '../../kernel/action.ts';
import { reloadRedirect } from '../../kernel/findings/actions.ts';
import { startFailureIn } from '../../votes/rules/view-rules.ts';
import { isTunnelMissing, isUnanswered } from './access.ts';
import { arbiterCauses, ofArbiter } from './arbiter-causes.ts';
import { causeIs, KEYS, type Cause } from './cause.ts';
import {
  findingsOf,
  has,
  nodesBehind,
  nodesIn,
  nodesWith,
  ofCluster,
  ofNodes,
  pathOf,
  reasonOf,
  repair,
  unreachableBecause,
  without,
  nodesWhere,
  type CauseRule,
  type ClusterFacts,
  type KnownNode,
} from './cluster-facts.ts';
import { membersWithoutDevice, unseenNodes } from './node-causes.ts';
import { unauthorisedClientsIn } from './strangers.ts';
import { areClientsClones } from './tunnel-causes.ts';

/** Every device that can be asked says so. */
const reachesNoQnetd = (facts: ClusterFacts): boolean => {
  const unasked = nodesWith(facts, 'corosync_down', 'qdevice_down', 'qdevice_unreadable');
  const asked = without(facts.nodes, [...unseenNodes(facts), ...unasked]);
  return asked.length > 0 && without(asked, nodesWith(facts, 'device_not_connected')).length === 0;
};

export const failedArbiter: CauseRule = (facts) => {
  if (has(facts, 'uses_former_host')) return [ofCluster(facts, 'left_behind', { action: repair(facts) })];
  if (has(facts, 'move_unfinished')) {
    const key = facts.job?.isOnCluster ? KEYS.job(facts.job.id) : KEYS.cluster(facts.id);
    return [ofCluster(facts, 'move_unfinished', { key, action: repair(facts) })];
  }
  const { unit } = facts.qnetd;
  const customer = unit === STOCK_INSTANCE.unit ? undefined : facts.customer;
  const failures = [
    ...findingsOf(facts, 'qnetd_down').map((one) => ({ reason: one.code, unit, customer, ...startFailureIn(one) })),
    ...findingsOf(facts, 'arbiter_unreadable').map((finding) => ({ reason: reasonOf(finding), unit })),
  ];
  const causes = arbiterCauses({ ...facts.arbiter, login: null }, failures);
  // An arbiter that only refuses Umpire is running, so that does not explain a missing vote.
  const isRunning = causes.some(({ code }) => causeIs(code, 'unread') && !causeIs(code, 'hostAway'));
  return isRunning && reachesNoQnetd(facts)
    ? [...causes, ofArbiter(facts.arbiter, 'qnetd_unreached', { units: [unit] })]
    : causes;
};

export const otherQnetd: CauseRule = (facts) =>
  findingsOf(facts, 'uses_other_qnetd').map(({ params: { host, port, isConnected } }) =>
    ofCluster(facts, isConnected ? 'other_qnetd' : 'other_qnetd_silent', {
      detail: `${String(host)}:${String(port)}`,
      action: repair(facts),
      alternative: umpireCommand(['forget', pathOf(facts)]).command,
    }),
  );

/** The nodes whose device runs but has no connection, according to themselves or to qnetd. */
const disconnectedNodes = (facts: ClusterFacts): KnownNode[] => {
  const unlisted = has(facts, 'cluster_absent_at_arbiter') ? facts.nodes : nodesWith(facts, 'client_absent');
  const explained = nodesWith(
    facts,
    'node_offline',
    'node_is_another',
    'corosync_down',
    'qdevice_down',
    'device_not_alive',
    'device_held',
    'device_in_hand_over',
    'device_not_configured',
    'node_runs_alone',
    'votes_set_by_hand',
  );
  const reporting = nodesWith(facts, 'device_not_connected');
  // A node that cannot be read is running if its peer or the arbiter has it as a member, or if it has answered with a refusal.
  const witnesses = without(facts.nodes, [...unseenNodes(facts), ...nodesWith(facts, 'corosync_down')]);
  const isMember = witnesses.length > 0 || !has(facts, 'cluster_absent_at_arbiter');
  const refusing = unreachableBecause(facts, (code) => !isUnanswered(code));
  // A missing tunnel is a cause that already says that the vote is missing too.
  const mayBeOff = isMember ? unreachableBecause(facts, isTunnelMissing) : without(unseenNodes(facts), refusing);
  const silent = without(unlisted, [...explained, ...mayBeOff, ...membersWithoutDevice(facts)]);
  return facts.nodes.filter((node) => reporting.includes(node) || silent.includes(node));
};

const pasted = (command: unknown): Action | null =>
  typeof command === 'string' ? { command, hosts: [], request: null } : null;

const firewallCause = (facts: ClusterFacts): Cause | null => {
  const [drop] = findingsOf(facts, 'firewall_drops_node', 'firewall_may_drop_node');
  if (!drop) return null;
  const { command, offCommand, confirmed, addresses = [] } = drop.params;
  // Unless the node was identified, the dropped packets may be anybody's.
  if (confirmed === true)
    return ofCluster(facts, 'firewall_drops_nodes', { action: pasted(command), detail: [addresses].flat().join(', ') });
  return ofCluster(facts, 'firewall_may_drop_nodes', { action: pasted(offCommand) });
};

export const rotate = (cluster: Pick<ClusterFacts, 'id' | 'name' | 'customer'>): Action =>
  umpireCommand(['rotate', pathOf(cluster)], jobRequest('rotate', { clusterId: cluster.id }));

/** After a redirect was set or ended, the nodes keep their port until the cluster is reconciled. */
const dialledPort = (facts: ClusterFacts): number =>
  Number(findingsOf(facts, 'device_not_connected')[0]?.params['port'] ?? facts.qnetd.port);

/** Each customer has a redirect of its own, and so an incident of its own. */
const redirectCause = (facts: ClusterFacts): Cause | null => {
  const { arbiter, customer, qnetd } = facts;
  const redirect = qnetd.missingRedirect;
  if (redirect?.port !== dialledPort(facts) || disconnectedNodes(facts).length === 0) return null;
  const action = reloadRedirect(arbiter, customer, redirect.isEnding);
  return ofArbiter(arbiter, 'redirect_missing', { key: KEYS.site(customer.id), action, detail: String(redirect.port) });
};

/** That a device is not connected does not say why. A reason is named only if a node or the arbiter has shown it. */
const reasonForDisconnection = (facts: ClusterFacts, nodes: readonly KnownNode[]): Pick<Cause, 'code' | 'detail'> => {
  const change = facts.vote.findings.find(({ code }) => code === 'site_address_changed');
  if (change) return { code: 'address_changed', detail: String(change.params['address']) };
  const failing = nodesWhere(facts, 'device_not_connected', (one) => reasonOf(one) === 'connect_failed');
  const isBlocked = failing.some((node) => nodes.includes(node));
  return isBlocked ? { code: 'port_blocked', detail: String(dialledPort(facts)) } : { code: 'device_disconnected' };
};

/** Only while qnetd answers Umpire: otherwise the missing connections are its consequence. */
export const blockedConnections: CauseRule = (facts) => {
  if (failedArbiter(facts).length > 0 || has(facts, 'uses_other_qnetd')) return [];
  if (facts.arbiter.hasWrongClock && disconnectedNodes(facts).length > 0)
    return [ofArbiter(facts.arbiter, 'arbiter_clock_wrong')];
  const redirect = redirectCause(facts);
  if (redirect) return [redirect];
  const unresolved = nodesBehind(facts, 'name_not_resolved');
  const stalling = nodesBehind(facts, 'handshake_stalls');
  const obstructed = [...unresolved, ...stalling];
  const firewall = obstructed.length === 0 && firewallCause(facts);
  if (firewall) return [firewall];
  const disconnected = disconnectedNodes(facts);
  const handshakes = findingsOf(facts, 'device_not_connected', 'qdevice_unreadable').filter(
    (finding) => reasonOf(finding) === 'handshake_failed',
  );
  const refused = disconnected.filter((node) => node.isRefused || nodesIn(facts, handshakes).includes(node));
  // A rotation expects the certificate that is on record.
  const action = refused.every(({ isRefused }) => isRefused) ? rotate(facts) : repair(facts);
  const refusal = refused.every(({ isRevoked }) => isRevoked) ? 'certificate_revoked' : 'certificate_refused';
  const blocked = without(disconnected, [...refused, ...obstructed]);
  // What blocks every node is not on a node, so it blocks the customer's other clusters too.
  const isGeneral =
    blocked.length + obstructed.length === facts.nodes.length || has(facts, 'cluster_absent_at_arbiter');
  const key = isGeneral ? KEYS.site(facts.customer.id) : KEYS.cluster(facts.id);
  const { code, ...rest } = reasonForDisconnection(facts, blocked);
  return [
    ...ofNodes(facts, refusal, refused, { key: KEYS.certificate(facts.id), action }),
    ...ofNodes(facts, 'name_not_resolved', unresolved, { key }),
    ...ofNodes(facts, 'handshake_stalls', stalling, { key }),
    ...ofNodes(facts, code, blocked, { key, ...rest }),
  ];
};

export const unknownClients: CauseRule = (facts) => {
  // A node that was added by hand is an unknown client too.
  if (has(facts, 'unexpected_member') || areClientsClones(facts)) return [];
  const isFound = unauthorisedClientsIn(facts.vote.findings).some(({ code }) => code !== 'client_at_new_address');
  return isFound ? [ofCluster(facts, 'unknown_client', { key: KEYS.clients(facts.id) })] : [];
};
