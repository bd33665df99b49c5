import type { Arbiter, JumpHost, Node } from '../../../client/umpire.ts';
import { pathOf } from '../find.ts';
import { referencesOf } from '../onboarding/records.ts';
import { clustersByCustomer, confirmedKey, routeName, type FleetState } from './fleet-state.ts';

const byName = <Thing extends { name: string }>(things: readonly Thing[]): Thing[] =>
  things.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));

/** The fleet in the form that `apply` reads, in a stable order. It has no private key and no secret. */
export const exportFleet = (state: FleetState): object => {
  const { records, windows, webhooks } = state;
  const clusters = clustersByCustomer(state);
  const customerNames = new Map(records.customers.map(({ id, name }) => [id, name]));
  const hostOf = (host: Arbiter | JumpHost | Node) => ({
    address: host.address,
    sshPort: host.sshPort === 22 ? undefined : host.sshPort,
    via: 'via' in host ? routeName(state, host.via) : undefined,
    credential: host.credentialName ?? undefined,
    hostKey: confirmedKey(state, host),
  });
  const jumpHosts = byName(state.jumpHosts).map((jumpHost) => ({
    name: jumpHost.name,
    customer: jumpHost.customerName ?? undefined,
    ...hostOf(jumpHost),
  }));
  return {
    credentials: byName(records.credentials).map(({ name, user, customerName, isShared }) => ({
      name,
      user,
      customer: customerName ?? undefined,
      shared: isShared || undefined,
    })),
    jumpHosts: jumpHosts.length > 0 ? jumpHosts : undefined,
    arbiters: byName(records.arbiters).map((arbiter) => ({
      name: arbiter.name,
      ...hostOf(arbiter),
      voteAddress: arbiter.voteAddress ?? undefined,
      isolation: arbiter.isolation,
      standbyFor: arbiter.standbyForName ?? undefined,
    })),
    customers: byName(records.customers).map((customer) => ({
      name: customer.name,
      refs: referencesOf(customer),
      requiresApproval: customer.requiresApproval,
      clusters: byName(clusters.get(customer.id) ?? []).map(
        ({ name, arbiterName, arbiterId, kind, state: stage, nodes }) => ({
          name,
          arbiter: arbiterName ?? arbiterId,
          kind,
          onboarded: stage === 'onboarded',
          nodes: nodes.map(hostOf),
        }),
      ),
    })),
    maintenanceWindows: windows.toReversed().map(({ clusterName, customerId, arbiterName, from, to, reason }) => {
      const customerName = customerNames.get(customerId ?? '');
      const subject = clusterName
        ? { cluster: pathOf({ name: clusterName, customerName }) }
        : arbiterName
          ? { arbiter: arbiterName }
          : { customer: customerName };
      return { ...subject, from, to, reason };
    }),
    webhooks: byName(webhooks ?? []).map(
      ({ name, format, options, customerName, events, state: stage, monthlyTest }) => ({
        name,
        format: format === 'umpire' ? undefined : format,
        options:
          Object.keys(options).length === 0 ? undefined : { ...options, template: JSON.stringify(options.template) },
        customer: customerName ?? undefined,
        events: events ?? undefined,
        enabled: stage === 'active',
        monthlyTest: monthlyTest || format === 'teams' ? monthlyTest : undefined,
      }),
    ),
  };
};
