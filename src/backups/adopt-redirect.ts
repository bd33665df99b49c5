import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { votePortOf } from '../inventory/arbiters/rules/vote-address.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Transaction } from '../platform/database/database.ts';
import { adopted } from './rules/differences.ts';
import type { SeenInstance } from './survey-hosts.ts';

/** Records the redirect that an instance has on its arbiter. Comes before the clusters, which may dial its port. */
@Injectable()
export class AdoptRedirect {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  async run(tx: Transaction, arbiter: Arbiter, seen: SeenInstance): Promise<Finding[]> {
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
}
