import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, DAY_MS, HOUR_MS, plus } from '../kernel/time.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { HostRefusal, HostSession } from '../inventory/hosts/host-session.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { Database } from '../platform/database/database.ts';
import { SshFailure } from '../platform/ssh/ssh-failure.ts';
import { FollowRestoredHosts, type Daemon } from './follow-restored-hosts.ts';
import { RecordSightings } from './record-sightings.ts';
import { databaseUnreadable, readCertificates, type SeenCertificate } from './seen-certificates.ts';
import { SightingsStore, type ScannedHost } from './sightings.store.ts';

/** A host whose scan failed is scanned again sooner. */
export const AGAIN_MS = { seen: DAY_MS, unseen: HOUR_MS } as const;

/** Reads the NSS databases of one host and records the certificates. Changes nothing on the host. */
@Injectable()
export class ScanHost {
  constructor(
    private readonly database: Database,
    private readonly sightings: SightingsStore,
    private readonly reach: ReachHosts,
    private readonly record: RecordSightings,
    private readonly restored: FollowRestoredHosts,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  /** If the scan fails, the finding is stored with it, and no certificate is marked as removed. */
  async run(scanned: ScannedHost, signal: AbortSignal): Promise<void> {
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
