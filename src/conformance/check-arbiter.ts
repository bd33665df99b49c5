import { Inject, Injectable } from '@nestjs/common';
import type { Sections } from '../corosync/facts/sections.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Action } from '../kernel/action.ts';
import { qnetdJob, reloadRedirect } from '../kernel/findings/actions.ts';
import { arbiterChecks, type ArbiterSeen } from './rules/arbiter-checks.ts';
import { arbiterProbe, type ArbiterProbe } from './rules/arbiter-probe.ts';
import { nodeInComment, type NamedKey } from './rules/authorized-keys.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import { instanceChecks, type InstanceSeen } from './rules/instance-checks.ts';
import { instanceProbe, type InstanceProbe } from './rules/instance-probe.ts';
import type { RedirectSeen } from './rules/redirect-check.ts';
import type { Found } from '../changes/rules/gates/situation.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import type { Clock } from '../kernel/time.ts';
import { hostFailure, type HostSession } from '../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { fingerprintOfKey } from '../platform/crypto/ssh-keys.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { PortFirewalls } from '../votes/evaluate/port-firewalls.ts';
import { foreignAddressesIn } from '../votes/rules/client-addresses.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { VotesStore } from '../votes/store/votes.store.ts';
import { CompareRevocations } from './compare-revocations.ts';
import { REVOCATION_CHECK } from './rules/revocation-check.ts';
import { ConformanceStore } from './conformance.store.ts';
import { InstalledCertificates } from './installed-certificates.ts';
import { CheckOldHosts } from './old-hosts.ts';
import { ArbiterTestsStore } from '../failover/arbiter-tests.store.ts';
import { OwnStandby } from '../failover/own-standby.ts';
import { COPY_CHECK, TEST_CHECKS } from './rules/test-checks.ts';

/** Checks an arbiter's host and each of its qnetd instances. Changes nothing. */
@Injectable()
export class CheckArbiter {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly results: ConformanceStore,
    private readonly installed: InstalledCertificates,
    private readonly tests: ArbiterTestsStore,
    private readonly standby: OwnStandby,
    private readonly oldHosts: CheckOldHosts,
    private readonly revocations: CompareRevocations,
    private readonly views: NewestViews,
    private readonly votes: VotesStore,
    private readonly firewalls: PortFirewalls,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns no checks for an arbiter without a prepared instance */
  async run(arbiter: Arbiter, session: HostSession): Promise<readonly CheckedNow[]> {
    const all = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiter.id);
    const instances = all.filter(({ state }) => state === 'prepared');
    const [first] = instances;
    if (!first) return [];
    const units = instances.map((instance) => placeOf(instance).unit);
    const host = await gatherFacts(session, SCRIPTS.lookConformanceArbiter, this.clock, arbiterProbe, units);
    const hasRules = instances.some(({ firewalled, redirect }) => firewalled || redirect !== null);
    const hostSeen = await this.hostSeen(arbiter, host, qnetdJob('prove-arbiter', arbiter.id, first.customerId));
    const checked = [...runChecks(arbiterChecks(hasRules), arbiter.name, hostSeen)];
    const tests = await this.tests.of(this.database.read, instances);
    for (const instance of instances) {
      const subject = `${arbiter.name}:${instance.port}`;
      const checks = instanceChecks(instance);
      checked.push(...runChecks(checks, subject, await this.instanceSeen(arbiter, instance, host, session)));
      checked.push(...(await this.checkRevocations(instance, subject, session)));
      checked.push(...(await this.oldHosts.run(arbiter, instance, subject)));
      for (const test of tests.filter(({ instanceId }) => instanceId === instance.id)) {
        const repeat = qnetdJob(test.kind, arbiter.id, instance.customerId);
        checked.push(...runChecks([TEST_CHECKS[test.kind]], subject, { seen: { ...test, repeat } }));
      }
    }
    return [...checked, ...(await this.checkCopy(arbiter))];
  }

  private async checkCopy({ id, name }: Arbiter): Promise<readonly CheckedNow[]> {
    const pair = await this.standby.pair();
    if (pair?.arbiter.id !== id) return [];
    const { testedAt, finding } = pair.copy;
    return testedAt === null ? [] : runChecks([COPY_CHECK], name, { seen: { testedAt, finding } });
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

  private async hostSeen({ name }: Arbiter, host: Found<ArbiterProbe>, update: Action): Promise<Probed<ArbiterSeen>> {
    if (!('facts' in host)) return host;
    const probe = host.facts;
    const keys: NamedKey[] = (probe.keys?.keys ?? []).map((key) => ({
      ...key,
      fingerprint: fingerprintOfKey(key.blob),
    }));
    const fingerprints = [...new Set(keys.map(({ fingerprint }) => fingerprint))];
    const named = [...new Set(keys.flatMap(({ comment }) => nodeInComment(comment) ?? []))];
    const [customerKeys, nodeNames] = await Promise.all([
      this.results.customersKeys(this.database.read, fingerprints),
      this.results.nodesNamed(this.database.read, named),
    ]);
    return { seen: { name, probe, keys, customerKeys: new Set(customerKeys), nodeNames: new Set(nodeNames), update } };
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
