import { Injectable } from '@nestjs/common';
import { Clock, DAY_MS, HOUR_MS, iso, plus } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { SightingsStore, type ScannedHost } from './sightings.store.ts';
import { CertificatesStore } from './certificates.store.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Finding } from '../kernel/finding.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { HostRefusal, HostSession } from '../inventory/hosts/host-session.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { SshFailure } from '../platform/ssh/ssh-failure.ts';
import { FollowRestoredHosts, type Daemon } from './follow-restored-hosts.ts';
import { RecordSightings } from './record-sightings.ts';
import { databaseUnreadable, readCertificates, type SeenCertificate } from './seen-certificates.ts';

/** A host whose scan failed is scanned again sooner. */
export const AGAIN_MS = { seen: DAY_MS, unseen: HOUR_MS } as const;

/** Hosts scanned per run: twenty a minute are 28,800 a day, and each host is due once a day. */
const PER_RUN = 20;
const AT_ONCE = 4;

const PER_TRANSACTION = 100;

/** Records each expired certificate once in the audit log, so that none expires silently (invariant 17). */
@Injectable()
export class RecordExpiry {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async run(): Promise<void> {
    for (let found = PER_TRANSACTION; found === PER_TRANSACTION;) found = await this.recordSome();
  }

  private recordSome(): Promise<number> {
    return this.database.write(async (tx) => {
      const now = this.clock.now();
      const expired = await this.certificates.newlyExpired(tx, EVERYTHING, now, PER_TRANSACTION);
      for (const certificate of expired) {
        const { id: certificateId, customerId, serial, sha256, keySha256, state, notAfter } = certificate;
        if (!(await this.certificates.recordExpired(tx, certificateId, now))) continue;
        await this.audit.record(tx, THE_SERVICE, customerId, {
          kind: 'certificate.expired',
          data: { certificateId, serial, sha256, keySha256, state, notAfter: iso(notAfter ?? now) },
        });
      }
      return expired.length;
    });
  }
}

/** Once a minute, records expired certificates and scans hosts for certificates: each host once a day, and after each job that changed it. */
@Injectable()
export class WatchCertificates {
  /** Hosts that a job has changed since the last run, by id. */
  private readonly changed = new Map<string, ScannedHost>();
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly sightings: SightingsStore,
    private readonly expiry: RecordExpiry,
    private readonly reach: ReachHosts,
    private readonly record: RecordSightings,
    private readonly restored: FollowRestoredHosts,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('scan-certificates', (signal) => this.run(signal));
  }

  /** Queues the hosts that a job changed for the next scan. */
  async afterJob(about: { readonly clusterId: string | null; readonly arbiterId: string }): Promise<void> {
    for (const scanned of await this.sightings.hostsOf(this.database.read, about))
      this.changed.set(scanned.host.id, scanned);
  }

  private async run(signal: AbortSignal): Promise<void> {
    await this.expiry.run();
    await this.repeat.each(await this.due(), AT_ONCE, (host) => this.scanHost(host, signal));
  }

  private async due(): Promise<ScannedHost[]> {
    const changed = [...this.changed.values()].slice(0, PER_RUN);
    for (const { host } of changed) this.changed.delete(host.id);
    const due = await this.sightings.due(this.database.read, this.clock.now(), PER_RUN);
    return [...new Map([...changed, ...due].map((scanned) => [scanned.host.id, scanned])).values()];
  }

  /** If the scan fails, the finding is stored with it, and no certificate is marked as removed. */
  private async scanHost(scanned: ScannedHost, signal: AbortSignal): Promise<void> {
    const found = (await this.missingSignature(scanned)) ?? (await this.scan(scanned, signal));
    const isSeen = !('code' in found);
    if (isSeen) await this.record.run(scanned, found);
    await this.database.write(async (tx) => {
      const { id: hostId } = scanned.host;
      const before = await this.sightings.findScan(tx, hostId);
      const scannedAt = this.clock.now();
      await this.sightings.keepScan(tx, {
        hostId,
        scannedAt,
        seenAt: isSeen ? scannedAt : (before?.seenAt ?? null),
        nextAt: plus(scannedAt, isSeen ? AGAIN_MS.seen : AGAIN_MS.unseen),
        finding: isSeen ? null : found,
      });
    });
  }

  private async missingSignature({ clusterId }: ScannedHost): Promise<Finding | null> {
    const cluster = clusterId === null ? null : await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    return cluster && this.permits.signature([cluster], [SCRIPTS.gatherCertificates]);
  }

  private async scan(scanned: ScannedHost, signal: AbortSignal): Promise<readonly SeenCertificate[] | Finding> {
    const { host, nodeId } = scanned;
    const connections = this.reach.connections([host]);
    try {
      const session = new HostSession(host.id, host.address, connections, null, signal);
      const read = () => readCertificates(session, nodeId === null ? 'arbiter' : 'node');
      return (await this.restored.read(await this.daemonsOn(scanned), read)) ?? databaseUnreadable(host.address);
    } catch (thrown) {
      if (thrown instanceof SshFailure || thrown instanceof HostRefusal) return thrown.finding;
      throw thrown;
    } finally {
      await connections.closeAll();
    }
  }

  private async daemonsOn({ host: { id: hostId }, clusterId }: ScannedHost): Promise<Daemon[]> {
    const session = this.database.read;
    if (clusterId === null)
      return (await this.arbiters.instancesOf(session, EVERYTHING, hostId)).map(({ id }) => ({
        hostId,
        clusterId,
        instanceId: id,
      }));
    const cluster = await this.clusters.find(session, EVERYTHING, clusterId);
    return cluster ? [{ hostId, clusterId, instanceId: cluster.instanceId }] : [];
  }
}
