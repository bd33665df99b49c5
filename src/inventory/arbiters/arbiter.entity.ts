import { Column, Entity, Index, PrimaryColumn, Unique } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, flag, id, instant, json, word } from '../../platform/database/columns.ts';
import type { FormerHost } from './rules/former-host.ts';
import type { Redirect } from './rules/redirect.ts';

/** A host that runs corosync-qnetd. It belongs to the MSP and serves many customers. */
@Entity('arbiters')
@Unique(['name'])
export class Arbiter {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  /** For SSH from the service. */
  @Column(word())
  address!: string;

  /** What nodes dial; null if that is `address`. Read it with `voteAddressOf`. */
  @Column(word({ name: 'vote_address', nullable: true }))
  voteAddress!: string | null;

  @Column(count({ name: 'ssh_port' }))
  sshPort!: number;

  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  @Column(id({ nullable: true }))
  via!: string | null;

  @Column(id({ name: 'credential_id' }))
  credentialId!: string;

  @Column(id({ name: 'host_key_id' }))
  hostKeyId!: string;

  /** Whether new clusters use the shared instance or their customer's own. */
  @Column(word())
  isolation!: 'shared' | 'per-customer';

  /** The arbiter that this host is kept ready to replace, or null. A standby has no instances of its own. */
  @Index('arbiters_standby_for', { unique: true })
  @Column(id({ name: 'standby_for', nullable: true }))
  standbyFor!: string | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}

/** One corosync-qnetd process on an arbiter, with its own port, NSS database and CA. */
@Entity('qnetd_instances')
@Index('qnetd_instances_customer', ['arbiterId', 'customerId'], { unique: true })
@Index('qnetd_instances_port', ['arbiterId', 'port'], { unique: true })
export class QnetdInstance {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  /** The customer whose clusters it serves; null for the shared instance. */
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(word())
  name!: string;

  @Column(count())
  port!: number;

  /** `prepared`: it requires TLS and has a certificate from this service. */
  @Column(word())
  state!: 'unprepared' | 'prepared';

  /** Whether a firewall restricts its port to the nodes of its clusters. */
  @Column(flag({ default: false }))
  firewalled!: boolean;

  /** Other addresses and ranges that the firewall admits, such as those of NAT gateways. Users configure them. */
  @Column(json({ default: '[]' }))
  admit!: readonly string[];

  /** The addresses from which the service itself connects. Each process may have its own. */
  @Column(json({ name: 'service_addresses', default: '[]' }))
  serviceAddresses!: readonly string[];

  @Column(json({ nullable: true }))
  redirect!: Redirect | null;

  @Column(id({ name: 'ca_id', nullable: true }))
  caId!: string | null;

  @Column(id({ name: 'server_certificate_id', nullable: true }))
  serverCertificateId!: string | null;

  /** The machines that it ran on before. Nodes have to refuse their certificates. */
  @Column(json({ name: 'former_hosts', default: '[]' }))
  formerHosts!: readonly FormerHost[];

  /** The job that is changing it, or null. Meanwhile, none of its clusters can be changed. */
  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;
}
