import type { Cluster, Node } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Comparison } from './comparison.ts';
import type { FleetCluster, FleetHost } from './fleet-file.ts';
import { confirmedKey } from './fleet-state.ts';

export const compareCluster = (
  fleet: Comparison,
  customer: string,
  { name, kind, nodes, onboarded, ...wanted }: FleetCluster,
  ofCustomer: readonly Cluster[],
): void => {
  const { clusters } = fleet.session.umpire;
  const what = `cluster ${customer}/${name}`;
  const owner = fleet.named('customer', customer);
  const arbiter = ofCustomer.find((one) => one.arbiterId === wanted.arbiter)
    ? { id: wanted.arbiter }
    : fleet.named('arbiter', wanted.arbiter);
  const present = ofCustomer.find((one) => nameKey(one.name) === nameKey(name));
  const create = () => {
    const credentials = nodes.map(({ credential }) => fleet.credentialOfNew(credential, customer));
    const routes = nodes.map(({ via }) => fleet.routeNamed(via, customer));
    const listed = () =>
      Promise.all(
        nodes.map(async ({ address, sshPort, hostKey }, at) => ({
          address,
          sshPort,
          via: routes[at]?.id,
          hostKeyFingerprint: hostKey,
          credentialId: await credentials[at]?.(),
        })),
      );
    return fleet.add(what, async () =>
      clusters.create({ customerId: owner.id, arbiterId: arbiter.id, name, kind, nodes: await listed() }),
    );
  };
  if (present) compareNodes(fleet, what, present, { name, kind, nodes, onboarded, ...wanted }, customer);
  if (present && present.arbiterId !== arbiter.id) {
    if (present.state !== 'onboarded')
      throw wrongUsage(`The ${what} is registered for another arbiter. Onboard it there first, or delete it.`);
    fleet.toMove.push({ cluster: present, arbiter });
    fleet.changes.push({ action: 'job', what, details: `move to ${wanted.arbiter}` });
  }
  const cluster = present ?? create();
  fleet.known.set(nameKey(what), cluster);
  if (!onboarded || present?.state === 'onboarded') return;
  fleet.toOnboard.push(cluster);
  fleet.changes.push({ action: 'job', what, details: 'onboard' });
};

/** A node is recognised by its address, port and route or, if these have changed, by its host key. */
const compareNodes = (
  fleet: Comparison,
  what: string,
  present: Cluster,
  { kind, nodes, onboarded }: FleetCluster,
  customer: string,
): void => {
  if (onboarded === false && present.state === 'onboarded')
    throw wrongUsage(`The ${what} is onboarded. A file never takes a vote away: use "umpire offboard".`);
  const pairs = nodes.map((node) => {
    const alike = present.nodes.filter(
      ({ address, sshPort }) => address === node.address && sshPort === (node.sshPort ?? sshPort),
    );
    const route = fleet.routeNamed(node.via, customer);
    const byAddress = alike.length > 1 ? alike.find(({ via }) => via === route.id) : alike[0];
    return [
      node,
      byAddress ??
        present.nodes.find((one) => node.hostKey !== undefined && confirmedKey(fleet.state, one) === node.hostKey),
    ] as const;
  });
  if (
    kind !== present.kind ||
    nodes.length !== present.nodes.length ||
    new Set(pairs.flatMap(([, one]) => one ?? [])).size !== nodes.length
  )
    throw wrongUsage(
      `The ${what} is on record as ${present.kind} with the nodes ${present.nodes.map(({ address }) => address).join(', ')}. If it has changed, run "umpire reconcile" first.`,
    );
  for (const [node, one] of pairs as (readonly [FleetHost, Node])[]) {
    const change = fleet.hostChange(node, one, customer);
    // Each change of a node gives the cluster a new version, which the client has just read.
    const isFirst = !fleet.changes.some((earlier) => earlier.what.endsWith(` of ${what}`));
    fleet.change(`node ${one.address} of ${what}`, change, () =>
      fleet.session.umpire.clusters.updateNode(isFirst ? present : present.id, one.id, change.body()),
    );
  }
};
