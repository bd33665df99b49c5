import type { Arbiter, Credential, Customer, JumpHost, Umpire } from '../../../client/umpire.ts';
import { closestTo } from '../../kernel/closest.ts';
import { folded, nameKey } from '../../kernel/folded.ts';
import { wrongUsage } from '../exit.ts';
import { configuredLoginIn, hostFields, hostLabel, loginIn, placeOf, type HostLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';

/** A cluster as a person describes it: on the command line, or in a row of a spreadsheet. */
export interface Wanted {
  /** Where it was said, for messages: "line 7". */
  readonly where: string;
  readonly customer: string;
  readonly reference?: { readonly system: string; readonly id: string };
  readonly arbiter?: string;
  readonly credential?: string;
  /** The name or the address of the jump host that leads to the nodes. */
  readonly via?: string;
  readonly name?: string;
  /** At least one of its nodes, unless they are to connect through a tunnel. */
  readonly nodes: readonly HostLogin[];
  readonly hostKeys?: readonly string[];
  /** Who gets the customer's monthly summary. */
  readonly summaryTo?: readonly string[];
}

export { nameKey };

export const referencesOf = ({ externalRefs }: Customer): string[] =>
  externalRefs.map(({ system, id }) => `${system}:${id}`);

/** `psa:4711` */
export const referenceIn = (text: string): { system: string; id: string } => {
  const [, system, id] = /^([a-z0-9][a-z0-9-]*):\s*(.+)$/i.exec(text.trim()) ?? [];
  if (system === undefined || id === undefined)
    throw wrongUsage(`"${text}" does not name its system. Write it like psa:${text}`);
  return { system: system.toLowerCase(), id };
};

const onlyOne = <Thing>(found: readonly Thing[], what: string): Thing | undefined => {
  if (found.length > 1) throw wrongUsage(`There are several ${what}. Rename one of them.`);
  return found[0];
};

/** The customers, arbiters and credentials that the service has, read once. */
export class Records {
  private constructor(
    readonly customers: Customer[],
    readonly arbiters: Arbiter[],
    readonly credentials: Credential[],
  ) {}

  static async of({ customers, arbiters, credentials }: Umpire): Promise<Records> {
    return new Records(
      ...(await Promise.all([
        Array.fromAsync(customers.all()),
        Array.fromAsync(arbiters.all()),
        Array.fromAsync(credentials.all()),
      ])),
    );
  }

  /** By its whole name, a reference or its id. */
  customer(text: string): Customer | undefined {
    const names = (one: Customer): string[] => [one.name, one.id, ...referencesOf(one)].map(nameKey);
    const found = this.customers.filter((one) => names(one).includes(nameKey(text)));
    return onlyOne(found, `customers called "${text}"`);
  }

  /** A customer on record whose name is so like a new one that it may be meant. */
  namesake(name: string): string | undefined {
    const text = folded(name);
    const names = this.customers.map((one) => one.name);
    const close = closestTo(text, names.map(folded), text.length > 5 ? 2 : 0);
    return names.find(
      (one) => folded(one) === close || folded(one).startsWith(`${text} `) || text.startsWith(`${folded(one)} `),
    );
  }

  customerOf({ customer: name, reference }: Wanted): Customer | undefined {
    const byName = name ? this.customer(name) : undefined;
    const byReference = reference ? this.customer(`${reference.system}:${reference.id}`) : undefined;
    if (byReference && byName !== byReference)
      throw wrongUsage(
        `${reference?.system ?? ''}:${reference?.id ?? ''} is the reference of "${byReference.name}", not of "${name}".`,
      );
    if (!byName && /^[a-z0-9-]+:\S+$/.test(name)) throw wrongUsage(`No customer has the reference ${name}.`);
    const other =
      byName && !byReference && referencesOf(byName).find((one) => one.startsWith(`${reference?.system ?? ''}:`));
    if (other)
      throw wrongUsage(
        `The customer "${name}" is on record as ${other}, not as ${reference?.id ?? ''}. If it is another customer, give it another name.`,
      );
    return byName;
  }

  arbiterAt(login: HostLogin): Arbiter | undefined {
    return this.arbiters.find((one) => hostLabel(one) === hostLabel(login) && one.via === (login.via ?? null));
  }

  /** By its name, its address or its id. */
  arbiter(text: string): Arbiter | undefined {
    const named = this.arbiters.find(({ id, name }) => id === text || nameKey(name) === nameKey(text));
    if (named) return named;
    const addresses = [loginIn(text)?.address, configuredLoginIn(text)?.address];
    const found = this.arbiters.filter(({ address }) => addresses.includes(address));
    return onlyOne(found, `arbiters at ${text}`);
  }

  /**
   * The customer's own credential comes before the provider's. This is no default for a customer's hosts: the service chooses that.
   * @param user without it, any user, but root first
   */
  credentialFor(customerId: string | null, user: string | undefined, name?: string): Credential | undefined {
    const fitting = this.credentials
      .filter((one) => one.customerId === null || one.customerId === customerId)
      .filter((one) => (name === undefined ? one.user === (user ?? one.user) : nameKey(one.name) === nameKey(name)));
    const rank = (one: Credential): number => 2 * Number(one.customerId === null) + Number(one.user !== 'root');
    // The oldest one, so that the choice stays the same.
    return fitting.toReversed().toSorted((a, b) => rank(a) - rank(b))[0];
  }

  /** The provider's credential for this user, which is generated if there is none. */
  async providerCredential({ credentials }: Umpire, user: string): Promise<Credential> {
    const usual = `umpire (${user})`;
    // Somebody may have given the one with the usual name another user.
    const name = this.credentialFor(null, user, usual) ? `${usual} ${this.credentials.length + 1}` : usual;
    return this.credentialFor(null, user) ?? credentials.create({ name, user, generate: true });
  }
}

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
