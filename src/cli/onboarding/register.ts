import type { Arbiter, Cluster, Credential, Customer, Discovery, NewDiscovery } from '../../../client/umpire.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { hostLabel } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { aFewAtOnce } from './a-few-at-once.ts';
import { nameKey, type Records } from './records.ts';
import { isRecorded, type Surveyed } from './survey.ts';

/** A cluster as its first node describes it. */
export interface Discovered {
  readonly asked: NewDiscovery;
  readonly arbiter: Arbiter;
  readonly credential: Credential;
  readonly discovery: Discovery;
  readonly hosts: readonly PinnedHost[];
  /** The nodes whose addresses were not known before. */
  readonly unforeseen: readonly PinnedHost[];
}

/** Puts clusters on record, together with whatever else they need there. Each thing is created only once. */
export class Registrar {
  private readonly made = new Map<string, Promise<unknown>>();

  constructor(
    private readonly session: Session,
    private readonly records: Records,
    private readonly trust: Trust,
  ) {}

  /** Lets the service in to the nodes whose keys are trusted, and asks the first of them about the cluster. */
  async discover({ wanted, hosts, ...surveyed }: Surveyed): Promise<Discovered> {
    const [{ user, address, sshPort }] = hosts as [PinnedHost];
    const customer = surveyed.customer ?? (await this.customer(wanted.customer, wanted.reference));
    await this.addReference(customer, wanted.reference);
    const credential = await this.credential(customer.id, user, wanted.credential);
    const arbiter = isRecorded(surveyed.arbiter) ? surveyed.arbiter : await this.arbiter(surveyed.arbiter);
    await aFewAtOnce(hosts, (host) => this.trust.letIn(host, credential));
    const asked = {
      customerId: customer.id,
      address,
      sshPort,
      credentialId: credential.id,
      hostKeys: hosts.map(({ fingerprint }) => fingerprint),
    };
    const discovery = await this.trust.withAccess(hosts, () => this.session.umpire.clusters.discover(asked));
    if (wanted.name !== undefined && nameKey(wanted.name) !== nameKey(discovery.name))
      throw wrongUsage(
        `The cluster of ${address} is called "${discovery.name}", not "${wanted.name}". Correct the name or the address.`,
      );
    const keys = discovery.nodes.map(({ hostKey }) => hostKey.fingerprint);
    const stranger = hosts
      .slice(0, wanted.nodes.length)
      .find((host) => !keys.includes(host.fingerprint) && wanted.nodes.some((node) => node.address === host.address));
    if (stranger)
      throw wrongUsage(
        `${hostLabel(stranger)} is not a node of the cluster "${discovery.name}", to which ${address} belongs.`,
      );
    const unknown = discovery.nodes.filter(({ hostKey }) => hostKey.status !== 'confirmed');
    const unforeseen = (await Promise.all(unknown.map((node) => this.trust.scan({ ...node, user })))).flatMap(
      (host) => host ?? [],
    );
    return { asked, arbiter, credential, discovery, hosts, unforeseen };
  }

  /** Several rows can describe the same cluster, for example one for each node. */
  register({ asked, arbiter, credential, discovery, hosts, unforeseen }: Discovered): Promise<Cluster> {
    const { clusters } = this.session.umpire;
    const keys = discovery.nodes.flatMap(({ hostKey }) => hostKey.fingerprint ?? []);
    const registering = this.once(`cluster ${keys.toSorted().join()}`, async () => {
      const twin = discovery.findings.find(({ code }) => code === 'node_in_two_clusters')?.params['clusterId'];
      if (typeof twin === 'string') return clusters.get(twin);
      await aFewAtOnce(unforeseen, (host) => this.trust.letIn(host, credential));
      const hostKeys = [...hosts, ...unforeseen]
        .filter((host) => this.trust.has(host))
        .map(({ fingerprint }) => fingerprint);
      return clusters.create({
        ...asked,
        arbiterId: arbiter.id,
        hostKeys: hostKeys.filter((key) => keys.includes(key)),
      });
    });
    return registering.then((cluster) => {
      if (cluster.customerId === asked.customerId) return cluster;
      throw new Stop(
        EXIT.no,
        'node_in_two_clusters',
        `${asked.address} is a node of ${cluster.name}, which belongs to "${cluster.customerName ?? ''}".`,
      );
    });
  }

  arbiter(
    host: PinnedHost,
    { name = host.address, ...more }: { name?: string; isolation?: 'shared'; standbyFor?: string } = {},
  ): Promise<Arbiter> {
    return this.once(`arbiter ${host.fingerprint}`, async () => {
      const { address, sshPort, fingerprint: hostKeyFingerprint } = host;
      const credential = await this.credential(null, host.user);
      await this.trust.letIn(host, credential);
      return this.session.umpire.arbiters.create({
        name,
        address,
        sshPort,
        hostKeyFingerprint,
        credentialId: credential.id,
        ...more,
      });
    });
  }

  private customer(name: string, reference: Surveyed['wanted']['reference']): Promise<Customer> {
    return this.once(`customer ${nameKey(name)}`, () =>
      this.session.umpire.customers.create({ name, externalRefs: reference ? [reference] : [] }),
    );
  }

  private async addReference(customer: Customer, reference: Surveyed['wanted']['reference']): Promise<void> {
    if (!reference || customer.externalRefs.some(({ system }) => system === reference.system)) return;
    const externalRefs = [...customer.externalRefs, reference];
    await this.once(`reference ${customer.id}`, () => this.session.umpire.customers.update(customer, { externalRefs }));
  }

  private async credential(customerId: string | null, user: string, name?: string): Promise<Credential> {
    const create = () => this.session.umpire.credentials.create({ name: `umpire (${user})`, user, generate: true });
    return this.records.credentialFor(customerId, user, name) ?? this.once(`credential ${user}`, create);
  }

  private once<Thing>(key: string, make: () => Promise<Thing>): Promise<Thing> {
    if (!this.made.has(key)) this.made.set(key, make());
    return this.made.get(key) as Promise<Thing>;
  }
}
