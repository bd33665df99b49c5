import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { Nickname } from '../corosync/qnetd/nss.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import type { Certificate } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';
import { lifeEvent } from './life-event.ts';
import { findExchange, type Exchange } from './rules/restored.ts';
import type { SeenCertificate } from './seen-certificates.ts';

/** The device of a node, or a qnetd on its arbiter. */
export interface Daemon {
  readonly hostId: string;
  readonly instanceId: string;
  /** null for a qnetd. */
  readonly clusterId: string | null;
}

type Seen = readonly SeenCertificate[] | null;

/** Gets the id of the cluster or the qnetd instance, in the transaction that changes its records. */
type Listener = (tx: Transaction, targetId: string) => Promise<void>;

/** Records the certificate that a restored host has got back as the installed one, so that renewal and alerts go by it (invariant 17). */
@Injectable()
export class FollowRestoredHosts {
  private readonly listeners: Listener[] = [];

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  listen(listener: Listener): void {
    this.listeners.push(listener);
  }

  /** Reads the certificates on the host of these daemons. What was read counts only if no job has changed their records meanwhile. */
  async read(daemons: readonly Daemon[], readHost: () => Promise<Seen>): Promise<Seen> {
    const before = new Map<Daemon, readonly Certificate[]>();
    for (const daemon of daemons) before.set(daemon, await this.issuedTo(this.database.read, daemon));
    const seen = await readHost();
    for (const [daemon, issued] of before) {
      const nickname = daemon.clusterId === null ? Nickname.qnetdCert : Nickname.clusterCert;
      const onHost = (seen ?? []).filter((one) => one.nickname === nickname).map((one) => one.description.sha256);
      const exchange = findExchange(issued, onHost);
      if (!exchange) continue;
      await this.database.write(async (tx) => {
        if (isDeepStrictEqual(await this.issuedTo(tx, daemon), issued)) await this.store(tx, daemon, exchange);
      });
    }
    return seen;
  }

  private async issuedTo(session: Session, { hostId, instanceId, clusterId }: Daemon): Promise<Certificate[]> {
    const caIds = (await this.certificates.generationsOf(session, instanceId)).map(({ id }) => id);
    return this.certificates.ofHost(session, { nodeId: hostId, clusterId }, caIds);
  }

  private async store(tx: Transaction, daemon: Daemon, { presented, gone }: Exchange<Certificate>): Promise<void> {
    const instance = await this.arbiters.findInstance(tx, daemon.instanceId);
    if (!instance || !(await this.mayFollow(tx, daemon, instance))) return;
    for (const certificate of gone) await this.changeState(tx, certificate, 'superseded');
    await this.changeState(tx, presented, 'installed');
    if (daemon.clusterId === null)
      await this.arbiters.updateInstance(tx, { ...instance, serverCertificateId: presented.id, caId: presented.caId });
    for (const listener of this.listeners) await listener(tx, daemon.clusterId ?? daemon.instanceId);
  }

  /** A job may be between the host and its records. */
  private async mayFollow(tx: Transaction, { clusterId }: Daemon, instance: QnetdInstance): Promise<boolean> {
    // A former host may have the same certificate, and nodes refuse it only while it is on record as replaced (invariant 32).
    if (clusterId === null) return instance.jobId === null && instance.formerHosts.length === 0;
    const cluster = await this.clusters.find(tx, EVERYTHING, clusterId);
    return cluster?.jobId === null && cluster.instanceId === instance.id;
  }

  private async changeState(
    tx: Transaction,
    certificate: Certificate,
    state: 'installed' | 'superseded',
  ): Promise<void> {
    if (certificate.state === state) return;
    await this.certificates.change(tx, certificate.id, { state });
    await this.audit.record(tx, THE_SERVICE, certificate.customerId, lifeEvent(state, certificate));
  }
}
