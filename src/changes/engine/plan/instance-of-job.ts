import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { EnsureInstance } from '../../../inventory/arbiters/ensure-instance.ts';
import { Generations } from '../../../certificates/generations.ts';
import { DeleteUnusedInstance } from '../../../inventory/clusters/delete-unused-instance.ts';
import { theJob } from '../../../kernel/actor.ts';
import { error } from '../../../kernel/finding.ts';
import { CustomersStore } from '../../../customers/customers.store.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import type { Caller } from '../../../kernel/caller.ts';
import { invalid, notFound } from '../../../kernel/refusal.ts';
import type { Job } from '../records/job.entity.ts';
import type { NewJob } from '../records/job-requests.schema.ts';

/** Selects one of the arbiter's qnetd instances. */
export const customerOption = {
  customerId: z
    .uuid()
    .optional()
    .describe('For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.'),
};

/** The options that select this instance in a job about its arbiter. */
export const instanceOptions = ({ customerId }: QnetdInstance): Readonly<Record<string, unknown>> =>
  customerId === null ? {} : { customerId };

const named = z.object({ customerId: z.uuid().toLowerCase().optional() });

/** Finds the qnetd instance that a job about an arbiter is for. */
@Injectable()
export class InstanceOfJob {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly customers: CustomersStore,
    private readonly ensure: EnsureInstance,
    private readonly forget: DeleteUnusedInstance,
    private readonly generations: Generations,
  ) {}

  /** @throws a refusal: 400 `instance_not_named` if the arbiter has no shared instance, 404 if the customer has none of its own */
  async find(caller: Caller, arbiter: Arbiter, asked: NewJob): Promise<QnetdInstance> {
    const customerId = named.safeParse(asked.options).data?.customerId ?? null;
    const found = await this.arbiters.instanceFor(this.database.read, arbiter.id, customerId);
    if (found) return found;
    if (customerId === null) throw notNamed(arbiter.name, asked.kind);
    if (!(await this.customers.find(this.database.read, caller.scope, customerId))) throw notFound('customer');
    // Only a preparation creates an instance. A dry run must not reserve a port.
    if (asked.kind !== 'prepare-arbiter') throw notFound('qnetd of this customer');
    if (asked.dryRun) return this.ensure.draft(this.database.read, arbiter, customerId);
    return this.database.write((tx) => this.ensure.run(tx, caller.actor, arbiter, customerId));
  }

  /**
   * Unlocks the instance when its job ends. An instance that was retired or never got prepared is deleted only now, because its job still
   * needed it.
   */
  async release(tx: Transaction, { id, instanceId }: Job): Promise<void> {
    if (instanceId === null) return;
    await this.arbiters.release(tx, instanceId, id);
    if (await this.forget.run(tx, theJob(id), instanceId)) await this.generations.retire(tx, instanceId, theJob(id));
  }
}

const notNamed = (arbiter: string, kind: string) =>
  invalid(error('instance_not_named', 'options.customerId', { kind, arbiter }));
