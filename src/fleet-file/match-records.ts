import { nameKey } from '../kernel/folded.ts';
import { quoted } from '../kernel/shell-word.ts';
import type { Comparison } from './comparison.ts';
import type { FleetEntry, Fleet, FleetCluster } from './fleet-file.schema.ts';
import type { StoredCustomer } from './fleet-state.ts';

/* People add an entry by copying another one. These checks catch what they forgot to change, so that two things never become one. */

type FleetCustomer = FleetEntry<'customers'>;

/** A function that refuses the current entry if an earlier one had the same key. */
export const onlyOnce = (fleet: Comparison) => {
  const firsts = new Map<string, { entry: string; name: string }>();
  return (key: string, name: string, clash: (firstName: string) => string): void => {
    const first = firsts.getOrInsert(key, { entry: fleet.entry, name });
    if (first.entry !== fleet.entry) throw fleet.refusal(clash(first.name), first.entry);
  };
};

/** A customer is recognised by its name. After a change of name, and among namesakes, it is recognised by a reference. */
const recordOf = (fleet: Comparison, customer: FleetCustomer, isRepeated: boolean): StoredCustomer | undefined => {
  const { customers } = fleet.state;
  const { id, name, refs = [], clusters = [] } = customer;
  const namesakes = customers.called(null, name);
  const isUnclear = id === undefined && (isRepeated || namesakes.length > 1);
  const named = isUnclear ? undefined : fleet.stored(customers, undefined, customer);
  const references = refs.map((reference) => ({
    reference,
    owner: customers.called(null, reference).find((one) => one.refs.map(nameKey).includes(nameKey(reference))),
  }));
  const present = named ?? references.find(({ owner }) => owner)?.owner;
  if (isUnclear && !present && [{ refs }, ...namesakes].some((one) => one.refs.length === 0))
    throw fleet.refusal(`There are several customers called "${name}". Give each its own name or reference.`);
  for (const { reference, owner } of references)
    if (owner && owner !== present)
      throw fleet.refusal(
        `"${name}" has the reference ${reference}, which belongs to "${owner.name}". Correct it, or take it from that customer first.`,
      );
  if (named || !present || namesakes.includes(present) || clusters.length === 0) return present;
  const isKnown = (cluster: FleetCluster): boolean => fleet.state.clusters.called(present.id, cluster.name).length > 0;
  if (fleet.state.clustersOf(present.id).length === 0 || clusters.some(isKnown)) return present;
  throw fleet.refusal(
    `"${name}" has the reference of "${present.name}", but none of its clusters. ` +
      'Give a new customer its own reference. To rename the existing one, list its clusters too.',
  );
};

/** The record of each customer of the file, if it has one. @throws a refusal if that is not one to one */
export const matchCustomers = (fleet: Comparison, { customers = [] }: Fleet) => {
  const once = onlyOnce(fleet);
  fleet.each('customers', customers, ({ name, refs = [] }) => {
    for (const reference of refs)
      once(
        nameKey(reference),
        name,
        (first) => `"${first}" and "${name}" both have the reference ${reference}. Give each customer its own.`,
      );
  });
  const byName = Map.groupBy(customers, ({ name }) => nameKey(name));
  const matches = new Map<FleetCustomer, StoredCustomer>();
  fleet.each('customers', customers, (customer) => {
    const { name } = customer;
    const present = recordOf(fleet, customer, byName.get(nameKey(name))?.length !== 1);
    if (!present) return;
    once(
      present.id,
      name,
      (first) =>
        `"${first}" and "${name}" would both be the existing customer "${present.name}". Give each its own name and references.`,
    );
    matches.set(customer, present);
  });
  return matches;
};

/** @throws a refusal if a new arbiter has the address of another one */
export const requireDistinctArbiters = (fleet: Comparison, file: Fleet): void => {
  const { arbiters } = fleet.state;
  const once = onlyOnce(fleet);
  fleet.each('arbiters', file.arbiters, (arbiter) => {
    if (fleet.stored(arbiters, undefined, arbiter)) return;
    const { name, address, sshPort = 22 } = arbiter;
    const twin = arbiters.all.find((one) => one.address === address && one.sshPort === sshPort);
    if (twin)
      throw fleet.refusal(
        `the arbiter at ${address} is called "${twin.name}", not "${name}". To rename it: umpire rename ${quoted(twin.name)} ${quoted(name)}`,
      );
    once(
      `${address} ${sshPort}`,
      name,
      (first) => `the arbiters "${first}" and "${name}" both have the address ${address}.`,
    );
  });
};

/** A function that refuses a new cluster with a host of another one. Without its key, an address may mean another host behind each router. */
export const distinctNodes = (fleet: Comparison) => {
  const { state } = fleet;
  const owners = new Map<string, string>();
  for (const { customerId, name, nodes } of state.clusters.all)
    for (const node of nodes)
      owners.set(
        `${node.address} ${node.sshPort} ${state.confirmedKey(node)}`,
        `${state.customers.withId(customerId)?.name}/${name}`,
      );
  return (customer: string, { name, nodes }: FleetCluster): void =>
    fleet.each('nodes', nodes, ({ address, sshPort = 22, hostKey }) => {
      if (hostKey === undefined) return;
      const host = `${address} ${sshPort} ${hostKey}`;
      const owner = owners.get(host);
      if (owner !== undefined)
        throw fleet.refusal(
          `${address} with this host key is a node of ${owner}. Give ${name} the addresses and keys of its own nodes.`,
        );
      owners.set(host, `${customer}/${name}`);
    });
};
