import type { Resolution } from './rules/judge.ts';
import type { Ticket } from './rules/notice.ts';
import type { AlertRuleName, AlertSeverity, SubjectKind } from './rules/rule.ts';
import type { Finding } from '../kernel/finding.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';
import { optional } from '../platform/database/index-choice.ts';
import type { Actor } from '../kernel/actor.ts';

/** A problem that someone has to deal with. Kept as history after it is resolved. */
export const Alert = table('alerts', {
  id: id().primary(),
  /** Identifies the rule and the subject. */
  dedupKey: word().indexed(),
  /** The dedupKey while the alert is open, null afterwards. Its unique index prevents a second open alert. */
  openKey: word().nullable().indexed({ unique: true }),
  rule: word<AlertRuleName>(),
  severity: word<AlertSeverity>(),
  state: word<'open' | 'resolved'>(),
  subjectKind: word<SubjectKind>(),
  subjectId: id(),
  /** null for an arbiter or a job on one, which belong to the MSP. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable(),
  jobId: id().nullable(),
  /** null for the moment between its opening and the next round of `UpdateIncidents`, which alone writes it. */
  incidentId: id().nullable().indexed(),
  summary: text(),
  findings: json<readonly Finding[]>(),
  /** Data that depends on the rule, such as the vote's state. */
  details: json<Readonly<Record<string, unknown>>>(),
  /** When the problem began, as far as is known. The alert was opened after the delay of its rule. */
  since: instant(),
  openedAt: instant(),
  updatedAt: instant(),
  /** Since when everything is healthy again; null while it is not. */
  clearedAt: instant().nullable(),
  /**
   * Since when the problem has lasted without a break. null from its end, or from when it needs confirmation, until it is seen again, even
   * if the verdict is unclear.
   */
  lastingSince: instant().nullable(),
  resolvedAt: instant().nullable().indexed(),
  resolution: word<Resolution>().nullable(),
  /** How many update notices were sent. */
  updates: count(),
  /** How often the problem returned before the alert was resolved. */
  recurrences: count(),
  /** What the alert says now (`essence`) and what the last notice said (`told`). They differ while an update is delayed. */
  essence: text(),
  told: text(),
  toldAt: instant(),
  ticket: json<Ticket>().nullable(),
  /** Who is working on it. */
  takenBy: json<Actor>().nullable(),
  takenAt: instant().nullable(),
  /** The provider's, which no customer reads. */
  note: text().nullable(),
  customerNote: text().nullable().optional(),
  /** No update is sent before this. */
  mutedUntil: instant().nullable(),
  version: count(),
})
  .index(['arbiterId', 'id'], { name: 'alerts_by_arbiter' })
  .index(['rule', 'id'], { name: 'alerts_by_rule', where: optional('rule') })
  .index(['severity', 'id'], { name: 'alerts_by_severity', where: optional('severity') })
  .index(['since'], { name: 'alerts_by_begin' })
  .index(['state', 'id']);
export type Alert = Row<typeof Alert>;

/** A problem that has not lasted long enough for an alert. */
export const PendingAlert = table('pending_alerts', {
  dedupKey: word().primary(),
  rule: word<AlertRuleName>(),
  subjectKind: word<SubjectKind>(),
  subjectId: id(),
  since: instant(),
});
export type PendingAlert = Row<typeof PendingAlert>;

/** Settings that override the defaults of a rule. */
export const AlertRuleRow = table('alert_rules', {
  rule: word<AlertRuleName>().primary(),
  /** The customer's id or `everybody`, because a primary key cannot be null. */
  whose: word().primary(),
  customerId: id().nullable(),
  enabled: flag(),
  severity: word<AlertSeverity>(),
  afterSeconds: count(),
  resolveAfterSeconds: count(),
  version: count(),
  updatedAt: instant(),
});
export type AlertRuleRow = Row<typeof AlertRuleRow>;
