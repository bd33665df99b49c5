import { Injectable } from '@nestjs/common';
import { CustomersStore } from '../../customers/customers.store.ts';
import { ownerFor, type Caller } from '../../kernel/caller.ts';
import type { Session } from '../../platform/database/database.ts';
import { ArbitersStore } from '../arbiters/arbiters.store.ts';
import { ClustersStore } from '../clusters/clusters.store.ts';
import type { Filter } from '../../platform/database/page.ts';

export interface Subject {
  readonly customerId: string | null;
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
}

/** What a request names; at most one of them. */
type NamedSubject = Filter<Subject, keyof Subject>;

/** Finds what a maintenance window or a rotation schedule is for. */
@Injectable()
export class FindSubject {
  constructor(
    private readonly customers: CustomersStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
  ) {}

  /**
   * @returns the subject; where the request names none, everything in the caller's scope
   * @throws a problem: 404 where it does not exist for the caller
   */
  async run(session: Session, caller: Caller, { customerId, clusterId, arbiterId }: NamedSubject): Promise<Subject> {
    if (clusterId !== undefined) {
      const cluster = await this.clusters.require(session, caller.scope, clusterId);
      return { customerId: cluster.customerId, clusterId, arbiterId: null };
    }
    if (arbiterId !== undefined) {
      await this.arbiters.require(session, caller.scope, arbiterId);
      return { customerId: null, clusterId: null, arbiterId };
    }
    const owner = ownerFor(caller, customerId);
    if (owner !== null) await this.customers.require(session, caller.scope, owner);
    return { customerId: owner, clusterId: null, arbiterId: null };
  }
}
