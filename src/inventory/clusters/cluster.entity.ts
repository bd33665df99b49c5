import { Column, Entity, Index, PrimaryColumn, Unique } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import type { SetAside } from '../../corosync/conf/edit.ts';
import type { Dependency } from '../arbiters/rules/dependency.ts';
import type { FirewallTrace } from './rules/firewall-trace.ts';
import type { Leftovers } from './rules/leftovers.ts';
import { count, id, instant, json, word } from '../../platform/database/columns.ts';

export type ClusterKind = 'pve' | 'corosync';

/** A customer's Corosync cluster, and the qnetd instance that votes in it. */
@Entity('clusters')
@Index('clusters_not_onboarded', ['id'], { where: `state <> 'onboarded'` })
@Unique(['instanceId', 'foldedName'])
export class Cluster {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Index()
  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Column(id({ name: 'instance_id' }))
  instanceId!: string;

  /** totem.cluster_name, byte for byte. qnetd identifies the cluster by it. */
  @Column(word())
  name!: string;

  /** The name in one letter case, because NSS ignores case when it compares names. */
  @Index('clusters_folded_name')
  @Column(word({ name: 'folded_name' }))
  foldedName!: string;

  @Column(word())
  kind!: ClusterKind;

  /** `onboarded`: its nodes have the quorum device and certificates from this service. */
  @Column(word())
  state!: 'registered' | 'onboarded';

  /** The settings of the quorum device; null before onboarding. */
  @Column(json({ nullable: true }))
  device!: { readonly algorithm: 'ffsplit' | 'lms'; readonly votes: number } | null;

  /** Settings that onboarding removed from corosync.conf, to be restored when the device is removed. */
  @Column(json({ name: 'set_aside', nullable: true }))
  setAside!: SetAside | null;

  /** The qnetds that its nodes may still use, besides that of its instance on the arbiter's present host. */
  @Column(json({ default: '[]' }))
  dependencies!: readonly Dependency[];

  /** The job that is changing the cluster, or null. Only one can at a time. */
  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;
}

/** One node of a cluster, and how the service reaches it. */
@Entity('nodes')
@Index('nodes_searched', ['clusterId', 'address', 'name'])
export class Node {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'cluster_id' }))
  clusterId!: string;

  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  /** Its position in the list of nodes, as registered. */
  @Column(count())
  position!: number;

  @Column(word())
  address!: string;

  @Column(count({ name: 'ssh_port' }))
  sshPort!: number;

  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  @Column(id({ nullable: true }))
  via!: string | null;

  @Column(id({ name: 'credential_id' }))
  credentialId!: string;

  @Index('nodes_host_key')
  @Column(id({ name: 'host_key_id' }))
  hostKeyId!: string;

  /** Corosync's node id and name, and the host's machine id; null before the first contact. */
  @Column(count({ name: 'node_id', nullable: true }))
  nodeId!: number | null;

  @Column(word({ nullable: true }))
  name!: string | null;

  @Column(word({ name: 'machine_id', nullable: true }))
  machineId!: string | null;

  /** The address from which its device last connected to qnetd; null before the first connection. */
  @Column(word({ name: 'way_in', nullable: true }))
  wayIn!: string | null;

  /** What the arbiter's firewall does with its packets; null unless its device cannot connect to a port that has one. */
  @Column(json({ name: 'firewall_trace', nullable: true }))
  firewallTrace!: FirewallTrace | null;

  /** Packages that onboarding installed, or null. */
  @Column(json({ nullable: true }))
  brought!: readonly string[] | null;

  /** What offboarding could not remove from the node yet, or null. */
  @Column(json({ nullable: true }))
  leftovers!: Leftovers | null;
}
