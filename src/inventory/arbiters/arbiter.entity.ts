import { count, flag, id, instant, json, table, word, type Row } from '../../platform/database/table.ts';
import type { FormerHost } from './rules/former-host.ts';
import type { Redirect } from './rules/vote-address.ts';

/** A host that runs corosync-qnetd. It belongs to the MSP and serves many customers. */
export const Arbiter = table('arbiters', {
  id: id().primary(),
  name: word(),
  /** For SSH from the service. */
  address: word(),
  /** What nodes dial; null if that is `address`. Read it with `voteAddressOf`. */
  voteAddress: word().nullable(),
  sshPort: count(),
  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  via: id().nullable(),
  credentialId: id(),
  hostKeyId: id(),
  /** Whether new clusters use the shared instance or their customer's own. */
  isolation: word<'shared' | 'per-customer'>(),
  /** The arbiter that this host is kept ready to replace, or null. A standby has no instances of its own. */
  standbyFor: id().nullable().indexed({ name: 'arbiters_standby_for', unique: true }),
  version: count(),
  createdAt: instant(),
}).unique(['name']);
export type Arbiter = Row<typeof Arbiter>;

/** One corosync-qnetd process on an arbiter, with its own port, NSS database and CA. */
export const QnetdInstance = table('qnetd_instances', {
  id: id().primary(),
  arbiterId: id().indexed(),
  /** The customer whose clusters it serves; null for the shared instance. */
  customerId: id().nullable(),
  name: word(),
  port: count(),
  /** `prepared`: it requires TLS and has a certificate from this service. */
  state: word<'unprepared' | 'prepared'>(),
  /** Whether a firewall restricts its port to the nodes of its clusters. */
  firewalled: flag().default(false),
  /** Other addresses and ranges that the firewall admits, such as those of NAT gateways. Users configure them. */
  admit: json<readonly string[]>().default('[]'),
  /** The addresses from which the service itself connects. Each process may have its own. */
  serviceAddresses: json<readonly string[]>().default('[]'),
  redirect: json<Redirect>().nullable(),
  caId: id().nullable(),
  serverCertificateId: id().nullable(),
  /** The machines that it ran on before. Nodes have to refuse their certificates. */
  formerHosts: json<readonly FormerHost[]>().default('[]'),
  /** The job that is changing it, or null. Meanwhile, none of its clusters can be changed. */
  jobId: id().nullable(),
})
  .index(['arbiterId', 'customerId'], { name: 'qnetd_instances_customer', unique: true })
  .index(['arbiterId', 'port'], { name: 'qnetd_instances_port', unique: true });
export type QnetdInstance = Row<typeof QnetdInstance>;
