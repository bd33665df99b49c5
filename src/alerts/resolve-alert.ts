import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { requireWritten } from '../kernel/expected-version.ts';
import { conflict } from '../kernel/refusal.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import type { Alert } from './alert.entity.ts';
import { Alerts } from './alerts.ts';
import { KeepAlerts } from './keep-alerts.ts';
import { ruleIs } from './rules/rule.ts';
import { signsOfSplitBrain } from './rules/two-vote-symptoms.ts';
import { WatchedStore } from './watched.store.ts';

/** Records that a person has checked the guests after a split brain, which ends that alert. Repeating it changes nothing. */
@Injectable()
export class ResolveAlert {
  constructor(
    private readonly database: Database,
    private readonly alerts: Alerts,
    private readonly keep: KeepAlerts,
    private readonly watched: WatchedStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  run(caller: Caller, id: string): Promise<Alert> {
    return this.database.write(async (tx) => {
      const alert = await this.alerts.get(caller, id, tx);
      if (!ruleIs(alert.rule, 'endedByPerson')) throw conflict('alert_ends_by_itself');
      if (alert.state === 'resolved') return alert;
      const vote = await this.watched.vote(tx, alert.subjectId);
      if (vote && signsOfSplitBrain(vote.findings).length > 0) throw conflict('split_brain_continues');
      await this.audit.record(tx, caller.actor, alert.customerId, {
        kind: 'alert.guests-checked',
        data: { alertId: id },
      });
      requireWritten(await this.keep.resolve(tx, alert, 'healthy', this.clock.now()));
      return this.alerts.get(caller, id, tx);
    });
  }
}
