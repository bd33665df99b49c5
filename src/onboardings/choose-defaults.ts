import { Injectable } from '@nestjs/common';
import { CustomersStore } from '../customers/customers.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClusterReferences } from '../inventory/clusters/cluster-references.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { isSameEndpoint, type SshEndpoint } from '../inventory/hosts/rules/ssh-endpoint.ts';
import { SshCredentials } from '../inventory/hosts/ssh-credentials.ts';
import type { Caller } from '../kernel/caller.ts';
import { error } from '../kernel/finding.ts';
import { invalid } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import type { NewOnboarding } from './onboardings.schema.ts';

const REFERENCE = /^([a-z0-9][a-z0-9-]*):(\S+)$/;

/** Finds what a new onboarding names, and chooses what it leaves out. */
@Injectable()
export class ChooseDefaults {
  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly references: ClusterReferences,
    private readonly credentials: SshCredentials,
  ) {}

  /** @returns null for a new name */
  async customerId(caller: Caller, { customerId, customer: text = '' }: NewOnboarding): Promise<string | null> {
    const { read } = this.database;
    if (customerId !== undefined) {
      await this.references.requireCustomer(caller, customerId);
      return customerId;
    }
    const [named, namesake] = await this.customers.called(read, caller.scope, text);
    if (namesake) throw invalid(error('onboarding_unclear', 'customer', { reason: 'namesakes' }));
    if (named) return named.id;
    const [, system, id] = REFERENCE.exec(text) ?? [];
    if (system === undefined || id === undefined) return null;
    const referred = await this.customers.findByRef(read, caller.scope, { system, id });
    if (!referred) throw invalid(error('reference_not_found', 'customer', { what: 'customer' }));
    return referred.id;
  }

  /** The cluster that has a node at one of these places. Customers often use the same private addresses, so only their own count. */
  async clusterAt(
    { scope }: Caller,
    customerId: string,
    places: readonly SshEndpoint[],
  ): Promise<ClusterWithNodes | null> {
    const isNamed = (node: SshEndpoint): boolean => places.some((place) => isSameEndpoint(place, node));
    const clusters = places.length > 0 ? await this.clusters.ofCustomer(this.database.read, scope, customerId) : [];
    return clusters.find(({ nodes }) => nodes.some(isNamed)) ?? null;
  }

  /** @throws a refusal unless exactly one arbiter fits */
  async arbiterId(caller: Caller, customerId: string | null, named: string | undefined): Promise<string> {
    const [only, another] = await this.arbiterIds(caller, customerId, named);
    if (only !== undefined && another === undefined) return only;
    const hasChoice = only !== undefined || caller.scope.kind === 'customer';
    throw invalid(error('onboarding_unclear', 'arbiterId', { reason: hasChoice ? 'arbiters' : 'no-arbiter' }));
  }

  /** The named one, or else those of the customer's other clusters, or else all. A customer's token sees no others. */
  async arbiterIds({ scope }: Caller, customerId: string | null, named: string | undefined): Promise<string[]> {
    const { read } = this.database;
    if (named !== undefined) {
      const arbiter = await this.arbiters.find(read, EVERYTHING, named);
      if (arbiter?.standbyFor === null) return [named];
      throw invalid(error('reference_not_found', 'arbiterId', { what: 'arbiter' }));
    }
    const clusters = customerId === null ? [] : await this.clusters.ofCustomer(read, scope, customerId);
    if (clusters.length > 0) return [...new Set(clusters.map(({ arbiterId }) => arbiterId))];
    const all = scope.kind === 'all' ? await this.arbiters.all(read) : [];
    return all.filter(({ standbyFor }) => standbyFor === null).map(({ id }) => id);
  }

  async credentialId(caller: Caller, customerId: string, { credentialId, user }: NewOnboarding): Promise<string> {
    if (credentialId !== undefined) return this.references.credential(caller, customerId, credentialId);
    return (await this.credentials.defaultFor(caller, customerId, user)).id;
  }
}

/** As in a discovery, the jump host of the first node also serves the others. */
export const placesOf = (nodes: readonly SshEndpoint[] = []): Required<SshEndpoint>[] =>
  nodes.map(({ address, sshPort, via = nodes[0]?.via ?? null }) => ({ address, sshPort, via }));
