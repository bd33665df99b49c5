import { Injectable } from '@nestjs/common';
import { KeepAlerts } from '../alerts/keep-alerts.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { leaveHost } from '../changes/engine/hosts/fence-hosts.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { HostWork, type SessionOf } from '../changes/engine/hosts/host-work.ts';
import { Departure } from '../changes/steps/access/departure.ts';
import { RemoveTunnel } from '../changes/steps/access/remove-tunnel.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import { failuresToOpen } from '../inventory/clusters/prove-one-cluster.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Caller } from '../kernel/caller.ts';
import type { Finding } from '../kernel/finding.ts';
import { conflict, refused } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { RemovalReport, RemoveOptions } from './forget.schema.ts';

type Report = Omit<RemovalReport, 'findings'> & { readonly findings: Finding[] };

/** Deletes a cluster that has no vote, after taking the service's key and tunnels off the nodes that answer. */
@Injectable()
export class RemoveCluster {
  constructor(
    private readonly database: Database,
    private readonly clusters: Clusters,
    private readonly departure: Departure,
    private readonly tunnels: RemoveTunnel,
    private readonly permits: CheckPermits,
    private readonly work: HostWork,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly alerts: KeepAlerts,
    private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 404; 409 while the cluster is onboarded, or a job or another removal is changing it, or it needs a window */
  async run(caller: Caller, id: string, { dryRun, keepKey }: RemoveOptions = {}): Promise<Report> {
    const cluster = await this.clusters.requireDeletable(this.database.read, caller, id);
    const obstacles = keepKey ? [] : await this.missingWindow(cluster);
    if (obstacles.length > 0) {
      if (dryRun) return { allowed: false, clusterIds: [id], certificateIds: [], findings: obstacles };
      throw refused(obstacles);
    }
    const findings = keepKey
      ? await this.departure.untouched(cluster.nodes, { reason: 'asked' })
      : await this.leaveNodes(caller.actor, cluster, dryRun === true);
    if (!dryRun)
      await this.database.write(async (tx) => {
        const deletable = await this.clusters.requireDeletable(tx, caller, id);
        // Without their cluster, they would seem to be about its arbiter.
        await this.alerts.resolveAll(tx, id, this.clock.now());
        await this.clusters.remove(tx, caller.actor, deletable);
        for (const node of cluster.nodes) await this.tunnels.deleteRecord(tx, caller.actor, node);
        await this.record(tx, caller.actor, cluster, findings);
      });
    return { allowed: true, clusterIds: [id], certificateIds: [], findings };
  }

  /** Without one, the records would go while the key and the gate stay on every node. */
  private async missingWindow(cluster: ClusterWithNodes): Promise<Finding[]> {
    const missing = await this.permits.windows([cluster]);
    return missing.length > 0 && (await this.departure.evaluate(cluster.nodes)).removable.length > 0 ? missing : [];
  }

  /** @returns what stays on the nodes */
  private async leaveNodes(actor: Actor, cluster: ClusterWithNodes, isDryRun: boolean): Promise<Finding[]> {
    const { removable, left } = await this.departure.evaluate(cluster.nodes);
    if (isDryRun || removable.length === 0) return [...left];
    const findings = await this.work.together('removal', cluster.id, cluster.nodes, (sessionOf, signal) =>
      this.inTurn(actor, cluster.nodes, sessionOf, signal),
    );
    if (findings) return findings;
    if (!(await this.freezes.find(this.database.read)).frozen) throw conflict('change_in_progress');
    return this.departure.untouched(cluster.nodes, { reason: 'frozen' });
  }

  private async inTurn(
    actor: Actor,
    nodes: readonly Node[],
    sessionOf: SessionOf,
    signal: AbortSignal,
  ): Promise<Finding[]> {
    const hosts = nodes.map((node) => ({ ...node, session: sessionOf(node) }));
    const failures = new Map((await failuresToOpen(hosts)).map(({ host, finding }) => [host.id, finding]));
    const findings: (Finding | null)[] = [];
    for (const { access, node } of this.departure.allOn(nodes)) {
      const failure = failures.get(node.id);
      // Nobody should wait twice for a node that does not answer.
      if (failure) findings.push(await access.untouched(node, { reason: 'failed', detail: failure.message }));
      else findings.push(await access.remove(node, { actor, session: sessionOf(node), signal }));
    }
    await Promise.all(hosts.filter(({ id }) => !failures.has(id)).map(({ session }) => leaveHost(session)));
    return findings.filter((finding) => finding !== null);
  }

  /** The answer is shown only once, and the nodes are no longer on record. */
  private async record(
    tx: Transaction,
    actor: Actor,
    cluster: ClusterWithNodes,
    findings: readonly Finding[],
  ): Promise<void> {
    for (const { code, subject, params } of findings) {
      const data = { clusterId: cluster.id, address: subject, code, command: String(params['command']) };
      await this.audit.record(tx, actor, cluster.customerId, { kind: 'node.access-left', data });
    }
  }
}
