import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { PruneHistory } from '../votes/store/prune-history.ts';
import type { Alert } from './alert.entity.ts';
import type { AlertNotes } from './alerts.schema.ts';
import { AlertsStore } from './alerts.store.ts';
import { eventsOfNotes, notesOf } from './rules/notes.ts';
import { ruleIs } from './rules/rule.ts';
import { signsOfSplitBrain } from './rules/vote-symptoms.ts';
import { KeepAlerts } from './keep-alerts.ts';
import { WatchedStore } from './watched.store.ts';
import { Clock } from '../kernel/time.ts';

type NotesListener = (tx: Transaction, alert: Alert, change: AlertNotes, caller: Caller) => Promise<void>;

/** What people do with an alert. */
@Injectable()
export class Alerts implements OnModuleInit {
  private readonly listeners: NotesListener[] = [];

  constructor(
    private readonly database: Database,
    private readonly alerts: AlertsStore,
    private readonly keep: KeepAlerts,
    private readonly watched: WatchedStore,
    private readonly audit: AuditStore,
    private readonly history: PruneHistory,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** Resolved alerts are deleted together with the vote history that explains them. */
  onModuleInit(): void {
    const { transitionsDays } = this.config;
    this.history.register(transitionsDays, (tx, before, limit) => this.alerts.pruneResolved(tx, before, limit));
  }

  /** The listener runs in the transaction that changes the notes. */
  onNotes(listener: NotesListener): void {
    this.listeners.push(listener);
  }

  /** @throws Refusal when there is no such alert within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<Alert> {
    const alert = await this.alerts.find(session, scope, id);
    if (!alert) throw notFound('alert');
    return alert;
  }

  /** Changes what people note on an open or resolved alert. Sends no notice, because they already know. */
  async change(caller: Caller, id: string, ifMatch: string | undefined, change: AlertNotes): Promise<Alert> {
    return this.database.write(async (tx) => {
      const before = await this.get(caller, id, tx);
      requireMatch(ifMatch, before.version);
      const notes = notesOf(change, caller, this.clock.now());
      const after = { ...before, ...notes, version: before.version + 1 };
      requireWritten(await this.alerts.update(tx, after, before.version));
      for (const listener of this.listeners) await listener(tx, before, change, caller);
      await this.audit.recordAll(tx, caller.actor, eventsOfNotes('alert', before, notes));
      return after;
    });
  }

  /** Records that a person has checked the guests after a split brain, which ends that alert. Repeating it changes nothing. */
  resolve(caller: Caller, id: string): Promise<Alert> {
    return this.database.write(async (tx) => {
      const alert = await this.get(caller, id, tx);
      if (!ruleIs(alert.rule, 'endedByPerson')) throw conflict('alert_ends_by_itself');
      if (alert.state === 'resolved') return alert;
      const vote = await this.watched.vote(tx, alert.subjectId);
      if (vote && signsOfSplitBrain(vote.findings).length > 0) throw conflict('split_brain_continues');
      const data = { alertId: id };
      await this.audit.record(tx, caller.actor, alert.customerId, { kind: 'alert.guests-checked', data });
      requireWritten(await this.keep.resolve(tx, alert, 'healthy', this.clock.now()));
      return this.get(caller, id, tx);
    });
  }
}
