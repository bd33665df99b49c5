import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { probeClients } from '../changes/connected-clients.ts';
import { HostWork } from '../changes/host-work.ts';
import { restartFindings } from '../changes/rotate/rules/restart.ts';
import { section } from '../corosync/facts/sections.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { qdeviceTool } from '../corosync/tools/qdevice-tool.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import type { Caller } from '../kernel/caller.ts';
import { fail, succeed, type Finding, type Result } from '../kernel/finding.ts';
import { conflict, refused } from '../kernel/refusal.ts';
import { MINUTE_MS, SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { oldHostStillVotes, oldHostUnconfirmed } from './rules/take-over.ts';

/** An arbiter with everything that it serves. */
export interface Service {
  readonly arbiter: Arbiter;
  readonly instances: readonly QnetdInstance[];
  readonly clusters: readonly ClusterWithNodes[];
}

/** The arguments of `stop-arbiter.sh`; null if there is nothing to stop. */
export type Stop = readonly string[] | null;

/** Clusters are waiting for their vote, so silent hosts get little time. A device that is reconnecting takes up to three seconds. */
const PATIENCE_MS = 5 * SECOND_MS;
const MAX_WITNESSES = 8;

/** Makes sure that the host that is being replaced cannot vote any more, so that no cluster has two arbiters. */
@Injectable()
export class OldHost {
  constructor(
    private readonly database: Database,
    private readonly hosts: ReadHosts,
    private readonly work: HostWork,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * Either the host answers and can be stopped, or a person says that it is off and no node contradicts that.
   * @param isReplaced whether its address already leads to the new host
   */
  async inspect(service: Service, isOff: boolean, isReplaced: boolean): Promise<Result<Stop>> {
    const { arbiter } = service;
    const until = AbortSignal.timeout(PATIENCE_MS);
    const witnesses = isOff ? this.stillConnected(service, until) : Promise.resolve([]);
    const login = isReplaced ? null : await this.hosts.one(arbiter, until, (host) => host.open());
    const connected = await witnesses;
    if (login?.ok) return this.checkClients(service);
    if (!isOff)
      return fail(oldHostUnconfirmed(arbiter.address, login?.findings[0]?.code ?? 'its address leads to the new one'));
    return connected.length > 0 ? fail(...connected.slice(0, 1)) : succeed(null);
  }

  /** @throws a refusal: 409 if it was not stopped */
  async stop({ actor }: Caller, arbiter: Arbiter, args: readonly string[]): Promise<void> {
    const { id: arbiterId, name, address, credentialId } = arbiter;
    let isStopped = false;
    await this.work
      .run('arbiter', arbiterId, AbortSignal.timeout(MINUTE_MS), async (visit) => {
        const data = { arbiterId, name, address, credentialId };
        await this.database.write((tx) => this.audit.record(tx, actor, null, { kind: 'arbiter.stop-ordered', data }));
        await visit(arbiter, (host) => host.change(SCRIPTS.stopArbiter, { args }));
        isStopped = true;
      })
      .catch((thrown: unknown) => Promise.reject(refused([hostFailure(thrown)])));
    if (!isStopped)
      throw conflict('change_in_progress', `Stopping "${name}" was interrupted, or is already under way. Try again.`);
  }

  /** It is stopped only if every connected cluster keeps quorum without it (invariant 5). */
  private checkClients({ arbiter, instances, clusters }: Service): Promise<Result<Stop>> {
    const all = [arbiter, ...clusters.flatMap(({ nodes }) => nodes)];
    return this.hosts.many(all, AbortSignal.timeout(10 * MINUTE_MS), async (sessionOf) => {
      const [args, obstacles]: [string[], Finding[]] = [[], []];
      for (const instance of instances) {
        const served = clusters.filter(({ instanceId }) => instanceId === instance.id);
        const probe = await probeClients({ ...arbiter, instance }, served, sessionOf, this.clock);
        if (probe.kind === 'known') obstacles.push(...restartFindings(probe.value.connected));
        else if (probe.kind !== 'down') obstacles.push(oldHostUnconfirmed(arbiter.address, probe.finding.code));
        args.push(`${placeOf(instance).key}=${probe.kind === 'known' ? probe.value.digest : ''}`);
      }
      return obstacles.length > 0 ? fail(...obstacles) : succeed(args);
    });
  }

  private async stillConnected({ arbiter, clusters }: Service, until: AbortSignal): Promise<Finding[]> {
    const nodes = clusters.flatMap((cluster) => cluster.nodes).toSorted((one, other) => one.position - other.position);
    const statements = nodes.slice(0, MAX_WITNESSES).map(async (node) => {
      const seen = await this.hosts.one(node, until, (host) => host.read(SCRIPTS.lookNode));
      const device = seen.ok ? qdeviceTool.parse(section(seen.value, 'device'), node.address) : null;
      const isConnected =
        device?.kind === 'known' && device.value.net.state === 'connected' && device.value.net.host === arbiter.address;
      return isConnected ? [oldHostStillVotes(arbiter.address, node.address)] : [];
    });
    return (await Promise.all(statements)).flat();
  }
}
