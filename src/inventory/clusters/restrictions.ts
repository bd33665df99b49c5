import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { PermitsStore } from '../permits/permits.store.ts';
import { outdatedParts, type Restriction } from '../permits/rules/restriction.ts';
import { ClustersStore } from './clusters.store.ts';

export const isSameRestriction = (one: Restriction | null, other: Restriction | null): boolean =>
  one && other ? one.customer === other.customer && outdatedParts(one, other).length === 0 : one === other;

/** The records of which clusters are restricted. */
@Injectable()
export class Restrictions {
  constructor(
    private readonly clusters: ClustersStore,
    private readonly permits: PermitsStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @param restriction null if it was lifted @returns whether the record has changed */
  async store(tx: Transaction, actor: Actor, clusterId: string, restriction: Restriction | null): Promise<boolean> {
    const { name, customerId, restriction: before } = await this.clusters.require(tx, EVERYTHING, clusterId);
    if (isSameRestriction(before, restriction)) return false;
    await this.permits.storeRestriction(tx, clusterId, restriction, this.clock.now());
    await this.audit.record(
      tx,
      actor,
      customerId,
      restriction
        ? {
            kind: 'cluster.restricted',
            data: { clusterId, name, signers: restriction.signers, gate: restriction.gate },
          }
        : { kind: 'cluster.restriction-lifted', data: { clusterId, name } },
    );
    return true;
  }
}
