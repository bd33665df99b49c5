import type { WebhookWithUrl } from '../delivery/webhook.entity.ts';
import type { SshCredential } from '../inventory/hosts/ssh-credential.entity.ts';
import { nameKey } from '../kernel/folded.ts';
import type { FleetRows } from './fleet-state.store.ts';

export type StoredCustomer = FleetRows['customers'][number];
export type StoredCluster = FleetRows['clusters'][number];

export interface StoredHost {
  readonly address: string;
  readonly sshPort: number;
  readonly via?: string | null;
  readonly credentialId: string;
  readonly hostKeyId: string;
}

export interface Named {
  readonly id: string;
  readonly name: string;
  readonly customerId?: string | null;
}

/** Finds records in constant time. Each customer has its own names, and so has the provider, whose id is null. */
export class ByName<Thing extends Named> {
  readonly all: Thing[] = [];
  private readonly ids = new Map<string, Thing>();
  private readonly names = new Map<string, Thing[]>();

  constructor(things: readonly Thing[] = []) {
    for (const thing of things) this.add(thing);
  }

  add(thing: Thing, names: readonly string[] = [thing.name]): void {
    this.all.push(thing);
    this.ids.set(thing.id, thing);
    for (const name of new Set([thing.id, ...names].map(nameKey)))
      this.names.getOrInsert(`${thing.customerId ?? null} ${name}`, []).push(thing);
  }

  withId(id: string | null | undefined): Thing | undefined {
    return this.ids.get(id ?? '');
  }

  /** By their name or their id. */
  called(customerId: string | null, name: string): readonly Thing[] {
    return this.names.get(`${customerId} ${nameKey(name)}`) ?? [];
  }

  hasNamesake({ customerId = null, name }: Thing): boolean {
    return this.called(customerId, name).length > 1;
  }
}

/** Everything that a fleet file describes, as far as the caller may see it. */
export class FleetState {
  /** Also by their references. */
  readonly customers = new ByName<StoredCustomer>();
  readonly credentials: ByName<SshCredential>;
  readonly jumpHosts: ByName<FleetRows['jumpHosts'][number]>;
  readonly arbiters: ByName<FleetRows['arbiters'][number]>;
  readonly clusters: ByName<StoredCluster>;
  readonly webhooks: ByName<WebhookWithUrl>;
  private readonly clustersByCustomer: ReadonlyMap<string, StoredCluster[]>;
  private readonly confirmedKeys = new Map<string, string>();

  constructor(
    readonly rows: FleetRows,
    webhooks: readonly WebhookWithUrl[],
  ) {
    for (const customer of rows.customers) this.customers.add(customer, [customer.name, ...customer.refs]);
    this.credentials = new ByName(rows.credentials);
    this.jumpHosts = new ByName(rows.jumpHosts);
    this.arbiters = new ByName(rows.arbiters);
    this.clusters = new ByName(rows.clusters);
    this.webhooks = new ByName(webhooks);
    this.clustersByCustomer = Map.groupBy(rows.clusters, ({ customerId }) => customerId);
    for (const { id, status, fingerprint } of rows.hostKeys)
      if (status === 'confirmed' && fingerprint !== null) this.confirmedKeys.set(id, fingerprint);
  }

  clustersOf(customerId: string): readonly StoredCluster[] {
    return this.clustersByCustomer.get(customerId) ?? [];
  }

  confirmedKey({ hostKeyId }: StoredHost): string | undefined {
    return this.confirmedKeys.get(hostKeyId);
  }

  /** The customer's own credential comes before the provider's, and the oldest first. */
  credentialCalled(customerId: string | null, name: string): SshCredential | undefined {
    return this.credentials.called(customerId, name)[0] ?? this.credentials.called(null, name)[0];
  }

  /** As the file has it: the name of a jump host, or the id of a tunnel. undefined for a direct connection. */
  routeName(customerId: string | null, { via }: StoredHost): string | undefined {
    const jumpHost = this.jumpHosts.withId(via);
    return jumpHost?.customerId === customerId && !this.jumpHosts.hasNamesake(jumpHost)
      ? jumpHost.name
      : (via ?? undefined);
  }
}
