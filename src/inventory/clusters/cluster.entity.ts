import type { SetAside } from '../../corosync/conf/edit.ts';
import type { Dependency } from '../arbiters/rules/dependency.ts';
import type { Restriction } from '../permits/rules/restriction.ts';
import type { FirewallTrace } from './rules/firewall-trace.ts';
import type { Leftovers } from './rules/leftovers.ts';
import { count, id, instant, json, table, word, type Row } from '../../platform/database/table.ts';

export type ClusterKind = 'pve' | 'corosync';

/** A customer's Corosync cluster, and the qnetd instance that votes in it. */
export const Cluster = table('clusters', {
  id: id().primary(),
  customerId: id().indexed(),
  arbiterId: id().indexed(),
  instanceId: id(),
  /** totem.cluster_name, byte for byte. qnetd identifies the cluster by it. */
  name: word(),
  /** The name in one letter case, because NSS ignores case when it compares names. */
  foldedName: word().indexed({ name: 'clusters_folded_name' }),
  kind: word<ClusterKind>(),
  /** In lower case, and sorted. */
  tags: json<readonly string[]>().default('[]'),
  /** `onboarded`: its nodes have the quorum device and certificates from this service. */
  state: word<'registered' | 'onboarded'>(),
  /** The settings of the quorum device; null before onboarding. */
  device: json<{ readonly algorithm: 'ffsplit' | 'lms'; readonly votes: number }>().nullable(),
  /** Settings that onboarding removed from corosync.conf, to be restored when the device is removed. */
  setAside: json<SetAside>().nullable(),
  /** The qnetds that its nodes may still use, besides that of its instance on the arbiter's present host. */
  dependencies: json<readonly Dependency[]>().default('[]'),
  /** Null unless Umpire's key is behind the gate on its nodes. */
  restriction: json<Restriction>().nullable(),
  /** The job that is changing the cluster, or null. Only one can at a time. */
  jobId: id().nullable(),
  version: count(),
  createdAt: instant(),
  updatedAt: instant(),
})
  .index(['id'], { name: 'clusters_not_onboarded', where: `state <> 'onboarded'` })
  .unique(['instanceId', 'foldedName']);
export type Cluster = Row<typeof Cluster>;

/** One node of a cluster, and how the service reaches it. */
export const Node = table('nodes', {
  id: id().primary(),
  clusterId: id().indexed(),
  customerId: id(),
  /** Its position in the list of nodes, as registered. */
  position: count(),
  address: word(),
  sshPort: count(),
  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  via: id().nullable(),
  credentialId: id(),
  hostKeyId: id().indexed({ name: 'nodes_host_key' }),
  /** Corosync's node id and name, and the host's machine id; null before the first contact. */
  nodeId: count().nullable(),
  name: word().nullable(),
  machineId: word().nullable(),
  /** The address from which its device last connected to qnetd; null before the first connection. */
  wayIn: word().nullable(),
  /** What the arbiter's firewall does with its packets; null unless its device cannot connect to a port that has one. */
  firewallTrace: json<FirewallTrace>().nullable(),
  /** Packages that onboarding installed, or null. */
  brought: json<readonly string[]>().nullable(),
  /** What offboarding could not remove from the node yet, or null. */
  leftovers: json<Leftovers>().nullable(),
}).index(['clusterId', 'address', 'name'], { name: 'nodes_searched' });
export type Node = Row<typeof Node>;
