import { Injectable } from '@nestjs/common';
import { stillNeeded } from '../changes/steps/former-hosts/rules/needs.ts';
import { arbiterHostFindings } from '../changes/rules/gates/arbiter-gates.ts';
import { probeArbiter } from '../changes/engine/hosts/probe-hosts.ts';
import type { ArbiterFacts } from '../corosync/facts/arbiter-facts.ts';
import { builderOf } from '../corosync/qnetd/nss.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { Arbiters, hostTaken } from '../inventory/arbiters/arbiters.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import type { HostReplacement, SshAccess } from '../inventory/arbiters/rules/former-host.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { fail, hasError, succeed, type Finding, type Result } from '../kernel/finding.ts';
import { Clock, MINUTE_MS, SECOND_MS } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { REBUILD_PACE } from '../campaigns/rules/campaign.ts';
import { minutesForMoving } from '../campaigns/rules/window.ts';
import { oldHostUnconfirmed } from '../changes/steps/former-hosts/rules/departure.ts';
import { planStop } from '../changes/steps/former-hosts/stop-old-host.ts';
import { section } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { qdeviceTool } from '../corosync/tools/qdevice-tool.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import type { Promotion } from './failover.schema.ts';
import { brokenStandby } from './rules/test-result.ts';
import { classifySuccession, nothingToRebuild, oldHostStillVotes, summaryOf } from './rules/succession.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';

/** An arbiter with everything that it serves. */
export interface Service {
  readonly arbiter: Arbiter;
  readonly instances: readonly QnetdInstance[];
  readonly clusters: readonly ClusterWithNodes[];
}

/** Clusters are waiting for their vote, so silent hosts get little time. A device that is reconnecting takes up to three seconds. */
const PATIENCE_MS = 5 * SECOND_MS;
const MAX_WITNESSES = 8;

/** The arbiter's entry as it would be. */
export interface NewHost {
  readonly entry: Arbiter;
  /** Missing if the host keeps the key on record. */
  readonly hostKey: string | undefined;
  readonly standby: Arbiter | null;
}

/** Decides whether a host may take the place of an arbiter's present one. Changes nothing. */
@Injectable()
export class PlanReplacement {
  constructor(
    private readonly database: Database,
    private readonly arbiters: Arbiters,
    private readonly dependencies: DependenciesStore,
    private readonly tests: ArbiterTestsStore,
    private readonly hosts: ReadHosts,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  /**
   * @param oldKey the confirmed SSH host key of the present host
   * @returns what to record; null if the machine stays the same
   */
  async run(
    service: Service,
    oldKey: string,
    host: NewHost,
    asked: Promotion,
  ): Promise<Result<HostReplacement | null>> {
    const session = this.database.read;
    const { arbiter, instances, clusters } = service;
    const { entry, hostKey = oldKey, standby } = host;
    const [instance] = instances;
    if (!instance) return fail(nothingToRebuild(arbiter.name));
    const place = { address: entry.address, port: entry.sshPort, via: entry.via, fingerprint: hostKey };
    const other = await this.arbiters.onSameHost(session, place, [arbiter.id, standby?.id ?? '']);
    if (other) throw hostTaken(other);
    const found = await this.inspect(entry, hostKey, instance);
    if (!found.ok) return found;
    const old = { address: voteAddressOf(arbiter), hostKey: oldKey };
    const newAddress = voteAddressOf(entry);
    const { isSameHost, isReturn, takesAddress, inTheWay } = classifySuccession({
      old,
      next: { address: newAddress, hostKey },
      isStandby: standby !== null,
      hasInstances: builderOf(found.value.database) !== null,
      instances,
      needs: await this.dependencies.needs(session),
    });
    const stopAt = takesAddress && newAddress === old.address ? accessTo(arbiter, oldKey, asked) : undefined;
    const findings = [
      ...found.findings,
      ...(await this.testFindings(service, standby, asked.ignoreFailedTests)),
      ...stillNeeded(standby ? 'standby_in_use' : 'instance_in_use', newAddress, 'new-host', inTheWay),
      ...(stopAt ? await this.whyNotStopped(service, stopAt) : []),
      ...(takesAddress && !stopAt ? await this.whyNotOff(clusters, newAddress, asked.oldHostIsOff) : []),
    ];
    if (hasError(findings)) return fail(...findings);
    const summary = summaryOf({
      arbiter: arbiter.name,
      oldAddress: old.address,
      newAddress,
      isSameHost,
      stopsOldHost: stopAt !== undefined,
      instances: instances.length,
      clusters: clusters.length,
    });
    const replacement = { old: { ...old, stopAt }, newAddress, isReturn };
    const changesNodes = !isSameHost || newAddress !== old.address;
    const all = [...findings, ...summary, ...(changesNodes ? await this.missingWindows(service) : [])];
    return succeed(isSameHost ? null : replacement, all);
  }

  /**
   * Even if the address stays, the nodes have to refuse the old host (invariant 32). Starting a qnetd touches no node, so these are only
   * warnings: the work on restricted nodes waits for their window, as it does for a node that is switched off.
   */
  private async missingWindows({ clusters }: Service): Promise<Finding[]> {
    const missing = await this.permits.windows(clusters, minutesForMoving(clusters, REBUILD_PACE));
    return missing.map((finding) => ({ ...finding, severity: 'warning' }));
  }

  private async testFindings(
    { arbiter, instances }: Service,
    standby: Arbiter | null,
    ignore: boolean,
  ): Promise<Finding[]> {
    if (!standby) return [];
    const tests = await this.tests.of(this.database.read, instances);
    return brokenStandby({ arbiter: arbiter.name, standby, instances, tests, ignore });
  }

  private async inspect(host: Arbiter, confirmedKey: string, instance: QnetdInstance): Promise<Result<ArbiterFacts>> {
    const { found } = await this.hosts.many([{ ...host, confirmedKey }], AbortSignal.timeout(MINUTE_MS), (sessionOf) =>
      probeArbiter(host, instance, sessionOf, this.clock),
    );
    if ('unreachable' in found) return fail(found.unreachable);
    const findings: Finding[] = arbiterHostFindings(found.facts, host.address);
    return hasError(findings) ? fail(...findings) : succeed(found.facts, findings);
  }

  /** Nodes could not tell two hosts with one address apart. This says why the old one cannot be stopped now. */
  private whyNotStopped({ arbiter, instances, clusters }: Service, access: SshAccess): Promise<Finding[]> {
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

  /** Why the old host does not count as off: a person has to say so, and no node may contradict that. */
  private async whyNotOff(clusters: readonly ClusterWithNodes[], address: string, isOff: boolean): Promise<Finding[]> {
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

const accessTo = (
  { sshPort, via, credentialId }: Arbiter,
  confirmedKey: string,
  { oldHostAddress: address }: Promotion,
): SshAccess | undefined => (address === undefined ? undefined : { address, sshPort, via, credentialId, confirmedKey });
