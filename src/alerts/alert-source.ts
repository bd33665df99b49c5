import type { AlertRuleName } from './rules/rule.ts';
import type { AlertSubject, Symptom, Owner } from './rules/symptom.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';

/** The current symptoms of one subject, and whom it belongs to. */
export interface SubjectStatus extends Owner {
  readonly jobId: string | null;
  /** One for each rule of the source. */
  readonly symptoms: readonly Symptom[];
  /** When the symptoms can change although the subject does not become due. */
  readonly recheckAt?: Instant;
}

/** Injection token: `@Inject(ALERT_SOURCES) sources: readonly AlertSource[]`. */
export const ALERT_SOURCES = Symbol('AlertSources');

/** Supplies the data for some alert rules. */
export interface AlertSource {
  readonly rules: readonly AlertRuleName[];
  readonly everyMs: number;
  /** The subjects to evaluate now. The limit applies only to those that stay due until they are settled. */
  due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]>;
  /** @returns null when the subject is no longer monitored */
  statusOf(session: Session, subject: AlertSubject, now: Instant): Promise<SubjectStatus | null>;
  /**
   * For subjects that store when they are due. Without it, the subjects are evaluated every time, and a transaction is started only
   * if something changes.
   */
  readonly schedule?: {
    /** Locks the subject until the transaction ends. @returns false when it is no longer due */
    claim(tx: Transaction, subject: AlertSubject, now: Instant): Promise<boolean>;
    /** @param next when the subject is due again; null for not before its data changes */
    settle(tx: Transaction, subject: AlertSubject, next: Instant | null): Promise<void>;
  };
}
