import type { Arbiter, Cluster, Customer } from '../../../client/umpire.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { configuredLoginIn, hostLabel, placesOf, type HostLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';
import { nameKey, type Records, type Wanted } from './records.ts';

/** A wanted cluster, with what the service would choose for it and the host keys that it sees. Nothing is changed yet. */
export interface Surveyed {
  readonly wanted: Wanted;
  /** undefined if it is new. */
  readonly customer: Customer | undefined;
  readonly arbiter: Arbiter | PinnedHost;
  readonly registered: Cluster | undefined;
  /** The nodes that the user named, beginning with the one to discover the others from. Empty if it is registered. */
  readonly hosts: readonly PinnedHost[];
}

export const isRecorded = (arbiter: Arbiter | PinnedHost): arbiter is Arbiter => 'id' in arbiter;

export const hasOtherName = ({ name }: Wanted, found: string): boolean =>
  name !== undefined && nameKey(name) !== nameKey(found);

const unreachable = (host: HostLogin): Stop =>
  new Stop(
    EXIT.no,
    'ssh_unreachable',
    `Umpire gets no answer from SSH at ${hostLabel(host)}. Check the address and the firewalls.`,
  );

export class Survey {
  private readonly newArbiters = new Map<string, Promise<PinnedHost | null>>();

  constructor(
    private readonly session: Session,
    private readonly records: Records,
    private readonly trust: Trust,
  ) {}

  async of(wanted: Wanted): Promise<Surveyed> {
    this.trust.add(wanted.hostKeys ?? []);
    const customer = this.records.customerOf(wanted);
    const { onboardings, clusters } = this.session.umpire;
    const whose = customer ? { customerId: customer.id } : { customer: wanted.customer };
    const { clusterId, arbiterId } = await onboardings.preview({ ...whose, nodes: placesOf(wanted.nodes) });
    if (clusterId === null) {
      const arbiter = await this.arbiterOf(wanted.arbiter ?? arbiterId);
      return { wanted, customer, registered: undefined, arbiter, hosts: await this.hostsOf(wanted, customer) };
    }
    const registered = await clusters.get(clusterId);
    if (hasOtherName(wanted, registered.name))
      throw wrongUsage(
        `${wanted.nodes[0]?.address ?? ''} is on record as a node of ${fullName(registered)}, not of "${wanted.name ?? ''}".`,
      );
    return { wanted, customer, registered, hosts: [], arbiter: await this.arbiterOf(arbiterId) };
  }

  private async arbiterOf(text: string | null): Promise<Arbiter | PinnedHost> {
    const active = this.records.arbiters.filter(({ standbyFor }) => standbyFor === null);
    const known = text === null ? undefined : this.records.arbiter(text);
    if (known) return known;
    const choices = active.length > 0 ? `There are ${active.map(({ name }) => name).join(', ')}.` : 'Give its address.';
    if (text === null) throw wrongUsage(`Choose the arbiter with --arbiter. ${choices}`);
    const login = configuredLoginIn(text);
    if (!login) throw wrongUsage(`No arbiter is called "${text}". ${choices}`);
    const user = login.user ?? this.records.credentialFor(null, undefined)?.user;
    const host = await this.newArbiters.getOrInsertComputed(hostLabel(login), () =>
      this.trust.scan({ ...login, user }),
    );
    if (host) return host;
    throw active.length > 0
      ? wrongUsage(`No arbiter is called "${text}", and no host answers there. ${choices}`)
      : unreachable(login);
  }

  private async hostsOf({ nodes, credential: name }: Wanted, customer: Customer | undefined): Promise<PinnedHost[]> {
    const credential = this.records.credentialFor(customer?.id ?? null, nodes[0]?.user, name);
    if (name !== undefined && !credential) throw wrongUsage(`No credential is called "${name}".`);
    const user = credential?.user ?? nodes[0]?.user;
    return Promise.all(
      nodes.map(async (node) => (await this.trust.scan({ ...node, user })) ?? Promise.reject(unreachable(node))),
    );
  }
}
