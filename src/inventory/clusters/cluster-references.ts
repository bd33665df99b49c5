import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../arbiters/arbiters.store.ts';
import { EnsureInstance } from '../arbiters/ensure-instance.ts';
import type { Actor } from '../../kernel/actor.ts';
import { error } from '../../kernel/finding.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { SshCredentials } from '../hosts/ssh-credentials.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Caller } from '../../kernel/caller.ts';
import { invalid, type Refusal } from '../../kernel/refusal.ts';
import type { NewCluster } from './clusters.schema.ts';

export type Owners = Pick<NewCluster, 'customerId' | 'arbiterId'>;

/** Finds what a new cluster refers to: its customer, its arbiter and the credentials of its nodes. */
@Injectable()
export class ClusterReferences {
  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly arbiters: ArbitersStore,
    private readonly ownInstance: EnsureInstance,
    private readonly hosts: HostsStore,
    private readonly credentials: SshCredentials,
  ) {}

  /** @throws a problem that names the first reference that does not exist for the caller */
  async check(caller: Caller, asked: Owners): Promise<Arbiter> {
    await this.requireCustomer(caller, asked.customerId);
    // A customer's token can use an arbiter that it cannot read: the provider tells the customer its id.
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, asked.arbiterId);
    if (!arbiter) throw missing('arbiterId', 'arbiter');
    return arbiter;
  }

  async requireCustomer({ scope }: Caller, id: string): Promise<void> {
    if (!(await this.customers.find(this.database.read, scope, id))) throw missing('customerId', 'customer');
  }

  /**
   * The id of the credential for a customer's node: the named one, or else the only one among the best candidates. A customer's token
   * never gets the provider's, which also opens the hosts of others.
   */
  async credential(
    caller: Caller,
    customerId: string,
    named: string | undefined,
    field = 'credentialId',
  ): Promise<string> {
    if (named !== undefined) {
      const found = await this.hosts.findCredential(this.database.read, caller.scope, named);
      if (found && [null, customerId].includes(found.customerId)) return named;
      throw missing(field, 'SSH credential of this customer');
    }
    const [only, another] =
      (await this.credentials.candidatesFor(caller, customerId)).find(({ length }) => length > 0) ?? [];
    if (only && !another) return only.id;
    throw invalid(error('credential_not_named', field, { reason: only ? 'several' : 'none' }));
  }

  /**
   * The qnetd instance for a new cluster: the customer's own or the shared one, depending on the arbiter. A customer with a prepared
   * instance beside the shared one is being moved there, so new clusters must not go to the shared one.
   */
  async instanceFor(tx: Transaction, actor: Actor, arbiter: Arbiter, customerId: string): Promise<QnetdInstance> {
    if (arbiter.isolation === 'per-customer') return this.ownInstance.run(tx, actor, arbiter, customerId);
    const own = await this.arbiters.instanceFor(tx, arbiter.id, customerId);
    if (own?.state === 'prepared') return own;
    const shared = await this.arbiters.instanceFor(tx, arbiter.id, null);
    if (!shared) throw new Error(`arbiter ${arbiter.id} has no shared qnetd`);
    return shared;
  }
}

const missing = (field: string, what: string): Refusal => invalid(error('reference_not_found', field, { what }));
