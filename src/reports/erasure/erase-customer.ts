import { Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { covers, EVERYTHING } from '../../kernel/scope.ts';
import type { Caller } from '../../kernel/caller.ts';
import { invalid, conflict, forbidden, notFound, Refusal } from '../../kernel/refusal.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { RestoresStore } from '../../backups/restores.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { ErasureStore, type Leftovers } from './erasure.store.ts';
import { ERASURE_RULES, type ErasingRule } from './rules/erasure-rules.ts';

export interface Erased {
  /** Rows that were deleted or overwritten, by table. */
  readonly erased: Readonly<Record<string, number>>;
  /** Other runs that were interrupted or ran at the same time. `erased` does not include theirs. */
  readonly otherRuns: number;
  readonly at: Instant;
}

interface Named {
  readonly customerId: string;
  readonly name: string;
}

/** How long one transaction erases history, because other writers wait for it. */
const TRANSACTION_MS = 20;

const ERASING = ERASURE_RULES.filter(
  (rule): rule is ErasingRule => rule.action === 'delete' || rule.action === 'overwrite',
);

/** Erases a customer for good, following `erasure-rules.ts`. */
@Injectable()
export class EraseCustomer implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly erasure: ErasureStore,
    private readonly audit: AuditStore,
    private readonly restores: RestoresStore,
    private readonly clock: Clock,
  ) {}

  /** Erases the customers that a restore has brought back, before Umpire answers. The comparison names those that are in use again. */
  async onModuleInit(): Promise<void> {
    const session = this.database.read;
    if ((await this.restores.latest(session))?.comparedAt !== null) return;
    for (const id of await this.restores.erasedCustomerIds(session)) {
      const name = await this.nameOf(session, id);
      if (name === null) continue;
      await this.run({ scope: EVERYTHING, actor: THE_SERVICE }, id, name).catch((thrown: unknown) => {
        if (!(thrown instanceof Refusal)) throw thrown;
      });
    }
  }

  /**
   * Refuses customers with resources in use. The request is in the audit log before anything is erased. The history goes first and the
   * customer last, so that an interrupted erasure can be repeated.
   * @param confirmedName must be the customer's name
   */
  async run(
    { scope, actor }: Pick<Caller, 'scope' | 'actor'>,
    customerId: string,
    confirmedName: string,
  ): Promise<Erased> {
    if (!covers(scope, customerId)) throw notFound('customer');
    if (scope.kind === 'customer')
      throw forbidden('forbidden', {
        detail: 'Only the provider can erase a customer. Use a token that belongs to no customer.',
      });
    const at = this.clock.now();
    const customer = { customerId, name: confirmedName };
    await this.database.write(async (tx) => {
      await this.requireErasable(tx, customerId, confirmedName);
      await this.audit.record(tx, actor, customerId, { kind: 'customer.erasure-begun', data: customer });
    });
    const erased: Record<string, number> = {};
    const count = (table: string, rows: number) => (erased[table] = (erased[table] ?? 0) + rows);
    await this.eraseHistory(customer, count);
    const otherRuns = await this.database.shred(async (tx) => {
      await this.requireUnused(tx, customer, 'in-use-again');
      for (const rule of ERASING)
        if (rule.each === undefined) count(rule.table, await this.erasure.erase(tx, rule, customerId));
      const others = (await this.erasure.runsBegun(tx, customerId)) - 1;
      const data = { ...customer, erased, otherRuns: others };
      await this.audit.record(tx, actor, customerId, { kind: 'customer.erased', data });
      return others;
    });
    return { erased, otherRuns, at };
  }

  /** A deleted customer can be erased too, because its history still exists. @returns null if there is nothing to erase */
  private async nameOf(session: Session, customerId: string): Promise<string | null> {
    const customer = await this.customers.find(session, EVERYTHING, customerId);
    return customer?.name ?? this.erasure.nameOfDeleted(session, customerId);
  }

  private async eraseHistory(customer: Named, count: (table: string, rows: number) => void): Promise<void> {
    const yielder = new EventLoopYielder();
    for (const rule of ERASING) {
      if (rule.each === undefined) continue;
      const ids = await this.erasure.idsOf(this.database.read, rule.each, customer.customerId);
      while (ids.length > 0) {
        await yielder.yieldIfDue();
        const rows = await this.database.write(async (tx) => {
          // Otherwise a job that was created in the meantime would lose its steps while it runs.
          await this.requireUnused(tx, customer, 'in-use-again');
          return this.erasePiece(tx, rule, ids);
        });
        count(rule.table, rows);
      }
    }
  }

  /** @param ids removes the ones that are done */
  private async erasePiece(tx: Transaction, rule: ErasingRule, ids: string[]): Promise<number> {
    const until = performance.now() + TRANSACTION_MS;
    let rows = 0;
    for (let id = ids.pop(); id !== undefined; id = performance.now() < until ? ids.pop() : undefined)
      rows += await this.erasure.erase(tx, rule, id);
    return rows;
  }

  private async requireErasable(session: Session, customerId: string, confirmedName: string): Promise<void> {
    const name = await this.nameOf(session, customerId);
    if (name === null) throw notFound('customer');
    if (name !== confirmedName) throw invalid(error('name_not_confirmed', 'name'));
    await this.requireUnused(session, { customerId, name }, 'not-erasable');
  }

  private async requireUnused(
    session: Session,
    { customerId, name }: Named,
    reason: 'not-erasable' | 'in-use-again',
  ): Promise<void> {
    const findings = findingsFor(name, await this.erasure.leftovers(session, customerId));
    if (findings.length > 0) throw conflict('customer_in_use', { reason }).withFindings(findings);
  }
}

const findingsFor = (customer: string, { clusters, instances, jobs }: Leftovers): Finding[] => [
  ...clusters.map((name) => error('cluster_still_there', name)),
  ...(instances > 0 ? [error('instance_still_there', customer, { instances })] : []),
  ...(jobs > 0 ? [error('job_still_there', customer, { jobs })] : []),
];
