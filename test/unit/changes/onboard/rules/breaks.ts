import type { QnetdStatus } from '../../../../../src/corosync/tools/qnetd-tool.ts';
import type { SignKind } from '../../../../../src/corosync/facts/signs.ts';
import { hostAddress, nodeId, type NodeId } from '../../../../../src/kernel/names.ts';
import { anyError } from '../../../any-finding.ts';
import { known, world } from '../../../votes/rules/worlds.ts';
import type { OnboardingSituation } from '../../../../../src/changes/kinds/onboard/rules/decide.ts';
import { CONFIGS } from './config-breaks.ts';
import { ARBITER_MAC, ofCluster, onArbiter, onNode, seeing, type Break, type Wish } from './situations.ts';

/** One fault, and the code that its refusal must have. */
export interface Row {
  readonly what: string;
  readonly wish?: Wish;
  readonly breaks: Break;
  readonly code: string;
}

const unreadable = {
  kind: 'unknown',
  finding: anyError('quorumtool_unreadable', '', 'It printed something else.'),
} as const;

const HOSTS: readonly Row[] = [
  { what: 'a node where we are not root', breaks: onNode(2, { isRoot: false }), code: 'missing_rights' },
  { what: 'an arbiter where we are not root', breaks: onArbiter({ isRoot: false }), code: 'missing_rights' },
  { what: 'a node that does not report its time', breaks: onNode(1, { clockOffsetMs: null }), code: 'clock_unknown' },
  { what: 'a node whose clock is 30.001 s ahead', breaks: onNode(1, { clockOffsetMs: 30_001 }), code: 'clock_skew' },
  {
    what: 'an arbiter whose clock is 30.001 s behind',
    breaks: onArbiter({ clockOffsetMs: -30_001 }),
    code: 'clock_skew',
  },
  { what: 'a node with less than 50 MiB free', breaks: onNode(2, { freeKiB: 51_199 }), code: 'disk_full' },
  { what: 'a node without a machine id', breaks: onNode(2, { machineId: null }), code: 'machine_id_missing' },
  { what: 'a node that does not report other activity', breaks: onNode(2, { signs: null }), code: 'signs_unknown' },
  {
    what: 'an arbiter that does not report other activity',
    breaks: onArbiter({ signs: null }),
    code: 'signs_unknown',
  },
  { what: 'a read-only file system of a node', breaks: showing(2, 'read-only', '/etc/corosync'), code: 'read_only' },
  {
    what: 'a read-only file system of the arbiter',
    breaks: onArbiter({ signs: [{ kind: 'read-only', detail: '/var/lib' }] }),
    code: 'read_only',
  },
  {
    what: 'a running package manager',
    breaks: showing(1, 'package-lock', 'apt-get 4711 /var/lib/dpkg/lock-frontend'),
    code: 'package_manager_locked',
  },
  {
    what: 'a scheduled shutdown',
    breaks: showing(2, 'going-down', '/run/systemd/shutdown/scheduled'),
    code: 'host_going_down',
  },
  {
    what: 'an arbiter that is shutting down',
    breaks: onArbiter({ signs: [{ kind: 'going-down', detail: '/run/nologin' }] }),
    code: 'host_going_down',
  },
  {
    what: 'a node in maintenance',
    breaks: showing(1, 'maintenance', '/etc/pve/ha/manager_status'),
    code: 'host_in_maintenance',
  },
  { what: 'a running pvecm', breaks: showing(2, 'tool', 'pvecm 4711'), code: 'other_tool_running' },
  {
    what: 'another installation that changes a node',
    breaks: showing(2, 'other-umpire', '17 cluster-4711'),
    code: 'other_umpire',
  },
];

function showing(id: number, kind: SignKind, detail: string): Break {
  return onNode(id, { signs: [{ kind, detail }] });
}

const NODES: readonly Row[] = [
  {
    what: 'a node whose corosync does not run',
    breaks: onNode(2, { units: new Map([['corosync.service', { active: 'failed', enabled: 'enabled' }]]) }),
    code: 'corosync_down',
  },
  { what: 'a node whose units are unknown', breaks: onNode(2, { units: new Map() }), code: 'corosync_down' },
  {
    what: 'a node whose view cannot be read',
    breaks: onNode(1, { quorum: unreadable }),
    code: 'quorumtool_unreadable',
  },
  {
    what: 'a node whose corosync hangs',
    breaks: onNode(1, { quorum: unreadable, runningVersion: null, signs: [{ kind: 'hung', detail: 'corosync' }] }),
    code: 'corosync_hung',
  },
  {
    what: 'a node that waits for all others',
    breaks: seeing(2, ({ members }) => ({
      quorate: false,
      activityBlocked: true,
      totalVotes: 1,
      quorum: 1,
      flags: ['2Node', 'WaitForAll'],
      members: members.filter(({ local }) => local),
    })),
    code: 'wait_for_all_pending',
  },
  {
    what: 'a node without the votes, wait_for_all or not',
    wish: { nodeCount: 4 },
    breaks: seeing(2, () => ({ quorate: false, activityBlocked: true, totalVotes: 2, flags: ['WaitForAll'] })),
    code: 'not_quorate',
  },
  { what: 'a node that is not quorate', breaks: seeing(2, () => ({ quorate: false })), code: 'not_quorate' },
  {
    what: 'a node whose flags do not say Quorate, though the line does',
    breaks: seeing(1, ({ flags }) => ({ flags: flags.filter((flag) => flag !== 'Quorate') })),
    code: 'not_quorate',
  },
  {
    what: 'a node that misses another one',
    breaks: seeing(1, ({ members }) => ({ members: members.slice(0, 1) })),
    code: 'membership_differs',
  },
  {
    what: 'a node of the cluster that is not registered',
    wish: { nodeCount: 4 },
    breaks: (situation) => ({ ...situation, nodes: situation.nodes.slice(0, 3) }),
    code: 'membership_differs',
  },
  { what: 'a node whose file cannot be read', breaks: onNode(2, { config: null }), code: 'config_unreadable' },
  {
    what: 'a node that does not report what it runs',
    breaks: onNode(2, { runningVersion: null }),
    code: 'config_unreadable',
  },
  {
    what: 'a device that runs on a node already',
    breaks: onNode(2, {
      units: new Map([
        ...['corosync', 'corosync-qdevice'].map(
          (unit) => [`${unit}.service`, { active: 'active', enabled: 'enabled' }] as const,
        ),
      ]),
    }),
    code: 'device_already_there',
  },
  { what: 'a device that answers on a node', breaks: onNode(1, deviceOfSomebody), code: 'device_already_there' },
  {
    what: 'a foreign NSS database',
    breaks: onNode(1, { files: ['/etc/corosync/qdevice/net/nssdb/cert9.db'] }),
    code: 'foreign_nss_database',
  },
  {
    what: 'a half-written configuration',
    breaks: onNode(2, { files: ['/etc/corosync/corosync.conf.new'] }),
    code: 'config_being_edited',
  },
  {
    what: 'an editor’s swap file',
    breaks: onNode(2, { files: ['/etc/corosync/.corosync.conf.swp'] }),
    code: 'config_being_edited',
  },
  {
    what: 'the lock of Proxmox VE’s tools on the configuration',
    breaks: showing(1, 'editing', '/etc/pve/priv/lock/file-corosync_conf'),
    code: 'config_being_edited',
  },
  { what: 'a node that runs alone', breaks: onNode(1, { forcedVotes: 'alone' }), code: 'node_runs_alone' },
  { what: 'votes set by hand', breaks: onNode(1, { forcedVotes: { nodeVotes: 2 } }), code: 'votes_set_by_hand' },
  { what: 'a plain cluster registered as Proxmox VE', breaks: ofCluster({ kind: 'pve' }), code: 'not_pve' },
  {
    what: 'a Proxmox VE cluster registered as plain',
    wish: { kind: 'pve' },
    breaks: ofCluster({ kind: 'corosync' }),
    code: 'is_pve',
  },
  {
    what: 'a stopped pve-cluster',
    wish: { kind: 'pve' },
    breaks: onNode(2, () => ({ pve: { config: null, writable: false, isStopped: true } })),
    code: 'pve_cluster_stopped',
  },
  {
    what: 'a master copy that cannot be written',
    wish: { kind: 'pve' },
    breaks: onNode(2, ({ pve }) => ({ pve: pve && { ...pve, writable: false } })),
    code: 'pve_not_in_step',
  },
  {
    what: 'a master copy that differs from the local file',
    wish: { kind: 'pve' },
    breaks: onNode(1, ({ pve }) => ({ pve: pve && { ...pve, config: btoa('other') } })),
    code: 'pve_not_in_step',
  },
];

function deviceOfSomebody() {
  const view = world({ nodeCount: 2 }).nodes[0];
  if (!view || !('device' in view)) throw new Error('no device in this world');
  return { device: view.device };
}

/** A host name that the system would not resolve is refused earlier, so only its kind matters here. */
const withAddress =
  (id: number, text: string): Break =>
  (situation): OnboardingSituation => ({
    ...situation,
    nodes: situation.nodes.map((node) => {
      const address = hostAddress(text);
      return node.id === `node-${id}` && address.ok ? { ...node, address: address.value } : node;
    }),
  });

const connected = (name: string): Break => {
  const reading = world({ nodeCount: 2 }).arbiter?.reading;
  if (reading?.kind !== 'known') throw new Error('no list in this world');
  const [cluster, neighbour] = reading.value;
  if (!cluster || !neighbour) throw new Error('too few clusters in this world');
  return onArbiter({ clusters: known([neighbour, { ...cluster, name, clients: [] }]) });
};

const CLUSTERS: readonly Row[] = [
  {
    what: 'an arbiter that is a guest',
    breaks: onNode(2, { guests: [{ name: 'VM 100 on pve2', node: 'pve2', hardwareIds: [ARBITER_MAC] }] }),
    code: 'arbiter_is_a_guest',
  },
  {
    what: 'nodes with different rings',
    breaks: seeing(2, ({ ringId }) => ({ ringId: { ...ringId, sequence: 'ff' } })),
    code: 'views_differ',
  },
  {
    what: 'nodes that count different members',
    breaks: seeing(2, ({ members }) => ({
      members: members.map((one) => ({ ...one, nodeId: (one.nodeId + 5) as NodeId })),
    })),
    code: 'views_differ',
  },
  {
    what: 'files that differ by a space',
    breaks: onNode(2, (facts) => ({ config: btoa(`${atob(facts.config ?? '')} `) })),
    code: 'configs_differ',
  },
  { what: 'nodes that run different versions', breaks: onNode(2, { runningVersion: '6' }), code: 'versions_differ' },
  {
    what: 'one machine under two addresses',
    breaks: (situation) => onNode(2, { machineId: '1'.padStart(32, '0') })(situation),
    code: 'same_machine',
  },
  {
    what: 'two nodes with one node id',
    breaks: seeing(2, () => ({ nodeId: nodeId(1) ?? (1 as NodeId) })),
    code: 'same_node_id',
  },
  { what: 'an arbiter at the address of a node', breaks: withAddress(2, '10.77.0.2'), code: 'arbiter_is_a_node' },
  {
    what: 'an arbiter that has an address of a node',
    breaks: onArbiter({ addresses: ['10.77.0.2', '10.77.1.2'] }),
    code: 'arbiter_is_a_node',
  },
  {
    what: 'an arbiter with the machine id of a node',
    breaks: onArbiter({ machineId: '2'.padStart(32, '0') }),
    code: 'arbiter_is_a_node',
  },
  {
    what: 'an arbiter that was not prepared',
    breaks: (situation) => ({ ...situation, arbiter: { ...situation.arbiter, prepared: false } }),
    code: 'arbiter_not_prepared',
  },
  {
    what: 'an arbiter whose qnetd is down',
    breaks: onArbiter({ status: { kind: 'down', finding: anyError('qnetd_down', '', 'It is down.') } }),
    code: 'qnetd_down',
  },
  {
    what: 'a qnetd that was just started',
    breaks: onArbiter({ signs: [{ kind: 'young-qnetd', detail: '3' }] }),
    code: 'qnetd_restarting',
  },
  {
    what: 'a qnetd that systemd is starting again',
    breaks: onArbiter({ units: new Map([['corosync-qnetd.service', { active: 'activating', enabled: 'enabled' }]]) }),
    code: 'qnetd_restarting',
  },
  {
    what: 'a qnetd that hangs',
    breaks: onArbiter({ signs: [{ kind: 'hung', detail: 'qnetd' }] }),
    code: 'qnetd_hung',
  },
  {
    what: 'a qnetd that accepts clients without TLS',
    breaks: withQnetd({ tls: 'supported' }),
    code: 'arbiter_tls_not_required',
  },
  { what: 'a qnetd that cannot do TLS', breaks: withQnetd({ tls: 'unsupported' }), code: 'arbiter_tls_not_required' },
  {
    what: 'a qnetd that is almost out of file descriptors',
    breaks: withQnetd({ connectedClients: 929 }),
    code: 'arbiter_full',
  },
  {
    what: 'a qnetd with too many clients for its list to be read',
    breaks: (situation) => withQnetd({ connectedClients: 4_001 })(onArbiter({ openFiles: 100_000 })(situation)),
    code: 'arbiter_full',
  },
  {
    what: 'a qnetd whose clusters cannot be read',
    breaks: onArbiter({ clusters: { kind: 'unknown', finding: anyError('qnetd_unreadable', '', 'Something else.') } }),
    code: 'arbiter_unreadable',
  },
  { what: 'a name that is connected already', breaks: connected('office'), code: 'name_taken' },
  { what: 'a name that is connected in another letter case', breaks: connected('OFFICE'), code: 'name_taken' },
];

function withQnetd(change: Partial<QnetdStatus>): Break {
  return (situation) => {
    const { found } = situation.arbiter;
    if (!('facts' in found) || found.facts.status.kind !== 'known') throw new Error('the arbiter was not seen');
    return onArbiter({ status: known({ ...found.facts.status.value, ...change }) })(situation);
  };
}

export const BROKEN = { hosts: HOSTS, nodes: NODES, clusters: CLUSTERS, configs: CONFIGS } as const;
