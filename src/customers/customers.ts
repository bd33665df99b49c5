import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { error, warning, type Finding } from '../kernel/finding.ts';
import { conflict, forbidden, invalid } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { isForeignKeyViolation, isUniqueViolation } from '../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { alreadyExists, createOnce, lockCreation, type Created } from '../platform/database/create-once.ts';
import { belongingsOf, type Belongings } from './belongings.store.ts';
import type { Customer } from './customer.entity.ts';
import { customerValues, type CustomerChange, type NewCustomer } from './customers.schema.ts';
import { CustomersStore, type CustomerWithRefs } from './customers.store.ts';
import { requireApprovalsWaived } from './requires-approval.ts';
import { isMistakable, areOne } from './rules/namesakes.ts';

type Identity = Pick<CustomerWithRefs, 'name' | 'externalRefs'>;
type CleanUp = (tx: Transaction, actor: Actor, customerId: string) => Promise<void>;
type FindRows = (session: Session, customerId: string) => Promise<readonly { readonly id: string }[]>;

const requireProvider = ({ scope }: Caller): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', { detail: 'A customer’s token cannot create customers.' });
};

@Injectable()
export class Customers {
  private readonly cleanUps: CleanUp[] = [];
  private readonly disposables: FindRows[] = [];

  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @throws a problem: 403 for a customer's own token, 409 `already_exists` or `external_ref_taken` */
  async register(caller: Caller, asked: NewCustomer): Promise<Created<CustomerWithRefs>> {
    requireProvider(caller);
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.customers.find(this.database.read, scope, id),
    );
    if (before) return { ...before, isNew: true };
    const { externalRefs, requiresApproval, notes } = asked;
    const registering = this.database.write((tx) =>
      createOnce(tx, {
        noun: 'customer',
        twins: () => this.twinsOf(tx, caller, asked),
        asked: { externalRefs, requiresApproval, notes },
        // A name alone is enough, if it leaves no doubt about who is meant.
        settingsOf: (twin, all) => (externalRefs.length === 0 && all.length === 1 ? { ...twin, externalRefs } : twin),
        insert: () => this.insert(tx, caller, asked),
      }),
    );
    return registering.catch(explainTakenRef);
  }

  /**
   * The id of the customer with this name. Two requests at once get the same one.
   * @throws a problem: 400 for namesakes; 403 if it is new, and the caller may not add one
   */
  findOrAdd(caller: Caller, name: string): Promise<string> {
    return this.database.write(async (tx) => {
      await lockCreation(tx, 'customer');
      const [named, namesake] = await this.customers.called(tx, caller.scope, name);
      if (namesake) throw invalid(error('onboarding_unclear', 'customer', { reason: 'namesakes' }));
      if (named) return named.id;
      if (!caller.scopes.includes('admin'))
        throw forbidden(error('missing_scope', 'customer', { scope: 'admin', field: 'customer' }));
      requireProvider(caller);
      // That id is for what the request is about, such as an invitation.
      const adding = { ...caller, newResourceId: null };
      return (await this.insert(tx, adding, { name, externalRefs: [], requiresApproval: false })).id;
    });
  }

  private async insert(tx: Transaction, caller: Caller, asked: NewCustomer): Promise<CustomerWithRefs> {
    const now = this.clock.now();
    const { name, requiresApproval, externalRefs, notes = null } = asked;
    const id = caller.newResourceId ?? randomUUIDv7();
    const customer = { id, name, requiresApproval, notes, version: 1, createdAt: now, updatedAt: now };
    await this.customers.requireFreeRefs(tx, externalRefs, null);
    await this.customers.insert(tx, customer, externalRefs);
    const values = customerValues(null, { ...customer, externalRefs });
    await this.audit.record(tx, caller.actor, id, { kind: 'customer.created', data: { customerId: id, name }, values });
    return { ...customer, externalRefs };
  }

  /**
   * @throws a problem: 404, 412 and 428 as for every PATCH; 409 `approvals_required` for switching approvals off alone; 403 for a
   *   customer's own token that would do so, change its notes or references, or take a name that could be another customer's
   */
  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    change: CustomerChange,
  ): Promise<CustomerWithRefs> {
    const changing = this.database.write(async (tx) => {
      await lockCreation(tx, 'customer');
      const before = await this.customers.require(tx, caller.scope, id);
      if (caller.scope.kind === 'customer') await this.requireAllowedForCustomer(tx, before, change);
      requireMatch(ifMatch, before.version);
      if (change.requiresApproval === false) requireApprovalsWaived(before);
      const { name = before.name, requiresApproval = before.requiresApproval } = change;
      const { externalRefs = before.externalRefs, notes = before.notes } = change;
      await this.customers.requireFreeRefs(tx, externalRefs, id);
      const version = before.version + 1;
      const after = { ...before, name, requiresApproval, externalRefs, notes, version, updatedAt: this.clock.now() };
      await this.requireNoNewTwin(tx, caller, before, after);
      requireWritten(await this.customers.update(tx, after, before.version));
      await this.customers.replaceRefs(tx, id, externalRefs);
      await this.recordChange(tx, caller.actor, before, after);
      return after;
    });
    return changing.catch(explainTakenRef);
  }

  /** Only after a second person has approved this. */
  async waiveApprovals({ scope, actor }: Caller, id: string): Promise<void> {
    await this.database.write(async (tx) => {
      const before = await this.customers.require(tx, scope, id);
      const after = { ...before, requiresApproval: false, version: before.version + 1, updatedAt: this.clock.now() };
      requireWritten(await this.customers.update(tx, after, before.version));
      await this.recordChange(tx, actor, before, after);
    });
  }

  private recordChange(tx: Transaction, actor: Actor, before: CustomerWithRefs, after: CustomerWithRefs) {
    const { id, name, requiresApproval } = after;
    const data = { customerId: id, name, requiresApproval };
    return this.audit.record(tx, actor, id, { kind: 'customer.changed', data, values: customerValues(before, after) });
  }

  /**
   * Lets another room delete its rows together with their customer. Rooms that come later, whose rows may refer to those, go first.
   * @param disposable finds those rows, if others of their table are in the way
   */
  beforeDelete(cleanUp: CleanUp, disposable?: FindRows): void {
    this.cleanUps.unshift(cleanUp);
    if (disposable) this.disposables.push(disposable);
  }

  /** Deletes a customer who has nothing left here, which the foreign keys check. The history stays until it is erased. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    const deleting = this.database.shred(async (tx) => {
      const customer = await this.customers.require(tx, caller.scope, id);
      requireMatch(ifMatch, customer.version);
      // Afterwards, nothing would record that erasing the history needs a second person.
      requireApprovalsWaived(customer);
      if (caller.scope.kind === 'all') await this.requireNothingLeft(tx, id);
      for (const cleanUp of this.cleanUps) await cleanUp(tx, caller.actor, id);
      requireWritten(await this.customers.delete(tx, id, customer.version));
      const data = { customerId: id, name: customer.name };
      await this.audit.record(tx, caller.actor, id, {
        kind: 'customer.deleted',
        data,
        values: customerValues(customer, null),
      });
    });
    await deleting.catch((thrown: unknown) => {
      if (!isForeignKeyViolation(thrown)) throw thrown;
      throw conflict('customer_in_use', { reason: caller.scope.kind === 'all' ? 'just-used' : 'not-deletable' });
    });
  }

  async removability({ scope }: Caller, customer: Customer): Promise<Record<'canDelete' | 'canErase', boolean>> {
    if (scope.kind !== 'all' || customer.requiresApproval) return { canDelete: false, canErase: false };
    const left = await this.leftOf(this.database.read, customer.id);
    return { canDelete: left.length === 0, canErase: !left.some(({ noun }) => ['clusters', 'qnetds'].includes(noun)) };
  }

  private async leftOf(session: Session, id: string): Promise<Belongings[]> {
    const disposable = (await Array.fromAsync(this.disposables, (find) => find(session, id))).flat();
    return belongingsOf(session, id, new Set(disposable.map((row) => row.id)));
  }

  private async requireNothingLeft(tx: Transaction, id: string): Promise<void> {
    const belongings = await this.leftOf(tx, id);
    const findings = belongings.map(({ noun, ...left }) => error('customer_in_use', noun, left));
    if (findings.length === 0) return;
    throw conflict('customer_in_use', { left: findings.map(({ message }) => message) }).withFindings(findings);
  }

  /** @returns a warning for each of these customers that seems to have been created twice */
  async duplicates({ scope }: Caller, customers: readonly Customer[]): Promise<(customer: Customer) => Finding[]> {
    const names = customers.map(({ name }) => name);
    const byName = Map.groupBy(await this.customers.named(this.database.read, scope, names), ({ name }) =>
      name.toLowerCase(),
    );
    return ({ id, name }) => {
      const customerId = byName.get(name.toLowerCase())?.find((other) => other.id !== id)?.id;
      if (customerId === undefined) return [];
      return [warning('customer_name_repeated', name, { customerId })];
    };
  }

  private async twinsOf(tx: Transaction, { scope }: Caller, customer: Identity): Promise<CustomerWithRefs[]> {
    return (await this.customers.called(tx, scope, customer.name)).filter((other) => areOne(customer, other));
  }

  /** Duplicates that are stored already can still be edited. */
  private async requireNoNewTwin(tx: Transaction, caller: Caller, before: CustomerWithRefs, after: Identity) {
    const known = new Set((await this.twinsOf(tx, caller, before)).map(({ id }) => id)).add(before.id);
    const twin = (await this.twinsOf(tx, caller, after)).find(({ id }) => !known.has(id));
    if (twin) throw alreadyExists('customer', twin, []);
  }

  /** The provider finds a customer by its name or a reference, so a customer must not get those of another. */
  private async requireAllowedForCustomer(tx: Transaction, before: Customer, change: CustomerChange): Promise<void> {
    if (change.externalRefs !== undefined)
      throw forbidden('forbidden', { detail: 'A customer’s token cannot change references to other systems.' });
    if (change.notes !== undefined)
      throw forbidden('forbidden', { detail: 'A customer’s token cannot change the notes about the customer.' });
    if (change.requiresApproval === false)
      throw forbidden('forbidden', { detail: 'A customer’s token can switch approvals on, but not off.' });
    const { name = before.name } = change;
    if (name !== before.name && isMistakable(name, await this.customers.namesOfOthers(tx, before.id)))
      throw forbidden('forbidden', {
        detail: 'A customer’s token cannot choose this name. Choose another, or ask the provider.',
      });
  }
}

/** On PostgreSQL, where writers run in parallel, another request can take a reference between the check and the insert. */
const explainTakenRef = (thrown: unknown): never => {
  if (!isUniqueViolation(thrown)) throw thrown;
  throw conflict('external_ref_taken');
};
