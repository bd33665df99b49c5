import { Injectable } from '@nestjs/common';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { isUniqueViolation } from '../platform/database/constraint.ts';
import type { Transaction } from '../platform/database/database.ts';
import type { SubjectStatus } from './alert-source.ts';
import type { Alert } from './alert.entity.ts';
import { AlertsStore } from './alerts.store.ts';
import type { AlertChange, AlertUpdate, Resolution } from './rules/judge.ts';
import { NO_NOTES } from './rules/notes.ts';
import { ticketToReopen } from './rules/notice.ts';
import type { RuleInForce } from './rules/settings.ts';
import type { AlertSubject, Symptom, Owner } from './rules/symptom.ts';
import { SendAlertNotice } from './send-alert-notice.ts';

/** The alert has changed since it was read, by another worker or by a user who linked a ticket. */
export class Overtaken extends Error {}

/** For `catch`: the slower of two writers saves nothing, which is no error. */
export const ignoreOvertaken = (thrown: unknown): false => {
  if (thrown instanceof Overtaken || isUniqueViolation(thrown)) return false;
  throw thrown;
};

/** What to do about one rule for one subject. */
export interface Decision {
  readonly dedupKey: string;
  readonly rule: RuleInForce;
  readonly symptom: Symptom | null;
  /** null unless one is open. */
  readonly alert: Alert | null;
  readonly change: AlertChange;
}

type PastAlert = Owner & Pick<Alert, 'id' | 'dedupKey' | 'incidentId' | 'severity' | 'summary' | 'since' | 'clearedAt'>;

/** Saves a decision with its audit event and notice in one transaction. */
@Injectable()
export class KeepAlerts {
  constructor(
    private readonly alerts: AlertsStore,
    private readonly sendNotice: SendAlertNotice,
  ) {}

  /** @throws Overtaken or a unique violation when another worker was faster; the caller then rolls back */
  async run(
    tx: Transaction,
    subject: AlertSubject,
    status: SubjectStatus | null,
    decision: Decision,
    now: Instant,
  ): Promise<void> {
    const { dedupKey, rule, alert, change } = decision;
    const pending = { dedupKey, rule: rule.name, subjectKind: subject.kind, subjectId: subject.id };
    switch (change.kind) {
      case 'wait':
        return this.alerts.insertPending(tx, { ...pending, since: change.since });
      case 'forget':
        return this.alerts.deletePending(tx, dedupKey);
      case 'open': {
        const ticket = ticketToReopen(await this.alerts.latest(tx, EVERYTHING, dedupKey), now);
        const opened = { ...openedBy(decision, subject, status, change, now), ticket };
        await this.alerts.deletePending(tx, dedupKey);
        await this.alerts.insert(tx, opened);
        return this.sendNotice.run(tx, 'open', opened, now);
      }
      case 'update':
      case 'resolve': {
        if (alert === null) throw new Error('only an open alert can be changed');
        const changed =
          change.kind === 'update'
            ? updated(alert, decision, change, now)
            : resolved(alert, decision.symptom, change.because, now);
        const after = { ...changed, updatedAt: now, version: alert.version + 1 };
        if (!(await this.alerts.update(tx, after, alert.version))) throw new Overtaken(dedupKey);
        if (change.kind === 'resolve' || change.notify) await this.sendNotice.run(tx, change.kind, after, now);
        if (change.kind === 'resolve' && change.waitsSince)
          await this.alerts.insertPending(tx, { ...pending, since: change.waitsSince });
      }
    }
  }

  /** Stores an alert about an outage that is over, and sends both its notices. @param dueAt when the second one is due */
  async insertPast(tx: Transaction, past: PastAlert, now: Instant, dueAt: Instant): Promise<void> {
    const open: Alert = {
      ...blankAt(now),
      ...past,
      rule: 'past_outage',
      openKey: null,
      subjectKind: 'cluster',
      subjectId: past.clusterId ?? '',
      jobId: null,
      findings: [],
      details: {},
      lastingSince: null,
      essence: '',
      told: '',
    };
    const ended: Alert = { ...open, state: 'resolved', resolvedAt: now, resolution: 'healthy' };
    await this.alerts.insert(tx, ended);
    await this.sendNotice.run(tx, 'open', open, now);
    await this.sendNotice.run(tx, 'resolve', ended, now, dueAt);
  }

  /** Resolves the alerts of a subject that is about to be deleted, while the notices can still name it. */
  async resolveAll(tx: Transaction, subjectId: string, now: Instant): Promise<void> {
    const { open, pending } = await this.alerts.ofSubject(tx, subjectId);
    for (const { dedupKey } of pending) await this.alerts.deletePending(tx, dedupKey);
    // An alert that was changed at this very moment is resolved by its next evaluation.
    for (const alert of open) await this.resolve(tx, alert, 'gone', now);
  }

  /** @returns false if the alert has changed since it was read */
  async resolve(tx: Transaction, alert: Alert, because: Resolution, now: Instant): Promise<boolean> {
    const after = { ...resolved(alert, null, because, now), updatedAt: now, version: alert.version + 1 };
    const isSaved = await this.alerts.update(tx, after, alert.version);
    if (isSaved) await this.sendNotice.run(tx, 'resolve', after, now);
    return isSaved;
  }
}

/** What all new alerts have in common. */
const blankAt = (now: Instant) => ({
  ...NO_NOTES,
  state: 'open' as const,
  incidentId: null,
  openedAt: now,
  updatedAt: now,
  toldAt: now,
  clearedAt: null,
  resolvedAt: null,
  resolution: null,
  updates: 0,
  recurrences: 0,
  version: 1,
});

const openedBy = (
  { dedupKey, rule, symptom }: Decision,
  { kind: subjectKind, id: subjectId }: AlertSubject,
  status: SubjectStatus | null,
  { since, essence }: Extract<AlertChange, { kind: 'open' }>,
  now: Instant,
): Alert => {
  if (!symptom || !status) throw new Error('an alert needs a symptom');
  const { customerId, clusterId, arbiterId, jobId } = status;
  const { summary, findings, details } = symptom;
  return {
    ...blankAt(now),
    id: randomUUIDv7(),
    dedupKey,
    openKey: dedupKey,
    rule: rule.name,
    severity: rule.severity,
    subjectKind,
    subjectId,
    customerId,
    clusterId,
    arbiterId,
    jobId,
    summary,
    findings,
    details,
    since,
    lastingSince: since,
    essence,
    told: essence,
  };
};

const updated = (alert: Alert, { rule, symptom }: Decision, update: AlertUpdate, now: Instant): Alert => {
  const { kind: _, rewrite, notify, ...changed } = update;
  const { severity, summary, findings, details } = rewrite && symptom ? { ...symptom, severity: rule.severity } : alert;
  const after: Alert = { ...alert, ...changed, severity, summary, findings, details };
  return notify ? { ...after, told: after.essence, toldAt: now, updates: alert.updates + 1 } : after;
};

/** Keeps the description of the problem, but takes the healthy data, which goes into the ticket that is closed. */
const resolved = (alert: Alert, symptom: Symptom | null, resolution: Alert['resolution'], now: Instant): Alert => ({
  ...alert,
  state: 'resolved',
  openKey: null,
  resolution,
  resolvedAt: now,
  toldAt: now,
  details: symptom?.details ?? alert.details,
});
