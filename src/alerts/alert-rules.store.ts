import { Injectable } from '@nestjs/common';
import type { AlertRuleName } from './rules/rule.ts';
import { rulesInForce, type RuleInForce } from './rules/settings.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, lockIfShared, rowsWhere } from '../platform/database/rows.ts';
import { AlertRuleRow } from './alert.entity.ts';

export const ownerKey = (customerId: string | null): string => customerId ?? 'everybody';

@Injectable()
export class AlertRulesStore {
  /** The settings for everybody and for this customer. */
  setFor(session: Session, customerId: string | null): Promise<AlertRuleRow[]> {
    return rowsWhere(session, AlertRuleRow, { whose: [ownerKey(null), ownerKey(customerId)] });
  }

  async inForce(session: Session, customerId: string | null): Promise<readonly RuleInForce[]> {
    return rulesInForce(await this.setFor(session, customerId), customerId);
  }

  all(session: Session): Promise<AlertRuleRow[]> {
    return entityRows(session, AlertRuleRow, '', []);
  }

  /** Locks the row, so that a concurrent change waits and then sees the new version. */
  findToChange(tx: Transaction, rule: AlertRuleName, customerId: string | null): Promise<AlertRuleRow | null> {
    const where = { rule, whose: ownerKey(customerId) };
    return tx.manager.findOne(AlertRuleRow, { where, ...lockIfShared(tx) });
  }

  async put(tx: Transaction, row: AlertRuleRow): Promise<void> {
    await tx.manager.upsert(AlertRuleRow, row, ['rule', 'whose']);
  }

  async delete(tx: Transaction, { rule, whose }: AlertRuleRow): Promise<void> {
    await tx.manager.delete(AlertRuleRow, { rule, whose });
  }
}
