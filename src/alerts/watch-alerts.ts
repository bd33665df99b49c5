import { Inject, Injectable } from '@nestjs/common';
import { MaintenanceStore, type WindowSubject } from '../inventory/maintenance/maintenance.store.ts';
import { chunksOf } from '../kernel/chunks.ts';
import { hasElapsed } from '../kernel/clock-change.ts';
import { Clock, SECOND_MS, earliestOf, type Instant } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { TimerName } from '../platform/clock/loop-registry.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { AlertRulesStore } from './alert-rules.store.ts';
import { ALERT_SOURCES, type AlertSource, type SubjectStatus } from './alert-source.ts';
import { AlertsStore, type Known } from './alerts.store.ts';
import { ignoreOvertaken, KeepAlerts, type Decision } from './keep-alerts.ts';
import { withoutAftermath } from './rules/excuses.ts';
import { judgeAlert, type Circumstances, type OnRecord } from './rules/judge.ts';
import { dedupKeyOf, type AlertSubject } from './rules/symptom.ts';

const BATCH = 500;
/** On SQLite, subjects evaluated side by side share a commit. On PostgreSQL each takes a connection from everyone else. */
const SIDE_BY_SIDE = 8;
/** So that a single failure of a rare source does not stop the heartbeat. */
const RETRY_MS = 10 * SECOND_MS;

interface Evaluation {
  readonly status: SubjectStatus | null;
  readonly decisions: readonly Decision[];
  /** When the outcome can change without new data; null for never. */
  readonly next: Instant | null;
}

/** Evaluates the alert rules for every subject that is due, in each worker process. */
@Injectable()
export class WatchAlerts {
  constructor(
    @Inject(ALERT_SOURCES) sources: readonly AlertSource[],
    private readonly database: Database,
    private readonly alerts: AlertsStore,
    private readonly settings: AlertRulesStore,
    private readonly calendar: MaintenanceStore,
    private readonly keep: KeepAlerts,
    private readonly clock: Clock,
    private readonly loops: Loops,
  ) {
    for (const source of sources) this.watch(source);
  }

  /** One loop for each source, so that a slow source does not hold up the others. */
  watch(source: AlertSource, name: TimerName = 'evaluate-alerts'): void {
    let last: Instant | null = null;
    const loop: Repeat = this.loops.add(name, async () => {
      const now = this.clock.now();
      const everyMs = loop.isFailing ? Math.min(source.everyMs, RETRY_MS) : source.everyMs;
      if (last !== null && !hasElapsed(last, everyMs, now)) return loop.noteSkipped();
      last = now;
      while (await this.evaluateBatch(source, loop));
    });
  }

  /** @returns whether more subjects may be due */
  private async evaluateBatch(source: AlertSource, loop: Repeat): Promise<boolean> {
    const subjects = await source.due(this.database.read, this.clock.now(), BATCH);
    const yielder = new EventLoopYielder();
    let evaluated = 0;
    for (const some of chunksOf(subjects, SIDE_BY_SIDE)) {
      // Once for all of them: subjects that began in different turns of the event loop would each get a commit of their own.
      await yielder.yieldIfDue();
      await loop.each(some, SIDE_BY_SIDE, async (subject) => {
        await this.evaluateAndSave(source, subject);
        evaluated += 1;
      });
    }
    // A subject that failed is still due and would come first again, so the next batch waits for the next run.
    return source.schedule !== undefined && evaluated >= BATCH;
  }

  /**
   * Applies the rules of a source to one subject and saves the outcome: alerts, audit events, notices and the next date.
   * Safe beside other workers: the slower one saves nothing, and the subject stays due.
   */
  private async evaluateAndSave(source: AlertSource, subject: AlertSubject): Promise<void> {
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
    const hasProblem = status?.symptoms.some(({ verdict }) => verdict === 'bad') ?? false;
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
    const decided = judged.flatMap(({ decision }) => decision ?? []);
    const decisions = withoutAftermath(decided, known.open, status?.symptoms ?? []);
    return { status, decisions, next: earliestOf([recheckAt, ...judged.map(({ next }) => next)]) };
  }
}

const windowSubject = ({ clusterId, customerId, arbiterId }: SubjectStatus): WindowSubject | null => {
  if (arbiterId === null) return null;
  return clusterId === null || customerId === null ? { arbiterId } : { clusterId, customerId, arbiterId };
};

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
  const pending = known.pending.find((one) => one.dedupKey === dedupKey) ?? null;
  const record: OnRecord | null = alert ? { kind: 'open', ...alert } : pending && { kind: 'pending', ...pending };
  const { change, next } = judgeAlert(symptom, record, circumstances);
  return { decision: change && { dedupKey, rule, symptom, alert, change }, next };
};
