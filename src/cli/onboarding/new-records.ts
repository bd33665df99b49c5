import type { Arbiter, Credential, Customer, JumpHost } from '../../../client/umpire.ts';
import { hostLabel, placeOf, type HostLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { nameKey, type Records } from './records.ts';
import type { Wanted } from './survey.ts';

type ArbiterSettings = { name?: string; voteAddress?: string; isolation?: 'shared'; standbyFor?: string };

/** Adds the customers, arbiters and jump hosts that the user names for the first time. Each is created only once. */
export class NewRecords {
  private readonly made = new Map<string, Promise<unknown>>();
  /** The hosts of what was registered, by `placeOf`. */
  private readonly inUse = new Set<string>();

  constructor(
    private readonly session: Session,
    private readonly records: Records,
    private readonly trust: Trust,
  ) {}

  /** Also gives a known customer the reference that it lacks. */
  async customer({ customer: name, reference }: Wanted, known: Customer | undefined): Promise<Customer> {
    const { customers } = this.session.umpire;
    const customer =
      known ??
      (await this.once(`customer ${nameKey(name)}`, async () => {
        const added = await customers.create({ name, externalRefs: reference ? [reference] : [] });
        this.records.customers.push(added);
        return added;
      }));
    if (!reference || customer.externalRefs.some(({ system }) => system === reference.system)) return customer;
    const externalRefs = [...customer.externalRefs, reference];
    return this.once(`reference ${customer.id}`, () => customers.update(customer, { externalRefs }));
  }

  use(hosts: readonly HostLogin[]): void {
    for (const host of hosts) this.inUse.add(placeOf(host));
  }

  /** Whether a host belongs to something that this command has registered. */
  isInUse(host: HostLogin): boolean {
    return this.inUse.has(placeOf(host));
  }

  arbiter(host: PinnedHost, { name = host.address, ...more }: ArbiterSettings = {}): Promise<Arbiter> {
    return this.once(`arbiter ${host.fingerprint}`, async () => {
      const credential = await this.providerCredential(host.user);
      await this.trust.letIn(host, credential);
      const arbiter = await this.session.umpire.arbiters.create({ name, ...hostFields(host, credential), ...more });
      this.use([host]);
      return arbiter;
    });
  }

  jumpHost(host: PinnedHost, wanted: Wanted, known: Customer | undefined): Promise<JumpHost> {
    return this.once(`jump host ${nameKey(known?.name ?? wanted.customer)} ${placeOf(host)}`, async () => {
      const { credentials, jumpHosts } = this.session.umpire;
      const { id: customerId } = await this.customer(wanted, known);
      const credential = await credentials.defaultFor({ customerId, user: host.user });
      const jumpHost = await jumpHosts.create({ name: hostLabel(host), customerId, ...hostFields(host, credential) });
      this.use([host]);
      await this.trust.letIn(host, credential);
      return jumpHost;
    });
  }

  async providerCredential(user: string): Promise<Credential> {
    return this.once(`credential ${user}`, () => this.records.providerCredential(this.session.umpire, user));
  }

  private once<Thing>(key: string, make: () => Promise<Thing>): Promise<Thing> {
    return this.made.getOrInsertComputed(key, make) as Promise<Thing>;
  }
}
