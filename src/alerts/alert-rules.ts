import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch } from '../kernel/expected-version.ts';
import { forbidden, notFound, unprocessable } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { ruleValues, type ShownRule } from './alert-rules.schema.ts';
import { AlertRulesStore, ownerKey } from './alert-rules.store.ts';
import { alertRule, type AlertRuleName, type RuleSettings } from './rules/rule.ts';
import { canBeSetForCustomer, rulesInForce, settingsOf } from './rules/settings.ts';
import { WatchedStore } from './watched.store.ts';
import type { ChangedValues } from '../audit/rules/values.ts';

/** The rules that apply to one customer or, where `customerId` is null, to everybody. */
@Injectable()
export class AlertRules {
  constructor(
    private readonly database: Database,
    private readonly settings: AlertRulesStore,
    private readonly customers: CustomersStore,
    private readonly watched: WatchedStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * The customer whose rules a request is about, or null for everybody's.
   * @throws Refusal when the customer does not exist within the caller's scope
   */
  async owner(caller: Caller, asked: string | undefined): Promise<string | null> {
    const owner = ownerFor(caller, asked);
    if (owner !== null && !(await this.customers.find(this.database.read, caller.scope, owner)))
      throw notFound('customer');
    return owner;
  }

  /** Rules have no ids, so the cursor is the position in the list. */
  async page(customerId: string | null, { limit, after }: PageRequest): Promise<Page<ShownRule>> {
    const rules = await this.all(customerId);
    const from = Number(after ?? 0);
    const to = from + limit;
    return { items: rules.slice(from, to), next: to < rules.length ? String(to).padStart(36, '0') : null };
  }

  async get(rule: AlertRuleName, customerId: string | null): Promise<ShownRule> {
    const found = (await this.all(customerId)).find(({ inForce }) => inForce.name === rule);
    if (!found) throw notFound('alert rule');
    return found;
  }

  /**
   * @param ifMatch optional here, because PUT also creates
   * @throws Refusal for a customer's token, a changed version, or a rule that cannot be set for a customer
   */
  async set(
    caller: Caller,
    rule: AlertRuleName,
    customerId: string | null,
    asked: RuleSettings,
    ifMatch: string | undefined,
  ): Promise<void> {
    requireSettable(caller, rule, customerId);
    await this.database.write(async (tx) => {
      const before = await this.settings.findToChange(tx, rule, customerId);
      if (ifMatch !== undefined) requireMatch(ifMatch, before?.version ?? 0);
      if (before && isDeepStrictEqual(settingsOf(before), settingsOf(asked))) return;
      const version = (before?.version ?? 0) + 1;
      const updatedAt = this.clock.now();
      const values = await this.valuesOfChange(tx, rule, customerId, () =>
        this.settings.put(tx, { rule, whose: ownerKey(customerId), customerId, ...asked, version, updatedAt }),
      );
      const data = { rule, ...asked };
      await this.audit.record(tx, caller.actor, customerId, { kind: 'alert-rule.set', data, values });
      await this.watched.evaluateAgain(tx, customerId, updatedAt);
    });
  }

  /** Deletes the settings, so that the next more general ones apply: everybody's, then the defaults. */
  async reset(
    caller: Caller,
    rule: AlertRuleName,
    customerId: string | null,
    ifMatch: string | undefined,
  ): Promise<void> {
    requireSettable(caller, rule, customerId);
    await this.database.write(async (tx) => {
      const before = await this.settings.findToChange(tx, rule, customerId);
      requireMatch(ifMatch, before?.version ?? 0);
      if (!before) return;
      const values = await this.valuesOfChange(tx, rule, customerId, () => this.settings.delete(tx, before));
      await this.audit.record(tx, caller.actor, customerId, { kind: 'alert-rule.reset', data: { rule }, values });
      await this.watched.evaluateAgain(tx, customerId, this.clock.now());
    });
  }

  /** Of the settings in force, which may be everybody's or the defaults. */
  private async valuesOfChange(
    tx: Transaction,
    rule: AlertRuleName,
    customerId: string | null,
    change: () => Promise<unknown>,
  ): Promise<ChangedValues> {
    const inForce = async () => (await this.settings.inForce(tx, customerId)).find(({ name }) => name === rule) ?? null;
    const before = await inForce();
    await change();
    return ruleValues(before, await inForce());
  }

  private async all(customerId: string | null): Promise<readonly ShownRule[]> {
    const set = await this.settings.setFor(this.database.read, customerId);
    return rulesInForce(set, customerId).map((inForce) => ({
      inForce,
      byDefault: alertRule(inForce.name),
      set: set.find((one) => one.rule === inForce.name && one.customerId === customerId) ?? null,
    }));
  }
}

/** The customer and the MSP share each alert, so a customer must not be able to disable, delay or downgrade it. */
export const requireSettable = ({ scope }: Caller, rule: AlertRuleName, customerId: string | null): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', { detail: 'A customer’s token can read alert rules, but not change them.' });
  if (customerId !== null && !canBeSetForCustomer(alertRule(rule))) throw unprocessable('rule_of_arbiters');
};
