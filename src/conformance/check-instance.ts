import { Injectable } from '@nestjs/common';
import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import type { Found } from '../changes/rules/gates/situation.ts';
import { qnetdArguments } from '../changes/steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../changes/steps/former-hosts/server-certificates.ts';
import type { Sections } from '../corosync/facts/sections.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { hostFailure, type HostSession } from '../inventory/hosts/host-session.ts';
import { qnetdJob, reloadRedirect } from '../kernel/findings/actions.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { PortFirewalls } from '../votes/evaluate/port-firewalls.ts';
import { foreignAddressesIn } from '../votes/rules/client-addresses.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { VotesStore } from '../votes/store/votes.store.ts';
import { CompareRevocations } from './compare-revocations.ts';
import { InstalledCertificates } from './installed-certificates.ts';
import type { ArbiterProbe } from './rules/arbiter-probe.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import { instanceChecks, type InstanceSeen } from './rules/instance-checks.ts';
import { instanceProbe, type InstanceProbe } from './rules/instance-probe.ts';
import { OLD_HOST_CHECK, REVOCATION_CHECK } from './rules/refusal-checks.ts';
import type { RedirectSeen } from './rules/port-check.ts';

/** Checks one qnetd instance on its arbiter. Changes nothing. */
@Injectable()
export class CheckInstance {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly installed: InstalledCertificates,
    private readonly servers: ServerCertificates,
    private readonly revocations: CompareRevocations,
    private readonly views: NewestViews,
    private readonly votes: VotesStore,
    private readonly firewalls: PortFirewalls,
    private readonly clock: Clock,
  ) {}

  async run(
    arbiter: Arbiter,
    instance: QnetdInstance,
    host: Found<ArbiterProbe>,
    session: HostSession,
  ): Promise<CheckedNow[]> {
    const subject = `${arbiter.name}:${instance.port}`;
    return [
      ...runChecks(instanceChecks(instance), subject, await this.instanceSeen(arbiter, instance, host, session)),
      ...(await this.checkRevocations(instance, subject, session)),
      ...(await this.checkOldHosts(arbiter, instance, subject)),
    ];
  }

  private async checkRevocations(
    instance: QnetdInstance,
    subject: string,
    session: HostSession,
  ): Promise<readonly CheckedNow[]> {
    const revoked = await this.revocations.recorded(instance);
    if (revoked.length === 0) return [];
    const probed = await this.revocations.accepted(session, instance, revoked).then(
      (accepted) => ({ seen: { revoked: revoked.length, accepted: accepted.map(({ serial }) => serial) } }),
      (thrown: unknown) => ({ unreachable: hostFailure(thrown) }),
    );
    return runChecks([REVOCATION_CHECK], subject, probed);
  }

  /** Checks from the records what is left to do after a host took over the address of another, if one ever has. */
  async checkOldHosts(arbiter: Arbiter, instance: QnetdInstance, subject: string): Promise<readonly CheckedNow[]> {
    const hosts = instance.formerHosts.filter(({ kind }) => kind === 'taken-over');
    if (hosts.length === 0) return [];
    const session = this.database.read;
    const trusted = await this.arbiters.trustedCaIds(session, instance.id);
    const able = hosts.filter(({ caIds }) => caIds.some((id) => trusted.includes(id)));
    const certificates = await this.servers.withIds(able.map(({ certificateId }) => certificateId));
    const clusters = (await this.dependencies.dependents(session)).filter(({ dependencies }) =>
      dependencies.some(({ kind, instanceId }) => kind === 'taken-over' && instanceId === instance.id),
    );
    const seen = {
      certificates: certificates.flatMap(({ notBefore, notAfter }) =>
        notBefore === null || notAfter === null ? [] : [{ notBefore, notAfter }],
      ),
      clusters: clusters.map(({ name }) => name),
      rollover: `umpire campaign ca-rollover --arbiter ${qnetdArguments(arbiter.name, instance.customerId)} --reason takeover`,
      now: this.clock.now(),
    };
    return runChecks([OLD_HOST_CHECK], subject, { seen });
  }

  private async instanceSeen(
    arbiter: Arbiter,
    instance: QnetdInstance,
    host: Found<ArbiterProbe>,
    session: HostSession,
  ): Promise<Probed<InstanceSeen>> {
    if (!('facts' in host)) return host;
    const place = placeOf(instance);
    const read = (sections: Sections): InstanceProbe => instanceProbe(sections, arbiter.name);
    const found = await gatherFacts(session, SCRIPTS.lookConformanceInstance, this.clock, read, [place.key]);
    if (!('facts' in found)) return found;
    const database = { host: arbiter.name, hostId: arbiter.id, path: place.database, instance, clusterId: null };
    const clusters = await this.clusters.ofInstance(this.database.read, EVERYTHING, instance.id);
    const visitorIds = await this.dependencies.visitorIdsOf(this.database.read, instance.id);
    const expected = [...(await this.clusters.findAll(this.database.read, EVERYTHING, visitorIds)), ...clusters];
    const addresses = await this.addressesIn(expected);
    const connecting = await this.firewalls.nodesOf(clusters, found.facts.clusters);
    return {
      seen: {
        arbiter: arbiter.name,
        place,
        facts: found.facts,
        now: this.clock.now(),
        database: await this.installed.read(session, database),
        clusters: await Promise.all(
          expected.map(async ({ id: clusterId, name, nodes }) => ({
            name,
            nodes: nodes.map(({ id, nodeId }) => ({ nodeId, addresses: addresses.get(id) ?? [] })),
            foreignAddresses: foreignAddressesIn(await this.votes.findState(this.database.read, EVERYTHING, clusterId)),
          })),
        ),
        guard: {
          arbiter: arbiter.name,
          port: instance.port,
          ...admitted(clusters, [...addresses.values()].flat(), instance, host.facts),
          ruleset: host.facts.ruleset,
          oldTables: host.facts.oldTables,
          firewall: qnetdJob('firewall', arbiter.id, instance.customerId),
        },
        firewall: { ...(await this.firewalls.of(instance)), nodes: connecting },
        redirect: redirectOf(instance),
        rotation: qnetdJob('rotate', arbiter.id, instance.customerId),
        repair: qnetdJob('prepare-arbiter', arbiter.id, instance.customerId),
      },
    };
  }

  /** The registered and the last reported addresses of each node, by its id. */
  private async addressesIn(clusters: readonly ClusterWithNodes[]): Promise<ReadonlyMap<string, readonly string[]>> {
    const addresses = new Map<string, readonly string[]>();
    for (const node of clusters.flatMap(({ nodes }) => nodes))
      addresses.set(node.id, [node.address, ...(await this.views.addressesOf(node))]);
    return addresses;
  }
}

const redirectOf = ({ redirect, port, arbiterId, customerId }: QnetdInstance): RedirectSeen | null => {
  if (redirect === null || customerId === null) return null;
  const repair = reloadRedirect({ id: arbiterId }, { id: customerId }, redirect.isEnding);
  return { ...redirect, to: port, repair };
};

/** As in the firewall job. The service may connect from the address of this process or of others. */
const admitted = (
  clusters: readonly ClusterWithNodes[],
  known: readonly string[],
  { admit, serviceAddresses }: QnetdInstance,
  { service }: ArbiterProbe,
) => {
  const onboarded = clusters.filter(({ state }) => state === 'onboarded').flatMap(({ nodes }) => nodes);
  const waysIn = onboarded.map(({ wayIn }) => wayIn);
  return {
    // The address of a routed node is the one that its route knows it by.
    nodes: onboarded.flatMap(({ address, via, wayIn }) => (via === null ? address : (wayIn ?? []))),
    others: [...known, ...admit, ...serviceAddresses, ...[...waysIn, service].filter((address) => address !== null)],
  };
};
