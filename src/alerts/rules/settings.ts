import { ALERT_RULES, type AlertRule, type AlertRuleName, type RuleSettings } from './rule.ts';

/** Settings for one customer or, where `customerId` is null, for everybody. */
export interface SetRule extends RuleSettings {
  readonly rule: AlertRuleName;
  readonly customerId: string | null;
}

/** The rule that applies, and where its settings come from. */
export interface RuleInForce extends AlertRule {
  readonly source: 'default' | 'everybody' | 'customer';
}

export const settingsOf = ({ enabled, severity, afterSeconds, resolveAfterSeconds }: RuleSettings): RuleSettings => ({
  enabled,
  severity,
  afterSeconds,
  resolveAfterSeconds,
});

/** Arbiters and qnetd instances belong to no customer. */
export const canBeSetForCustomer = ({ about }: AlertRule): boolean =>
  about.some((kind) => kind === 'cluster' || kind === 'job');

/**
 * The rules that apply to one customer, or to the MSP. A customer's settings override those for everybody, which override the
 * defaults.
 */
export const rulesInForce = (set: readonly SetRule[], customerId: string | null): readonly RuleInForce[] =>
  ALERT_RULES.map((rule) => {
    const own =
      customerId === null ? undefined : set.find((one) => one.rule === rule.name && one.customerId === customerId);
    const general = set.find((one) => one.rule === rule.name && one.customerId === null);
    const inForce = own ?? general;
    if (!inForce) return { ...rule, source: 'default' };
    return { ...rule, ...settingsOf(inForce), source: own ? 'customer' : 'everybody' };
  });
