import { clusterChange, newCluster } from '../inventory/clusters/clusters.schema.ts';
import { requireProviderForTags } from '../inventory/clusters/rules/tags.ts';
import { hostChange } from '../inventory/hosts/hosts.schema.ts';
import { versionTag } from '../kernel/expected-version.ts';
import { differences, plan, type Comparison, type Known } from './comparison.ts';
import type { FleetCluster, FleetEntry, FleetHost } from './fleet-file.schema.ts';
import type { StoredCluster } from './fleet-state.ts';
import type { HostAccess } from './host-access.ts';
import { distinctNodes } from './match-records.ts';

/** A cluster of the file, with its customer. */
interface Wanted extends FleetCluster {
  readonly what: string;
  readonly owner: Known;
}

export const compareClusters = (
  fleet: Comparison,
  access: HostAccess,
  customers: readonly (readonly [FleetEntry<'customers'>, Known])[],
): void => {
  const requireOwnNodes = distinctNodes(fleet);
  fleet.each('customers', customers, ([customer, owner]) => {
    // A customer's token cannot read arbiters, but knows the ids of those that it uses.
    const usedIds = new Set(fleet.state.clustersOf(owner.id).map(({ arbiterId }) => arbiterId));
    fleet.each('clusters', customer.clusters, (listed) => {
      requireProviderForTags(fleet.caller.scope, listed.tags);
      const wanted = { ...listed, what: `cluster ${customer.name}/${listed.name}`, owner };
      const arbiter = usedIds.has(wanted.arbiter) ? { id: wanted.arbiter } : fleet.arbiter(wanted.arbiter);
      const present = fleet.stored(fleet.state.clusters, owner, wanted);
      if (present) compareCluster(fleet, access, wanted, present, arbiter);
      else requireOwnNodes(customer.name, wanted);
      const cluster = present ?? addCluster(fleet, access, wanted, arbiter);
      if (wanted.onboarded && present?.state !== 'onboarded')
        fleet.jobs.push({ action: 'job', what: wanted.what, details: 'onboard', entry: fleet.entry, cluster });
    });
  });
};

const addCluster = (fleet: Comparison, access: HostAccess, wanted: Wanted, arbiter: Known): Known => {
  const { what, owner, name, kind, tags } = wanted;
  const nodes = wanted.nodes.map((node) => access.ofNew(node, owner));
  const cluster = fleet.add(what, {
    needs: 'operate',
    schema: newCluster,
    body: () => ({ customerId: owner.id, arbiterId: arbiter.id, name, kind, tags, nodes: nodes.map((body) => body()) }),
    send: async (body) => {
      for (const node of body.nodes ?? []) node.credentialId ??= await access.defaultFor(owner.id);
      return (await fleet.use.clusters.register(fleet.caller, body)).cluster;
    },
  });
  plan(fleet.planned.clusters, cluster, name, owner);
  return cluster;
};

const compareCluster = (
  fleet: Comparison,
  access: HostAccess,
  wanted: Wanted,
  present: StoredCluster,
  arbiter: Known,
): void => {
  const { what, tags } = wanted;
  if (wanted.onboarded === false && present.state === 'onboarded')
    throw fleet.refusal(`The ${what} is onboarded. A file never takes a vote away: use "umpire offboard".`);
  const latestVersion = compareNodes(fleet, access, wanted, present);
  fleet.change(what, differences({ tags }, present), {
    needs: 'operate',
    schema: clusterChange,
    body: () => ({ tags }),
    send: (change) => fleet.use.clusters.change(fleet.caller, present.id, versionTag(latestVersion()), change),
  });
  if (present.arbiterId === arbiter.id) return;
  if (present.state !== 'onboarded')
    throw fleet.refusal(`The ${what} is registered for another arbiter. Onboard it there first, or delete it.`);
  const details = `move to ${wanted.arbiter}`;
  fleet.jobs.push({ action: 'job', what, details, entry: fleet.entry, cluster: present, moveTo: arbiter });
};

/** @returns the version of the cluster after those changes that have been made */
const compareNodes = (
  fleet: Comparison,
  access: HostAccess,
  wanted: Wanted,
  present: StoredCluster,
): (() => number) => {
  const { what, owner, kind, nodes } = wanted;
  /** A node is recognised by its address, port and route or, if these have changed, by its host key. */
  const recordOf = ({ address, sshPort, via, hostKey }: FleetHost) => {
    const alike = present.nodes.filter((one) => one.address === address && one.sshPort === (sshPort ?? one.sshPort));
    const routeId = access.route(via, owner).id ?? null;
    const exact = alike.find((one) => one.via === routeId && one.sshPort === (sshPort ?? 22));
    const byKey = present.nodes.find((one) => hostKey !== undefined && fleet.state.confirmedKey(one) === hostKey);
    if (alike.length === 1) return alike[0];
    return byKey && alike.includes(byKey) && via === undefined ? byKey : (exact ?? byKey);
  };
  const pairs = nodes.flatMap((node) => {
    const stored = recordOf(node);
    return stored ? [{ node, stored }] : [];
  });
  const counts = [present.nodes.length, new Set(pairs.map(({ stored }) => stored)).size];
  if (kind !== present.kind || counts.some((count) => count !== nodes.length))
    throw fleet.refusal(
      `The ${what} is on record as ${present.kind} with the nodes ${present.nodes.map(({ address }) => address).join(', ')}. If it has changed, run "umpire reconcile" first.`,
    );
  // Each change of a node gives the cluster a new version.
  let { version } = present;
  fleet.each('nodes', pairs, ({ node, stored }) => {
    const { differing, body } = access.changeOf(node, stored, owner);
    const path = { id: present.id, nodeId: stored.id };
    fleet.change(`node ${stored.address} of ${what}`, differing, {
      needs: 'operate',
      schema: hostChange,
      body,
      send: async (change) =>
        ({ version } = await fleet.use.nodes.change(fleet.caller, path, versionTag(version), change)),
    });
  });
  return () => version;
};
