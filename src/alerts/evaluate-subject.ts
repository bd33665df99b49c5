import { Injectable } from '@nestjs/common';
import { MaintenanceStore, type WindowSubject } from '../inventory/maintenance/maintenance.store.ts';
import { Clock, earliestOf, type Instant } from '../kernel/time.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { AlertRulesStore } from './alert-rules.store.ts';
import type { AlertSource, SubjectStatus } from './alert-source.ts';
import { AlertsStore, type Known } from './alerts.store.ts';
import { ignoreOvertaken, KeepAlerts, type Decision } from './keep-alerts.ts';
import { withoutAftermath } from './rules/aftermath.ts';
import { judgeAlert, type Circumstances, type OnRecord } from './rules/judge.ts';
import { dedupKeyOf, type AlertSubject, type Symptom } from './rules/symptom.ts';

interface Evaluation {
  readonly status: SubjectStatus | null;
  readonly decisions: readonly Decision[];
  /** When the outcome can change without new data; null for never. */
  readonly next: Instant | null;
}

/** Applies the alert rules of a source to one subject and saves the outcome: alerts, audit events, notices and the next date. */
@Injectable()
export class EvaluateSubject {
  constructor(
    private readonly database: Database,
    private readonly alerts: AlertsStore,
    private readonly settings: AlertRulesStore,
    private readonly calendar: MaintenanceStore,
    private readonly keep: KeepAlerts,
    private readonly clock: Clock,
  ) {}

  /** Safe beside other workers: the slower one saves nothing, and the subject stays due. */
  async run(source: AlertSource, subject: AlertSubject): Promise<void> {
    if (!source.schedule) {
      // Such subjects are evaluated often and rarely change, so most evaluations need no write transaction.
      const { decisions } = await this.evaluate(this.database.read, source, subject, this.clock.now());
      if (decisions.length === 0) return;
    }
    await this.database.write((tx) => this.save(tx, source, subject)).catch(ignoreOvertaken);
  }

  private async save(tx: Transaction, source: AlertSource, subject: AlertSubject): Promise<void> {
    const now = this.clock.now();
    if (source.schedule && !(await source.schedule.claim(tx, subject, now))) return;
    const { status, decisions, next } = await this.evaluate(tx, source, subject, now);
    for (const decision of decisions) await this.keep.run(tx, subject, status, decision, now);
    await source.schedule?.settle(tx, subject, next);
  }

  private async evaluate(
    session: Session,
    source: AlertSource,
    subject: AlertSubject,
    now: Instant,
  ): Promise<Evaluation> {
    const status = await source.statusOf(session, subject, now);
    const keys = source.rules.map((rule) => dedupKeyOf(rule, subject));
    const known = await this.alerts.known(session, keys);
    const hasProblem = status?.symptoms.some(isBad) ?? false;
    const recheckAt = status?.recheckAt ?? null;
    if (!hasProblem && known.open.length + known.pending.length === 0)
      return { status, decisions: [], next: recheckAt };
    const customerId = status?.customerId ?? null;
    const rules = await this.settings.inForce(session, customerId);
    const planned = status && windowSubject(status);
    const windows = planned ? await this.calendar.windowsOf(session, planned, now) : [];
    const judged = rules
      .filter(({ name }) => source.rules.includes(name))
      .map((rule) => judgeRule({ rule, windows, now }, subject, status, known));
    return {
      status,
      decisions: withoutAftermath(
        judged.flatMap(({ decision }) => decision ?? []),
        known.open,
        status?.symptoms ?? [],
      ),
      next: earliestOf([recheckAt, ...judged.map(({ next }) => next)]),
    };
  }
}

const windowSubject = ({ clusterId, customerId, arbiterId }: SubjectStatus): WindowSubject | null => {
  if (arbiterId === null) return null;
  return clusterId === null || customerId === null ? { arbiterId } : { clusterId, customerId, arbiterId };
};

const isBad = ({ verdict }: Symptom): boolean => verdict === 'bad';

const judgeRule = (
  circumstances: Circumstances,
  subject: AlertSubject,
  status: SubjectStatus | null,
  known: Known,
): { readonly decision: Decision | null; readonly next: Instant | null } => {
  const { rule } = circumstances;
  const dedupKey = dedupKeyOf(rule.name, subject);
  const symptom = status?.symptoms.find((one) => one.rule === rule.name) ?? null;
  const alert = known.open.find((one) => one.dedupKey === dedupKey) ?? null;
  const pending = known.pending.find((one) => one.dedupKey === dedupKey);
  const record: OnRecord | null = alert
    ? { kind: 'open', ...alert }
    : pending
      ? { kind: 'pending', since: pending.since }
      : null;
  const { change, next } = judgeAlert(symptom, record, circumstances);
  return { decision: change && { dedupKey, rule, symptom, alert, change }, next };
};
