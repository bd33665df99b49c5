import { Injectable } from '@nestjs/common';
import type { Chooser } from '../../kernel/chooser.ts';
import { invalid } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { OutgoingGuard } from '../../platform/outgoing/outgoing-guard.ts';
import type { HostPlace } from './host-key.entity.ts';
import { hostFailure } from './host-session.ts';
import { HostsStore } from './hosts.store.ts';
import { Routes } from './routes.ts';
import { mostTrustedChooser } from './rules/chooser.ts';
import type { SshEndpoint } from './rules/ssh-endpoint.ts';

/** Finds out who has chosen the place of a host, which decides what the guard allows. */
@Injectable()
export class Choosers {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly routes: Routes,
    private readonly guard: OutgoingGuard,
  ) {
    guard.protect(() => hosts.addressesOfProvider(database.read));
  }

  /**
   * A place that is on record keeps its chooser, no matter who names it. So a customer can work with the hosts that the provider has
   * registered for it, and a job of the provider does not lift the guard from a name that the customer controls.
   * @param reportedBy the node that has named the place, if the caller has not
   */
  async of(scope: Scope, place: HostPlace, reportedBy?: SshEndpoint): Promise<Chooser> {
    const recorded = await this.recorded(place);
    if (recorded !== null) return recorded;
    if (scope.kind === 'customer') return 'customer';
    return reportedBy ? this.ofReport(place.customerId, reportedBy) : 'provider';
  }

  /**
   * For a place that the caller puts on record. It reports at once what would fail at each connection.
   * @throws a refusal if the caller may not name the place
   */
  async ofRegistration(scope: Scope, customerId: string | null, host: SshEndpoint): Promise<Chooser> {
    if (scope.kind === 'all') return 'provider';
    const place = { customerId, address: host.address, port: host.sshPort, via: host.via ?? null };
    const chooser = await this.of(scope, place);
    await this.routes.to(place, customerId, chooser).catch((thrown: unknown) => {
      throw invalid(hostFailure(thrown));
    });
    return chooser;
  }

  /** The private addresses of a node on the Internet are those of its site. From the server, they lead into the provider's network. */
  private async ofReport(
    customerId: string | null,
    { address, sshPort: port, via = null }: SshEndpoint,
  ): Promise<Chooser> {
    if ((await this.recorded({ customerId, address, port, via })) === 'customer') return 'customer';
    return via === null && (await this.guard.check(address, 'customer')).kind === 'allowed' ? 'customer' : 'node';
  }

  private async recorded(place: HostPlace): Promise<Chooser | null> {
    return mostTrustedChooser(await this.hosts.hostKeysAt(this.database.read, place));
  }
}
