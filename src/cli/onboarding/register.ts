import type {
  Arbiter,
  Cluster,
  Credential,
  Customer,
  Discovery,
  Finding,
  JumpHost,
  NewDiscovery,
} from '../../../client/umpire.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { hostLabel, placeOf, type Login } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { aFewAtOnce } from './a-few-at-once.ts';
import { nameKey, type Records } from './records.ts';
import { isRecorded, type Surveyed, type Wanted } from './survey.ts';

/** A cluster as its first node describes it. */
export interface Discovered {
  readonly asked: NewDiscovery;
  readonly arbiter: Arbiter;
  readonly credential: Credential;
  readonly discovery: Discovery;
  readonly hosts: readonly PinnedHost[];
  /** The nodes that the user did not name, and that the first one vouches for. */
  readonly peers: readonly PinnedHost[];
}

const isAt = (one: Login, other: Login): boolean => placeOf(one) === placeOf(other);

/** Puts clusters on record, together with whatever else they need there. Each thing is created only once. */
export class Registrar {
  private readonly made = new Map<string, Promise<unknown>>();
  /** The hosts of what was registered, by `placeOf`. */
  private readonly inUse = new Set<string>();
  private readonly shown = new Set<string>();

  constructor(
    private readonly session: Session,
    private readonly records: Records,
    private readonly trust: Trust,
  ) {}

  /** Lets the service in to the nodes that the user named, and asks the first of them about the cluster. */
  async discover({ wanted, hosts, ...surveyed }: Surveyed): Promise<Discovered> {
    const [{ user, address, sshPort, alias, via, jump }, ...others] = hosts as [PinnedHost, ...PinnedHost[]];
    const customer = surveyed.customer ?? (await this.customer(wanted.customer, wanted.reference));
    await this.addReference(customer, wanted.reference);
    const credential = await this.credential(customer.id, user, wanted.credential);
    const arbiter = isRecorded(surveyed.arbiter) ? surveyed.arbiter : await this.arbiter(surveyed.arbiter);
    await aFewAtOnce(hosts, (host) => this.trust.letIn(host, credential));
    const asked = {
      customerId: customer.id,
      address,
      sshPort,
      via,
      otherNodes:
        others.length > 0 ? others.map((host) => ({ address: host.address, sshPort: host.sshPort })) : undefined,
      credentialId: credential.id,
      hostKeys: hosts.map(({ fingerprint }) => fingerprint),
    };
    const discovery = await this.trust.withAccess(hosts, () => this.session.umpire.clusters.discover(asked));
    if (wanted.name !== undefined && nameKey(wanted.name) !== nameKey(discovery.name))
      throw wrongUsage(
        `The cluster of ${address} is called "${discovery.name}", not "${wanted.name}". Correct the name or the address.`,
      );
    this.showStrangers(discovery.findings);
    const obstacle = discovery.findings.find(({ severity }) => severity === 'error');
    if (obstacle) throw new Stop(EXIT.no, obstacle.code, obstacle.message);
    const unnamed = discovery.nodes.filter((node) => !hosts.some((host) => isAt(host, node)));
    const peers = await Promise.all(unnamed.map((node) => this.pin(node, { user, alias, jump })));
    return { asked, arbiter, credential, discovery, hosts, peers: peers.flatMap((host) => host ?? []) };
  }

  /** Several rows can describe the same cluster, for example one for each node. */
  register(discovered: Discovered): Promise<Cluster> {
    const { asked, discovery, hosts } = discovered;
    const keys = discovery.nodes.flatMap(({ hostKey }) => hostKey.fingerprint ?? []);
    const twin = discovery.findings.find(({ code }) => code === 'node_in_two_clusters')?.params['clusterId'];
    const registering = this.once(`cluster ${discovery.name} ${keys.toSorted().join()}`, () =>
      typeof twin === 'string' ? this.session.umpire.clusters.get(twin) : this.create(discovered),
    );
    return registering.then((cluster) => {
      if (cluster.customerId === asked.customerId) {
        // The user may have named a node by a second address.
        this.use([...hosts, ...cluster.nodes]);
        return cluster;
      }
      throw new Stop(
        EXIT.no,
        'node_in_two_clusters',
        `${asked.address} is a node of ${cluster.name}, which belongs to "${cluster.customerName ?? ''}".`,
      );
    });
  }

  /** Whether a host belongs to something that this command has registered. */
  isInUse(host: Login): boolean {
    return this.inUse.has(placeOf(host));
  }

  arbiter(
    host: PinnedHost,
    {
      name = host.address,
      ...more
    }: { name?: string; voteAddress?: string; isolation?: 'shared'; standbyFor?: string } = {},
  ): Promise<Arbiter> {
    return this.once(`arbiter ${host.fingerprint}`, async () => {
      const { address, sshPort, via, fingerprint: hostKeyFingerprint } = host;
      const credential = await this.credential(null, host.user);
      await this.trust.letIn(host, credential);
      const arbiter = await this.session.umpire.arbiters.create({
        name,
        address,
        sshPort,
        via,
        hostKeyFingerprint,
        credentialId: credential.id,
        ...more,
      });
      this.use([host]);
      return arbiter;
    });
  }

  jumpHost(host: PinnedHost, wanted: Wanted, known: Customer | undefined): Promise<JumpHost> {
    return this.once(`jump host ${nameKey(known?.name ?? wanted.customer)} ${placeOf(host)}`, async () => {
      const { user, address, sshPort, fingerprint: hostKeyFingerprint } = host;
      const { id: customerId } = known ?? (await this.customer(wanted.customer, wanted.reference));
      const credential = await this.credential(customerId, user);
      const jumpHost = await this.session.umpire.jumpHosts.create({
        name: hostLabel(host),
        customerId,
        address,
        sshPort,
        hostKeyFingerprint,
        credentialId: credential.id,
      });
      this.use([host]);
      await this.trust.letIn(host, credential);
      return jumpHost;
    });
  }

  private async create({ asked, arbiter, credential, hosts, peers }: Discovered): Promise<Cluster> {
    await aFewAtOnce(peers, (host) => this.trust.letIn(host, credential));
    const hostKeys = [...hosts, ...peers].filter((host) => this.trust.has(host)).map(({ fingerprint }) => fingerprint);
    const { clusters } = this.session.umpire;
    const cluster = await clusters.create({ ...asked, arbiterId: arbiter.id, hostKeys: [...new Set(hostKeys)] });
    this.showStrangers(cluster.findings);
    // If a peer turned out to be a clone, the service has found the real node at another address, with the same host key.
    const moved = cluster.nodes.filter((node) => ![...hosts, ...peers].some((host) => isAt(host, node)));
    await aFewAtOnce(moved, async ({ address, sshPort, via }) => {
      const host = await this.trust.scan({ user: credential.user, address, sshPort, via, jump: hosts[0]?.jump });
      if (host && peers.some(({ fingerprint }) => fingerprint === host.fingerprint))
        await this.trust.letIn(host, credential);
    });
    return cluster;
  }

  /** @returns null unless the node presents the key that was vouched for */
  private async pin(
    { address, sshPort, via, hostKey }: Discovery['nodes'][number],
    like: Pick<Login, 'user' | 'alias' | 'jump'>,
  ): Promise<PinnedHost | null> {
    if (hostKey.fingerprint === null) return null;
    if (hostKey.status === 'confirmed') this.trust.add([hostKey.fingerprint]);
    const host = await this.trust.scan({ ...like, address, sshPort, via });
    return host?.fingerprint === hostKey.fingerprint ? host : null;
  }

  private showStrangers(findings: readonly Finding[]): void {
    for (const { code, message } of findings) {
      if (code !== 'stranger_at_address' || this.shown.has(message)) continue;
      this.shown.add(message);
      this.session.terminal.say(message);
    }
  }

  private use(hosts: readonly Login[]): void {
    for (const host of hosts) this.inUse.add(placeOf(host));
  }

  private customer(name: string, reference: Surveyed['wanted']['reference']): Promise<Customer> {
    return this.once(`customer ${nameKey(name)}`, async () => {
      const customer = await this.session.umpire.customers.create({ name, externalRefs: reference ? [reference] : [] });
      this.records.customers.push(customer);
      return customer;
    });
  }

  private async addReference(customer: Customer, reference: Surveyed['wanted']['reference']): Promise<void> {
    if (!reference || customer.externalRefs.some(({ system }) => system === reference.system)) return;
    const externalRefs = [...customer.externalRefs, reference];
    await this.once(`reference ${customer.id}`, () => this.session.umpire.customers.update(customer, { externalRefs }));
  }

  private async credential(customerId: string | null, user: string, name?: string): Promise<Credential> {
    const { credentials } = this.session.umpire;
    if (customerId !== null && name === undefined) return credentials.defaultFor({ customerId, user });
    const create = () => credentials.create({ name: `umpire (${user})`, user, generate: true });
    return this.records.credentialFor(customerId, user, name) ?? this.once(`credential ${user}`, create);
  }

  private once<Thing>(key: string, make: () => Promise<Thing>): Promise<Thing> {
    if (!this.made.has(key)) this.made.set(key, make());
    return this.made.get(key) as Promise<Thing>;
  }
}
