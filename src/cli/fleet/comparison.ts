import { resolve } from 'node:path';
import type { Arbiter, Cluster, Credential, HostChange, JumpHost, Node } from '../../../client/umpire.ts';
import { textOfFile } from '../hosts/fingerprints.ts';
import { wrongUsage } from '../exit.ts';
import { pathOf } from '../find.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import type { FleetHost } from './fleet-file.ts';
import { confirmedKey, routeName, type FleetState } from './fleet-state.ts';

/** One difference between the file and the service, and how to remove it. */
export interface FleetChange {
  /** `job`: it changes hosts, so it gets a plan and a question of its own. */
  readonly action: 'add' | 'change' | 'job';
  readonly what: string;
  readonly details?: string;
  readonly apply?: () => Promise<unknown>;
}

/** A record that exists, or that an earlier change will have created by the time its id is read. */
export interface Known {
  id: string;
}

/** The fields that the file gives and that differ, with a description. A field that the file leaves out stays as it is. */
export const differences = <Fields extends Record<string, unknown>>(
  wanted: Fields,
  present: { readonly [Field in keyof Fields]?: unknown },
): { fields: (keyof Fields)[]; details: string } => {
  const shown = (value: unknown): string =>
    (Array.isArray(value) ? value.map(String).toSorted().join(' ') : String(value)) || 'none';
  const fields = Object.keys(wanted).filter(
    (field) => wanted[field] !== undefined && shown(wanted[field]) !== shown(present[field]),
  );
  const details = fields.map((field) =>
    field === 'url' ? 'url' : `${field}: ${shown(present[field] ?? 'none')} → ${shown(wanted[field])}`,
  );
  return { fields, details: details.join(', ') };
};

const DIRECT = 'direct';
const TUNNEL_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** What `apply` would do, in the order in which it can be done. It never deletes anything. */
export class Comparison {
  readonly changes: FleetChange[] = [];
  readonly toOnboard: Known[] = [];
  readonly toMove: { cluster: Cluster; arbiter: Known }[] = [];
  /** By kind and name. */
  readonly known = new Map<string, Known>();
  /** The stored credentials that the file marks as shared. */
  readonly sharedIds = new Set<string>();
  private readonly saidIds = new Set<string>();

  /** @param directory of the file, for the paths in it */
  constructor(
    readonly session: Session,
    readonly state: FleetState,
    private readonly directory: string,
  ) {
    for (const cluster of state.clusters) this.known.set(nameKey(`cluster ${pathOf(cluster)}`), cluster);
  }

  /** The content of a file that the fleet file names. */
  textOf(path: string): string {
    return textOfFile(resolve(this.directory, path));
  }

  named(kind: 'customer' | 'arbiter' | 'cluster', name: string): Known {
    const found =
      this.known.get(nameKey(`${kind} ${name}`)) ?? (kind === 'cluster' ? undefined : this.state.records[kind](name));
    if (found) return found;
    throw wrongUsage(
      `The ${kind} "${name}" is neither in the file nor in Umpire.${kind === 'cluster' ? ' Write it as customer/name.' : ''}`,
    );
  }

  add(what: string, create: () => Promise<{ id: string }>, key = what): Known {
    const thing = { id: '' };
    this.known.set(nameKey(key), thing);
    this.changes.push({ action: 'add', what, apply: async () => (thing.id = (await create()).id) });
    return thing;
  }

  change(what: string, { details }: { details: string }, apply: () => Promise<unknown>): void {
    if (details !== '') this.changes.push({ action: 'change', what, details, apply });
  }

  /** Prints the key of a credential, unless the user has it already. */
  sayKey({ id, name, user, publicKey }: Credential): void {
    if (this.saidIds.has(id) || this.state.records.credentials.some((one) => one.id === id)) return;
    this.saidIds.add(id);
    this.session.terminal.say(
      `Add this line to ~/.ssh/authorized_keys of ${user} on the hosts of "${name}":\n${publicKey}`,
    );
  }

  /** The id of a new host's credential, for when it is added. The service chooses for a customer's host that names none. */
  credentialOfNew(name: string | undefined, customer?: string): () => Promise<string> {
    if (name !== undefined || customer === undefined) {
      const named = this.credentialNamed(name, customer);
      return () => Promise.resolve(named.id);
    }
    const owner = this.named('customer', customer);
    return async () => {
      const credential = await this.session.umpire.credentials.defaultFor({ customerId: owner.id });
      this.sayKey(credential);
      return credential.id;
    };
  }

  credentialNamed(name: string | undefined, customer?: string): Known {
    const customerId = customer === undefined ? null : this.named('customer', customer).id;
    const added = (owner: string) =>
      [...this.known].find(([key]) =>
        name === undefined
          ? key.startsWith(nameKey(`credential ${owner}/`))
          : key === nameKey(`credential ${owner}/${name}`),
      )?.[1];
    const found = added(customer ?? '') ?? this.state.records.credentialFor(customerId, undefined, name) ?? added('');
    if (!found)
      throw wrongUsage(`The credential${name ? ` "${name}"` : ' for the hosts'} is neither in the file nor in Umpire.`);
    return found;
  }

  /** @returns an id of null for a direct connection, and undefined if the file names no route */
  routeNamed(name: string | undefined, customer?: string): { readonly id: string | null | undefined } {
    if (name === undefined) return { id: undefined };
    const customerId = customer === undefined ? null : this.named('customer', customer).id;
    const jumpHost =
      this.known.get(nameKey(`jump host ${customer ?? ''}/${name}`)) ??
      this.state.jumpHosts.find((one) => one.customerId === customerId && nameKey(one.name) === nameKey(name));
    if (jumpHost) return jumpHost;
    if (nameKey(name) === DIRECT) return { id: null };
    if (TUNNEL_ID.test(name)) return { id: name };
    throw wrongUsage(`The jump host "${name}" for ${customer ?? 'arbiters'} is neither in the file nor in Umpire.`);
  }

  hostChange(wanted: FleetHost, present: Arbiter | JumpHost | Node, customer?: string) {
    const { address, sshPort, via, credential, hostKey } = wanted;
    const route = this.routeNamed(via, customer);
    const presentRoute = 'via' in present ? present.via : null;
    const named = credential === undefined ? undefined : this.credentialNamed(credential, customer);
    const stored = this.state.records.credentials.find(({ id }) => id === named?.id && id !== present.credentialId);
    // A file from before "umpire keys separate" names a key that the host no longer accepts.
    if (customer !== undefined && stored?.customerId === null && !stored.isShared && !this.sharedIds.has(stored.id))
      throw wrongUsage(
        `${address} does not use the credential "${stored.name}", which is not shared. Export the file again, or add "shared: true".`,
      );
    const now = {
      ...present,
      via: route.id === presentRoute ? via : (routeName(this.state, presentRoute) ?? DIRECT),
      credential: named?.id === present.credentialId ? credential : present.credentialName,
      hostKey: confirmedKey(this.state, present),
    };
    const body = (): HostChange => ({
      address,
      sshPort,
      via: route.id,
      credentialId: named?.id,
      hostKeyFingerprint: hostKey === now.hostKey ? undefined : hostKey,
    });
    return { ...differences({ address, sshPort, via, credential, hostKey }, now), body };
  }
}
