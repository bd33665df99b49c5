import { preferred } from '../inventory/hosts/rules/default-credential.ts';
import type { SshCredential } from '../inventory/hosts/ssh-credential.entity.ts';
import { info } from '../kernel/finding.ts';
import { nameKey } from '../kernel/folded.ts';
import { differences, type Comparison, type Known } from './comparison.ts';
import type { FleetHost } from './fleet-file.schema.ts';
import type { StoredHost } from './fleet-state.ts';

const DIRECT = 'direct';
const TUNNEL_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** How Umpire reaches the hosts of a file: their credentials and routes. */
export class HostAccess {
  /** The stored credentials that the file marks as shared. */
  readonly sharedIds = new Set<string>();
  private readonly toldIds = new Set<string>();

  constructor(private readonly fleet: Comparison) {}

  /** Tells the key of a credential, unless the user has it already. */
  tellKey({ id, name, user, publicKey }: SshCredential): void {
    if (this.toldIds.has(id) || this.fleet.state.credentials.withId(id)) return;
    this.toldIds.add(id);
    this.fleet.findings.push(info('fleet_key_generated', name, { credentialId: id, user, publicKey }));
  }

  /** The id of the credential for a customer's new host that names none. */
  async defaultFor(customerId: string): Promise<string> {
    const credential = await this.fleet.use.credentials.defaultFor(this.fleet.caller, customerId);
    this.tellKey(credential);
    return credential.id;
  }

  /** The body for a new host. That of a customer has a credential only if the file names one. */
  ofNew({ address, sshPort, via, credential, hostKey }: FleetHost, owner?: Known) {
    const route = this.route(via, owner);
    const named = credential === undefined ? undefined : this.credential(credential, owner);
    const login = named ?? (owner ? undefined : this.providersDefault());
    return () => ({ address, sshPort, via: route.id, credentialId: login?.id, hostKeyFingerprint: hostKey });
  }

  /** The differences of a stored host, and the body that removes them. */
  changeOf({ address, sshPort, via, credential, hostKey }: FleetHost, present: StoredHost, owner?: Known) {
    const { state } = this.fleet;
    const route = this.route(via, owner);
    const named = credential === undefined ? undefined : this.credential(credential, owner);
    const other = named?.id === present.credentialId ? undefined : state.credentials.withId(named?.id);
    // A file from before "umpire keys separate" names a key that the host no longer accepts.
    if (owner && other?.customerId === null && !other.isShared && !this.sharedIds.has(other.id))
      throw this.fleet.refusal(
        `${address} does not use the credential "${other.name}", which is not shared. Export the file again, or add "shared: true".`,
      );
    const now = {
      address: present.address,
      sshPort: present.sshPort,
      via: route.id === (present.via ?? null) ? via : (state.routeName(owner?.id ?? null, present) ?? DIRECT),
      credential:
        named?.id === present.credentialId ? credential : state.credentials.withId(present.credentialId)?.name,
      hostKey: state.confirmedKey(present),
    };
    const body = () => ({
      address,
      sshPort,
      via: route.id,
      credentialId: named?.id,
      hostKeyFingerprint: hostKey === now.hostKey ? undefined : hostKey,
    });
    return { differing: differences({ address, sshPort, via, credential, hostKey }, now), body };
  }

  /** @returns an id of null for a direct connection, and undefined if the file names no route */
  route(name: string | undefined, owner?: Known): { readonly id: string | null | undefined } {
    if (name === undefined) return { id: undefined };
    const { planned, state } = this.fleet;
    const customerId = owner?.id ?? null;
    const jumpHost = planned.jumpHosts.called(customerId, name)[0] ?? state.jumpHosts.called(customerId, name)[0];
    if (jumpHost) return jumpHost;
    if (nameKey(name) === DIRECT) return { id: null };
    if (TUNNEL_ID.test(name)) return { id: name };
    const customer = planned.customers.withId(customerId) ?? state.customers.withId(customerId);
    return this.fleet.missing(`jump host "${name}" for ${customer?.name ?? 'arbiters'}`);
  }

  private credential(name: string, owner?: Known): Known {
    const { planned, state } = this.fleet;
    return (
      planned.credentials.called(owner?.id ?? null, name)[0] ??
      state.credentialCalled(owner?.id ?? null, name) ??
      planned.credentials.called(null, name)[0] ??
      this.fleet.missing(`credential "${name}"`)
    );
  }

  private providersDefault(): Known {
    const { planned, state } = this.fleet;
    return (
      planned.credentials.all.find(({ customerId }) => customerId === undefined) ??
      preferred(state.credentials.all.filter(({ customerId }) => customerId === null)) ??
      this.fleet.missing('credential for the hosts', 'Add one under "credentials".')
    );
  }
}
