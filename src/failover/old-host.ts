import { Inject, Injectable } from '@nestjs/common';
import { oldHostUnconfirmed } from '../changes/steps/former-hosts/rules/departure.ts';
import { planStop } from '../changes/steps/former-hosts/stop-old-host.ts';
import { section } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { qdeviceTool } from '../corosync/tools/qdevice-tool.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { SshAccess } from '../inventory/arbiters/rules/former-host.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import type { Finding } from '../kernel/finding.ts';
import { MINUTE_MS, SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { oldHostStillVotes } from './rules/take-over.ts';

/** An arbiter with everything that it serves. */
export interface Service {
  readonly arbiter: Arbiter;
  readonly instances: readonly QnetdInstance[];
  readonly clusters: readonly ClusterWithNodes[];
}

/** Clusters are waiting for their vote, so silent hosts get little time. A device that is reconnecting takes up to three seconds. */
const PATIENCE_MS = 5 * SECOND_MS;
const MAX_WITNESSES = 8;

/** Checks that a host whose address another one takes cannot vote any more. Nodes could not tell the two apart. Changes nothing. */
@Injectable()
export class OldHost {
  constructor(
    private readonly hosts: ReadHosts,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Why it cannot be stopped now. */
  whyNotStopped({ arbiter, instances, clusters }: Service, access: SshAccess): Promise<Finding[]> {
    const host = { ...arbiter, ...access };
    const all = [host, ...clusters.flatMap(({ nodes }) => nodes)];
    return this.hosts.many(all, AbortSignal.timeout(10 * MINUTE_MS), async (sessionOf) => {
      for (const instance of instances) {
        const served = clusters.filter(({ instanceId }) => instanceId === instance.id);
        const stop = await planStop({ host, instance, served }, sessionOf, this.clock);
        if (!stop.ok) return [...stop.findings];
      }
      return [];
    });
  }

  /** Why it does not count as off: a person has to say so, and no node may contradict that. */
  async whyNotOff(clusters: readonly ClusterWithNodes[], address: string, isOff: boolean): Promise<Finding[]> {
    if (!isOff) return [oldHostUnconfirmed(address, 'its address leads to the new one')];
    const until = AbortSignal.timeout(PATIENCE_MS);
    const nodes = clusters.flatMap((cluster) => cluster.nodes).toSorted((one, other) => one.position - other.position);
    const statements = nodes.slice(0, MAX_WITNESSES).map(async (node) => {
      const seen = await this.hosts.one(node, until, (host) => host.read(SCRIPTS.lookNode));
      const device = seen.ok ? qdeviceTool.parse(section(seen.value, 'device'), node.address) : null;
      const isConnected =
        device?.kind === 'known' && device.value.net.state === 'connected' && device.value.net.host === address;
      return isConnected ? [oldHostStillVotes(address, node.name ?? node.address)] : [];
    });
    return (await Promise.all(statements)).flat().slice(0, 1);
  }
}
