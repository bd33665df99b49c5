import { z } from 'zod';
import type { AlertRule } from './rules/rule.ts';
import { settingsOf, type RuleInForce } from './rules/settings.ts';
import { iso, type Instant } from '../kernel/time.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import { ruleName, severity } from './alerts.schema.ts';
import { valuesAsShown } from '../audit/rules/values.ts';

const A_WEEK = 7 * 86_400;
const seconds = z.int().min(0).max(A_WEEK);

export const ruleParam = z.strictObject({ rule: ruleName });
export const ruleQuery = z.strictObject({
  customerId: uuid.optional().describe('Only for this customer. Default: for everybody.'),
});
export type RuleQuery = z.output<typeof ruleQuery>;

export const rulePageQuery = pageQuery.extend(ruleQuery.shape);

export const newRuleSettings = z
  .strictObject({
    enabled: z.boolean(),
    severity,
    afterSeconds: seconds.describe(
      'How long the problem must last before an alert is opened; 0 opens it at once. With a stored rule, the message waits no longer than that.',
    ),
    resolveAfterSeconds: seconds.describe(
      'How long everything must be healthy before the alert is resolved; 0 resolves it at once.',
    ),
  })
  .meta({ id: 'AlertRuleSettings' });

export const alertRuleSchema = resource('AlertRule', {
  rule: ruleName,
  title: z.string(),
  about: z.array(z.enum(['cluster', 'instance', 'arbiter', 'job', 'service'])),
  why: z.string(),
  remedy: z.string(),
  quietInMaintenance: z
    .boolean()
    .describe('For a cluster or guests that have stopped, only in a maintenance window with `stopsCluster`.'),
  ...newRuleSettings.shape,
  source: z.enum(['default', 'everybody', 'customer']).describe('Where these settings come from.'),
  default: z.object(newRuleSettings.shape),
  version: z.int().describe('0 if nothing is set here.'),
  updatedAt: time.nullable(),
});
export const alertRulePageSchema = pageOf(alertRuleSchema);

/** The rule that applies, its default, and what is set at exactly the requested level. */
export interface ShownRule {
  readonly inForce: RuleInForce;
  readonly byDefault: AlertRule;
  readonly set: { readonly version: number; readonly updatedAt: Instant } | null;
}

export const presentRule = ({ inForce, byDefault, set }: ShownRule) => ({
  ...inForce,
  rule: inForce.name,
  about: [...inForce.about],
  default: settingsOf(byDefault),
  version: set?.version ?? 0,
  updatedAt: set && iso(set.updatedAt),
});

export const ruleValues = valuesAsShown(alertRuleSchema, (inForce: ShownRule['inForce']) => inForce);
