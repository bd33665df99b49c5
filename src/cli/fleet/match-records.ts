import type { Customer } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { quoted } from '../find.ts';
import { pathOf } from '../find.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Fleet } from './fleet-file.ts';
import { clustersByCustomer, confirmedKey, type FleetState } from './fleet-state.ts';

/* People add an entry by copying another one. These checks catch what they forgot to change, so that two things never become one. */

type FleetCustomer = Fleet['customers'][number];
type Matches = readonly (readonly [FleetCustomer, Customer | undefined])[];

/** A function that returns the position at which it has seen a key first. */
const firstPositions = (): ((key: string, at: number) => number) => {
  const positions = new Map<string, number>();
  return (key, at) => {
    if (!positions.has(key)) positions.set(key, at);
    return positions.get(key) ?? at;
  };
};

const referencesIn = ({ refs = [] }: FleetCustomer): string[] => refs.map(({ system, id }) => `${system}:${id}`);

const requireDistinctReferences = ({ customers, lineOf }: Fleet): void => {
  const firstWith = firstPositions();
  for (const [at, customer] of customers.entries())
    for (const reference of referencesIn(customer)) {
      const first = firstWith(nameKey(reference), at);
      if (first !== at)
        throw wrongUsage(
          `lines ${lineOf('customers', first)} and ${lineOf('customers', at)}: "${customers[first]?.name ?? ''}" and "${customer.name}" ` +
            `both have the reference ${reference}. Give each customer its own.`,
        );
    }
};

/** A customer is recognised by its name or, after a change of name, by a reference. */
const recordOf = (customer: FleetCustomer, line: number, { records, clusters }: FleetState): Customer | undefined => {
  const named = records.customer(customer.name);
  const references = referencesIn(customer).map((reference) => ({ reference, owner: records.customer(reference) }));
  const present = named ?? references.find(({ owner }) => owner)?.owner;
  for (const { reference, owner } of references)
    if (owner && owner !== present)
      throw wrongUsage(
        `line ${line}: "${customer.name}" has the reference ${reference}, which belongs to "${owner.name}". ` +
          'Correct it, or take it from that customer first.',
      );
  if (named || !present || customer.clusters.length === 0) return present;
  const known = clusters.filter(({ customerId }) => customerId === present.id).map(({ name }) => nameKey(name));
  if (known.length === 0 || customer.clusters.some(({ name }) => known.includes(nameKey(name)))) return present;
  throw wrongUsage(
    `line ${line}: "${customer.name}" has the reference of "${present.name}", but none of its clusters. ` +
      'Give a new customer its own reference. To rename the existing one, list its clusters too.',
  );
};

/** Each customer of the file with its record, if it has one. @throws Stop if that is not one to one */
export const matchCustomers = (file: Fleet, state: FleetState): Matches => {
  requireDistinctReferences(file);
  const { customers, lineOf } = file;
  const firstWith = firstPositions();
  return customers.map((customer, at) => {
    const present = recordOf(customer, lineOf('customers', at), state);
    const first = present ? firstWith(present.id, at) : at;
    if (first === at) return [customer, present];
    throw wrongUsage(
      `lines ${lineOf('customers', first)} and ${lineOf('customers', at)}: "${customers[first]?.name ?? ''}" and "${customer.name}" ` +
        `would both be the existing customer "${present?.name ?? ''}". Give each its own name and references.`,
    );
  });
};

/** @throws Stop if a new arbiter has the address of another one */
export const requireDistinctArbiters = ({ arbiters, lineOf }: Fleet, { records }: FleetState): void => {
  const firstWith = firstPositions();
  for (const [at, { name, address, sshPort = 22 }] of arbiters.entries()) {
    if (records.arbiters.some((one) => nameKey(one.name) === nameKey(name))) continue;
    const twin = records.arbiters.find((one) => one.address === address && one.sshPort === sshPort);
    if (twin)
      throw wrongUsage(
        `line ${lineOf('arbiters', at)}: the arbiter at ${address} is called "${twin.name}", not "${name}". To rename it: umpire rename ${quoted(twin.name)} ${quoted(name)}`,
      );
    const first = firstWith(`${address} ${sshPort}`, at);
    if (first !== at)
      throw wrongUsage(
        `lines ${lineOf('arbiters', first)} and ${lineOf('arbiters', at)}: the arbiters "${arbiters[first]?.name ?? ''}" and "${name}" ` +
          `both have the address ${address}.`,
      );
  }
};

/** @throws Stop if a new cluster has a host of another one. Without its key, an address may mean another host behind each router. */
export const requireDistinctNodes = ({ customers, lineOf }: Fleet, matches: Matches, state: FleetState): void => {
  const hostOf = (address: string, sshPort: number, hostKey: string | undefined): string =>
    `${address} ${sshPort} ${hostKey ?? ''}`;
  const owners = new Map(
    state.clusters.flatMap((cluster) =>
      cluster.nodes.map(
        (node) => [hostOf(node.address, node.sshPort, confirmedKey(state, node)), pathOf(cluster)] as const,
      ),
    ),
  );
  const recorded = clustersByCustomer(state);
  for (const [at, { name: customerName, clusters }] of customers.entries())
    for (const [index, { name, nodes }] of clusters.entries()) {
      const present = recorded.get(matches[at]?.[1]?.id ?? '') ?? [];
      if (present.some((one) => nameKey(one.name) === nameKey(name))) continue;
      for (const [position, { address, sshPort = 22, hostKey }] of nodes.entries()) {
        if (hostKey === undefined) continue;
        const host = hostOf(address, sshPort, hostKey);
        const owner = owners.get(host);
        if (owner !== undefined)
          throw wrongUsage(
            `line ${lineOf('customers', at, 'clusters', index, 'nodes', position)}: ${address} with this host key is a node of ${owner}. ` +
              `Give ${name} the addresses and keys of its own nodes.`,
          );
        owners.set(host, pathOf({ name, customerName }));
      }
    }
};
