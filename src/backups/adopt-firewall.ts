import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { votePortOf } from '../inventory/arbiters/rules/vote-address.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { standardRanges } from '../kernel/ip-range.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { sourceAddresses } from '../votes/rules/firewall/source-addresses.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { adopted } from './rules/differences.ts';
import type { SeenInstance } from './survey-hosts.ts';

/** Makes the records say what the firewall of an arbiter lets through to a qnetd. */
@Injectable()
export class AdoptFirewall {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly views: NewestViews,
    private readonly audit: AuditStore,
  ) {}

  /** Records the redirect that an instance has on its arbiter. Comes before the clusters, which may dial its port. */
  async redirect(tx: Transaction, arbiter: Arbiter, seen: SeenInstance): Promise<Finding[]> {
    const instances = await this.arbiters.instancesOf(tx, EVERYTHING, arbiter.id);
    const instance = instances.find(({ port }) => port === seen.port);
    if (!instance) return [];
    const { id: instanceId, arbiterId, customerId, port, redirect: before } = instance;
    // The host does not know whether it was switched off.
    const isEnding = before !== null && before.port === seen.redirect?.port && before.isEnding;
    const redirect = seen.redirect && { ...seen.redirect, isEnding };
    if (isDeepStrictEqual(redirect, before)) return [];
    await this.arbiters.storeRedirect(tx, instanceId, redirect);
    await this.audit.record(tx, THE_SERVICE, customerId, {
      kind: 'instance.redirected',
      data: { instanceId, arbiterId, port, votePort: votePortOf({ port, redirect }), sources: redirect?.sources ?? [] },
    });
    const what = redirect
      ? `Port ${redirect.port} leads to this qnetd from ${redirect.sources.join(', ')}.`
      : 'This qnetd has no redirect any more.';
    return [adopted(`${arbiter.name}:${port}`, what)];
  }

  /**
   * Records the firewall that a qnetd has on its arbiter. With an older record, jobs would not admit new nodes, and the next set of rules
   * would shut out the addresses that were admitted since the backup.
   */
  async admitted(tx: Transaction, arbiter: Arbiter, instanceId: string, seen: SeenInstance): Promise<Finding[]> {
    const instance = await this.arbiters.findInstance(tx, instanceId);
    if (!instance) return [];
    const { arbiterId, customerId, port } = instance;
    const firewalled = seen.firewall !== null;
    const admit = await this.namedAddresses(instance, seen);
    if (firewalled === instance.firewalled && isDeepStrictEqual(admit, instance.admit)) return [];
    const service = seen.firewall?.service.filter((address) => seen.firewall?.admitted.includes(address)) ?? [];
    const serviceAddresses = [...new Set([...instance.serviceAddresses, ...service])];
    await this.arbiters.updateInstance(tx, { ...instance, firewalled });
    await this.arbiters.changeAdmitted(tx, { arbiterId, port }, () => ({ admit, serviceAddresses }));
    await this.audit.record(tx, THE_SERVICE, customerId, {
      kind: firewalled ? 'instance.firewalled' : 'instance.opened',
      data: { instanceId, arbiterId, port },
    });
    const others = admit.length > 0 ? ` and ${admit.join(', ')}` : '';
    const what = firewalled ? `Its firewall admits its nodes${others}.` : 'This qnetd has no firewall any more.';
    return [adopted(`${arbiter.name}:${port}`, what)];
  }

  /** The rules do not say which addresses a person has named, so every one counts that has no other reason to be there. */
  private async namedAddresses(
    instance: QnetdInstance,
    { firewall, clients }: SeenInstance,
  ): Promise<readonly string[]> {
    if (!firewall) return instance.admit;
    const reasons = [
      ...firewall.service,
      ...instance.serviceAddresses,
      ...clients.flatMap((cluster) => cluster.clients.map(({ address }) => address)),
    ];
    for (const { nodes } of await this.clusters.ofInstance(this.database.read, EVERYTHING, instance.id))
      for (const node of nodes) {
        const own = sourceAddresses([node.address, ...(await this.views.addressesOf(node))], node.via !== null);
        reasons.push(...own, ...(node.wayIn === null ? [] : [node.wayIn]));
      }
    const explained = standardRanges(reasons);
    return firewall.admitted.filter((range) => instance.admit.includes(range) || !explained.includes(range));
  }
}
