import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Arbiter, Cluster, HostChange, NewWebhook, Node } from '../../../client/umpire.ts';
import { savedText } from '../../kernel/saved-text.ts';
import { wrongUsage } from '../exit.ts';
import { pathOf } from '../find.ts';
import { nameKey, referencesOf } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { differences, type Change, type Known } from './change.ts';
import type { Fleet, FleetCluster, FleetHost } from './fleet-file.ts';
import { clustersByCustomer, confirmedKey, type FleetState } from './fleet-state.ts';

/** What `apply` would do, in the order in which it can be done. It never deletes anything. */
export class Comparison {
  readonly changes: Change[] = [];
  readonly toOnboard: Known[] = [];
  readonly toMove: { cluster: Cluster; arbiter: Known }[] = [];
  /** By kind and name. */
  private readonly known = new Map<string, Known>();

  /** @param directory of the file, for the paths in it */
  constructor(
    private readonly session: Session,
    private readonly state: FleetState,
    private readonly directory: string,
  ) {
    for (const cluster of state.clusters) this.known.set(nameKey(`cluster ${pathOf(cluster)}`), cluster);
  }

  with(fleet: Fleet): this {
    const clusters = clustersByCustomer(this.state);
    for (const customer of fleet.customers) this.customer(customer);
    for (const credential of fleet.credentials) this.credential(credential);
    for (const arbiter of fleet.arbiters.toSorted(
      (a, b) => Number(Boolean(a.standbyFor)) - Number(Boolean(b.standbyFor)),
    ))
      this.arbiter(arbiter);
    for (const { name, clusters: wanted } of fleet.customers)
      for (const cluster of wanted) this.cluster(name, cluster, clusters.get(this.named('customer', name).id) ?? []);
    for (const window of fleet.maintenanceWindows) this.window(window);
    for (const webhook of fleet.webhooks) this.webhook(webhook);
    return this;
  }

  private named(kind: 'customer' | 'arbiter' | 'cluster', name: string): Known {
    const found =
      this.known.get(nameKey(`${kind} ${name}`)) ?? (kind === 'cluster' ? undefined : this.state.records[kind](name));
    if (found) return found;
    throw wrongUsage(
      `The ${kind} "${name}" is neither in the file nor in the service.${kind === 'cluster' ? ' Write it as customer/name.' : ''}`,
    );
  }

  private add(what: string, create: () => Promise<{ id: string }>, key = what): Known {
    const thing = { id: '' };
    this.known.set(nameKey(key), thing);
    this.changes.push({ action: 'add', what, apply: async () => (thing.id = (await create()).id) });
    return thing;
  }

  private change(what: string, { details }: { details: string }, apply: () => Promise<unknown>): void {
    if (details !== '') this.changes.push({ action: 'change', what, details, apply });
  }

  private customer({ name, refs: externalRefs, requiresApproval }: Fleet['customers'][number]): void {
    const { customers } = this.session.umpire;
    const refs = externalRefs?.map(({ system, id }) => `${system}:${id}`);
    // A reference stays when a customer is renamed.
    const present = [name, ...(refs ?? [])].map((text) => this.state.records.customer(text)).find(Boolean);
    const body = { name, externalRefs, requiresApproval };
    if (!present) return void this.add(`customer ${name}`, () => customers.create(body));
    this.known.set(nameKey(`customer ${name}`), present);
    const differing = differences({ name, refs, requiresApproval }, { ...present, refs: referencesOf(present) });
    this.change(`customer ${name}`, differing, () => customers.update(present, body));
  }

  private credential({ name, user, customer, privateKeyFile }: Fleet['credentials'][number]): void {
    const { umpire, terminal } = this.session;
    const owner = customer === undefined ? undefined : this.named('customer', customer);
    const present = this.state.records.credentials.find(
      (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
    );
    if (present)
      return this.change(`credential ${name}`, differences({ user }, present), () =>
        umpire.credentials.update(present, { user }),
      );
    const key = privateKeyFile
      ? { privateKey: savedText(readFileSync(resolve(this.directory, privateKeyFile))) }
      : { generate: true as const };
    const create = async () => {
      const made = await umpire.credentials.create({ name, user, customerId: owner?.id, ...key });
      if (!privateKeyFile)
        terminal.say(
          `Add this line to ~/.ssh/authorized_keys of ${user} on the hosts of "${name}":\n${made.publicKey}`,
        );
      return made;
    };
    this.add(`credential ${name}`, create, `credential ${customer ?? ''}/${name}`);
  }

  private credentialNamed(name: string | undefined, customer?: string): Known {
    const customerId = customer === undefined ? null : this.named('customer', customer).id;
    const added = (owner: string) =>
      [...this.known].find(([key]) =>
        name === undefined
          ? key.startsWith(nameKey(`credential ${owner}/`))
          : key === nameKey(`credential ${owner}/${name}`),
      )?.[1];
    const found = added(customer ?? '') ?? this.state.records.credentialFor(customerId, undefined, name) ?? added('');
    if (!found)
      throw wrongUsage(
        `The credential${name ? ` "${name}"` : ' for the hosts'} is neither in the file nor in the service.`,
      );
    return found;
  }

  private hostChange(wanted: FleetHost, present: Arbiter | Node, customer?: string) {
    const { address, sshPort, credential, hostKey } = wanted;
    const named = credential === undefined ? undefined : this.credentialNamed(credential, customer);
    const now = {
      ...present,
      credential: named?.id === present.credentialId ? credential : present.credentialName,
      hostKey: confirmedKey(this.state, present),
    };
    const body = (): HostChange => ({
      address,
      sshPort,
      credentialId: named?.id,
      hostKeyFingerprint: hostKey === now.hostKey ? undefined : hostKey,
    });
    return { ...differences({ address, sshPort, credential, hostKey }, now), body };
  }

  private arbiter({ name, isolation, standbyFor, ...host }: Fleet['arbiters'][number]): void {
    const { arbiters } = this.session.umpire;
    const present = this.state.records.arbiters.find((one) => nameKey(one.name) === nameKey(name));
    if (!present) {
      const [credential, principal] = [
        this.credentialNamed(host.credential),
        standbyFor ? this.named('arbiter', standbyFor) : undefined,
      ];
      const { address, sshPort, hostKey: hostKeyFingerprint } = host;
      const twin = this.state.records.arbiters.find(
        (one) => one.address === address && one.sshPort === (sshPort ?? 22),
      );
      if (twin) throw wrongUsage(`The arbiter at ${address} is called "${twin.name}", not "${name}".`);
      return void this.add(`arbiter ${name}`, () =>
        arbiters.create({
          name,
          address,
          sshPort,
          hostKeyFingerprint,
          isolation,
          credentialId: credential.id,
          standbyFor: principal?.id,
        }),
      );
    }
    const fixed = differences({ isolation, standbyFor }, { ...present, standbyFor: present.standbyForName });
    if (fixed.details) throw wrongUsage(`This cannot be changed for the arbiter ${name}: ${fixed.details}`);
    const change = this.hostChange(host, present);
    this.change(`arbiter ${name}`, change, () => arbiters.update(present, change.body()));
  }

  private cluster(
    customer: string,
    { name, kind, nodes, onboarded, ...wanted }: FleetCluster,
    ofCustomer: readonly Cluster[],
  ): void {
    const { clusters } = this.session.umpire;
    const [what, owner, arbiter] = [
      `cluster ${customer}/${name}`,
      this.named('customer', customer),
      ofCustomer.find((one) => one.arbiterId === wanted.arbiter)
        ? { id: wanted.arbiter }
        : this.named('arbiter', wanted.arbiter),
    ];
    const present = ofCustomer.find((one) => nameKey(one.name) === nameKey(name));
    const create = () => {
      const credentials = nodes.map(({ credential }) => this.credentialNamed(credential, customer));
      const listed = () =>
        nodes.map(({ address, sshPort, hostKey }, at) => ({
          address,
          sshPort,
          hostKeyFingerprint: hostKey,
          credentialId: credentials[at]?.id,
        }));
      return this.add(what, () =>
        clusters.create({ customerId: owner.id, arbiterId: arbiter.id, name, kind, nodes: listed() }),
      );
    };
    if (present) this.compareCluster(what, present, { name, kind, nodes, onboarded, ...wanted }, customer);
    if (present && present.arbiterId !== arbiter.id) {
      if (present.state !== 'onboarded')
        throw wrongUsage(`The ${what} is registered for another arbiter. Onboard it there first, or delete it.`);
      this.toMove.push({ cluster: present, arbiter });
      this.changes.push({ action: 'job', what, details: `move to ${wanted.arbiter}` });
    }
    const cluster = present ?? create();
    this.known.set(nameKey(what), cluster);
    if (!onboarded || present?.state === 'onboarded') return;
    this.toOnboard.push(cluster);
    this.changes.push({ action: 'job', what, details: 'onboard' });
  }

  /** A node is recognised by its address or, if that has changed, by its host key. */
  private compareCluster(
    what: string,
    present: Cluster,
    { kind, nodes, onboarded }: FleetCluster,
    customer: string,
  ): void {
    if (onboarded === false && present.state === 'onboarded')
      throw wrongUsage(`The ${what} is onboarded. A file never takes a vote away: use "umpire offboard".`);
    const pairs = nodes.map((node) => {
      const byAddress = present.nodes.find(
        ({ address, sshPort }) => address === node.address && sshPort === (node.sshPort ?? sshPort),
      );
      return [
        node,
        byAddress ??
          present.nodes.find((one) => node.hostKey !== undefined && confirmedKey(this.state, one) === node.hostKey),
      ] as const;
    });
    if (
      kind !== present.kind ||
      nodes.length !== present.nodes.length ||
      new Set(pairs.flatMap(([, one]) => one ?? [])).size !== nodes.length
    )
      throw wrongUsage(
        `The ${what} is on record as ${present.kind} with the nodes ${present.nodes.map(({ address }) => address).join(', ')}. If it has changed, run "umpire reconcile" first.`,
      );
    for (const [node, one] of pairs as (readonly [FleetHost, Node])[]) {
      const change = this.hostChange(node, one, customer);
      // Each change of a node gives the cluster a new version, which the client has just read.
      const isFirst = !this.changes.some((earlier) => earlier.what.endsWith(` of ${what}`));
      this.change(`node ${one.address} of ${what}`, change, () =>
        this.session.umpire.clusters.updateNode(isFirst ? present : present.id, one.id, change.body()),
      );
    }
  }

  private window({ from, to, reason, ...subject }: Fleet['maintenanceWindows'][number]): void {
    const kind = subject.cluster ? 'cluster' : subject.arbiter ? 'arbiter' : 'customer';
    const about = this.named(kind, subject[kind] ?? '');
    const isSame = (one: FleetState['windows'][number]): boolean =>
      (one.clusterId ?? one.arbiterId ?? one.customerId) === about.id &&
      Date.parse(one.from) === Date.parse(from) &&
      Date.parse(one.to) === Date.parse(to);
    if (Date.parse(to) <= Date.now() || this.state.windows.some(isSame)) return;
    this.add(`maintenance window of ${subject[kind] ?? ''} from ${from}`, () =>
      this.session.umpire.maintenanceWindows.create({ [`${kind}Id`]: about.id, from, to, reason }),
    );
  }

  private webhook({ name, url, customer, enabled, ...wanted }: Fleet['webhooks'][number]): void {
    const { umpire, terminal } = this.session;
    if (this.state.webhooks === null) throw wrongUsage('Webhooks need a token with the scope admin.');
    const [owner, events] = [
      customer === undefined ? undefined : this.named('customer', customer),
      wanted.events as NewWebhook['events'],
    ];
    const state = enabled === undefined ? undefined : enabled ? 'active' : 'disabled';
    const present = this.state.webhooks.find(
      (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
    );
    // The service stores a URL in its normal form.
    const href =
      URL.canParse(url) && URL.canParse(present?.url ?? '') && new URL(url).href === new URL(present?.url ?? '').href
        ? present?.url
        : url;
    if (present)
      return this.change(`webhook ${name}`, differences({ url: href, events, state }, present), () =>
        umpire.webhooks.update(present, { url, events, state }),
      );
    this.add(`webhook ${name}`, async () => {
      const made = await umpire.webhooks.create({ name, url, events, customerId: owner?.id });
      terminal.say(
        `The signing secret of "${name}" is not shown. To get one: umpire api POST /v1/webhooks/${made.id}/rotate-secret`,
      );
      return state === 'disabled' ? umpire.webhooks.update(made, { state }) : made;
    });
  }
}
