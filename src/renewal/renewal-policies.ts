import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { IssuingPolicy } from '../certificates/issue-certificate.ts';
import type { Profile } from '../certificates/rules/profile.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch } from '../kernel/expected-version.ts';
import { invalid, notFound, unprocessable } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { RenewalPoliciesStore, ownerKey, type RenewalPolicyRow } from './renewal-policies.store.ts';
import type { PolicyChange, ShownPolicy } from './renewal-policies.schema.ts';
import { RenewalsStore } from './renewals.store.ts';
import {
  renewalPolicy,
  RENEWED_KINDS,
  USUAL_SETTINGS,
  policyInForce,
  type RenewalSettings,
  type RenewedKind,
  type PolicyInForce,
} from './rules/policy.ts';
import { valuesOf, type ChangedValues } from '../audit/rules/values.ts';

/** Which policy: for one customer's certificates, or with `customerId` null for everybody's. */
export interface PolicyKey {
  readonly kind: RenewedKind;
  readonly customerId: string | null;
}

const requireSettable = ({ kind, customerId }: PolicyKey): void => {
  if (customerId !== null && kind !== 'client') throw unprocessable('policy_of_arbiters');
};

/** @throws a problem: 400 with findings for settings out of bounds; 422 `policy_of_arbiters` */
export const checkPolicy = (key: PolicyKey, settings: RenewalSettings): void => {
  requireSettable(key);
  const made = renewalPolicy(key.kind, settings);
  if (made.ok) return;
  const refusal = invalid(made.findings);
  throw refusal.atField(refusal.code === 'invalid_validity' ? 'validityMinutes' : 'renewBeforeMinutes');
};

/** How long certificates live and when they are renewed. A change takes effect within a minute. */
@Injectable()
export class RenewalPolicies extends IssuingPolicy {
  constructor(
    private readonly database: Database,
    private readonly policies: RenewalPoliciesStore,
    private readonly renewals: RenewalsStore,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {
    super();
  }

  /**
   * Whose policies a request is about.
   * @returns the customer's id, or null for everybody's
   * @throws a problem: 404 when the caller has no such customer
   */
  async owner(caller: Caller, asked: string | undefined): Promise<string | null> {
    const owner = ownerFor(caller, asked);
    if (owner !== null && !(await this.customers.find(this.database.read, caller.scope, owner)))
      throw notFound('customer');
    return owner;
  }

  /** Policies have no ids, so the cursor holds a position in the list. */
  async page(customerId: string | null, { limit, after }: PageRequest): Promise<Page<ShownPolicy>> {
    const policies = await Promise.all(RENEWED_KINDS.map((kind) => this.one({ kind, customerId })));
    const from = Number(after ?? 0);
    const to = from + limit;
    return { items: policies.slice(from, to), next: to < policies.length ? String(to).padStart(36, '0') : null };
  }

  async one({ kind, customerId }: PolicyKey): Promise<ShownPolicy> {
    const set = await this.policies.setFor(this.database.read, customerId);
    return {
      inForce: policyInForce(kind, set, customerId),
      byDefault: USUAL_SETTINGS[kind],
      set: set.find((one) => one.kind === kind && one.customerId === customerId) ?? null,
    };
  }

  async inForce(session: Session, { kind, customerId }: PolicyKey): Promise<PolicyInForce> {
    return policyInForce(kind, await this.policies.setFor(session, customerId), customerId);
  }

  async profileFor(kind: RenewedKind, customerId: string | null): Promise<Profile> {
    return (await this.inForce(this.database.read, { kind, customerId })).policy.profile;
  }

  /**
   * @param ifMatch the version to replace; optional here, as for every PUT
   * @throws a problem: 400 with findings for settings out of bounds; 412; 422 `policy_of_arbiters`
   */
  set(caller: Caller, key: PolicyKey, settings: RenewalSettings, ifMatch: string | undefined): Promise<void> {
    return this.write(key, async (tx, before) => {
      if (ifMatch !== undefined) requireMatch(ifMatch, before?.version ?? 0);
      await this.put(tx, caller, key, settings, before);
    });
  }

  /** Changes some settings; the others keep the values in force. @throws a problem: as for `set`, and 428 as for every PATCH */
  change(caller: Caller, key: PolicyKey, change: PolicyChange, ifMatch: string | undefined): Promise<void> {
    return this.write(key, async (tx, before) => {
      requireMatch(ifMatch, before?.version ?? 0);
      const { settings } = await this.inForce(tx, key);
      const { validityMinutes = settings.validityMinutes, renewBeforeMinutes = settings.renewBeforeMinutes } = change;
      await this.put(tx, caller, key, { validityMinutes, renewBeforeMinutes }, before);
    });
  }

  /** Goes back to the default, or for a customer to everybody's policy. @throws a problem: 412 and 428 as for every DELETE, 422 as for `set` */
  reset(caller: Caller, key: PolicyKey, ifMatch: string | undefined): Promise<void> {
    return this.write(key, async (tx, before) => {
      requireMatch(ifMatch, before?.version ?? 0);
      if (!before) return;
      const values = await this.valuesOfChange(tx, key, () => this.policies.delete(tx, before));
      const { kind, customerId } = key;
      const event = { kind: 'renewal-policy.reset', data: { certificates: kind }, values } as const;
      await this.audit.record(tx, caller.actor, customerId, event);
      await this.renewals.recheckPolicy(tx, kind, customerId, this.clock.now());
    });
  }

  /** Of the settings in force, which may be everybody's or the defaults. */
  private async valuesOfChange(
    tx: Transaction,
    key: PolicyKey,
    change: () => Promise<unknown>,
  ): Promise<ChangedValues> {
    const before = await this.inForce(tx, key);
    await change();
    const after = await this.inForce(tx, key);
    return valuesOf({ ...before.settings, source: before.source }, { ...after.settings, source: after.source });
  }

  private write(
    { kind, customerId }: PolicyKey,
    change: (tx: Transaction, before: RenewalPolicyRow | null) => Promise<void>,
  ): Promise<void> {
    requireSettable({ kind, customerId });
    return this.database.write(async (tx) => change(tx, await this.policies.find(tx, kind, customerId)));
  }

  private async put(
    tx: Transaction,
    caller: Caller,
    { kind, customerId }: PolicyKey,
    { validityMinutes, renewBeforeMinutes }: RenewalSettings,
    before: RenewalPolicyRow | null,
  ): Promise<void> {
    checkPolicy({ kind, customerId }, { validityMinutes, renewBeforeMinutes });
    if (before?.validityMinutes === validityMinutes && before.renewBeforeMinutes === renewBeforeMinutes) return;
    const updatedAt = this.clock.now();
    const version = (before?.version ?? 0) + 1;
    const whose = ownerKey(customerId);
    const values = await this.valuesOfChange(tx, { kind, customerId }, () =>
      this.policies.put(tx, { kind, whose, customerId, validityMinutes, renewBeforeMinutes, version, updatedAt }),
    );
    await this.audit.record(tx, caller.actor, customerId, {
      kind: 'renewal-policy.set',
      data: { certificates: kind, validityMinutes, renewBeforeMinutes },
      values,
    });
    await this.renewals.recheckPolicy(tx, kind, customerId, updatedAt);
  }
}
