import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { stillNeeded, type NamedNeed } from '../../changes/steps/former-hosts/rules/needs.ts';
import { abandoned } from '../../changes/rules/jobs/frozen.ts';

interface GoneNode {
  readonly id: string;
  readonly address: string;
  readonly leftovers: object | null;
}

interface GoneCluster {
  readonly name: string;
  readonly state: string;
  readonly jobId: string | null;
  readonly nodes: readonly GoneNode[];
}

/** What would be removed from the records. */
export interface Removal {
  readonly name: string;
  /** null if only a cluster is removed. */
  readonly arbiter: { readonly address: string } | null;
  readonly instances: readonly { readonly state: string; readonly port: number }[];
  readonly clusters: readonly GoneCluster[];
  readonly jobs: readonly { readonly id: string; readonly state: string }[];
  /** Whether the latest readings show a vote that is being cast. */
  readonly isVoting: boolean;
  /** For an arbiter: other clusters that may still ask its host for their vote. */
  readonly needs: readonly NamedNeed[];
  /** For an arbiter: from `dependantsOf`. */
  readonly dependants: readonly Finding[];
  /** Whether the customer's own qnetd keeps running without any cluster. */
  readonly leavesInstance: boolean;
  /** By the id of each node: the command that ends the service's access to it. */
  readonly commands: ReadonlyMap<string, string>;
}

/** Errors say why the removal is refused. The other findings say what it leaves behind. */
export const consequencesOf = (
  { name, arbiter, instances, clusters, jobs, isVoting, needs, dependants, leavesInstance, commands }: Removal,
  { force = false, withClusters = false },
): Finding[] => {
  const ports = instances.filter(({ state }) => state === 'prepared').map(({ port }) => port);
  const qnetds = ports.length > 0 && `qnetd with its keys and firewall rules (port ${ports.join(', ')})`;
  return [
    ...(isVoting ? [(force ? warning : error)('still_voting', name, { force })] : []),
    ...hostInUse(name, needs).map((finding): Finding => (force ? { ...finding, severity: 'warning' } : finding)),
    ...(arbiter && clusters.length > 0 && !withClusters ? [hasClusters(name, clusters)] : []),
    ...dependants.map((finding): Finding => ({ ...finding, severity: 'warning' })),
    ...jobs.map(({ id, state }) => (state === 'frozen' ? abandoned(name, id) : underWay(name, id))),
    ...clusters.flatMap((cluster) => cluster.nodes.map((node) => leftOnNode(cluster, node, commands.get(node.id)))),
    ...(arbiter ? [leftOn(arbiter.address, qnetds)] : []),
    ...(leavesInstance ? [info('instance_still_there', name)] : []),
  ];
};

export const hostInUse = (name: string, needs: readonly NamedNeed[]): Finding[] =>
  stillNeeded('instance_in_use', name, 'arbiter', needs);

/** What would lose its purpose without this arbiter. */
export const dependantsOf = (
  name: string,
  standby: { readonly name: string } | null,
  invitations: number,
): Finding[] => [
  ...(standby ? [error('arbiter_has_standby', name, { standby: standby.name })] : []),
  ...(invitations > 0 ? [error('arbiter_has_invitations', name, { invitations })] : []),
];

export const leftOnNode = (
  { state, jobId }: GoneCluster,
  { address, leftovers }: GoneNode,
  command?: string,
): Finding => {
  const wasChanged = state === 'onboarded' || jobId !== null || leftovers !== null;
  return leftOn(
    address,
    wasChanged && 'the device in corosync.conf, corosync-qdevice, its NSS database, any agent',
    command,
  );
};

const leftOn = (address: string, installed: string | false, command?: string): Finding =>
  warning('left_on_host', address, { detail: installed, ...(command && { command }) });

const hasClusters = (name: string, clusters: readonly GoneCluster[]): Finding =>
  error('arbiter_has_clusters', name, { clusters: clusters.map((cluster) => cluster.name) });

const underWay = (name: string, jobId: string): Finding =>
  error('change_in_progress', name, { reason: 'under-way', jobId });
