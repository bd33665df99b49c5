import { ALERT_RULES, type AlertRule } from '../../src/alerts/rules/rule.ts';
import { code, page, table } from './markdown.ts';

const after = (seconds: number): string => (seconds === 0 ? 'at once' : `${seconds} s`);

const rowOf = (rule: AlertRule): string[] => [
  code(rule.name),
  rule.severity,
  after(rule.afterSeconds),
  after(rule.resolveAfterSeconds),
  rule.quietInMaintenance ? (rule.traits.includes('aboutStop') ? 'with `--whole-cluster`' : 'yes') : 'no',
  `**${rule.title}.** ${rule.why}`,
];

export const alertRulesPage = (): string =>
  page('Alert rules', 'src/alerts/rules', [
    'The rules behind [incidents](../explanation/votes.md#alerts-and-incidents), with their defaults. The message to a person [may wait longer](../how-to/alerts.md#when-you-get-a-message). [How to change one](../how-to/alerts.md#change-a-rule).',
    table(['rule', 'severity', 'opens after', 'ends after', 'quiet in maintenance', 'why'], ALERT_RULES.map(rowOf)),
  ]);
