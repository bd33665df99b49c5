import { Injectable } from '@nestjs/common';
import type { AlertSource, SubjectStatus } from '../alerts/alert-source.ts';
import type { AlertRuleName } from '../alerts/rules/rule.ts';
import type { AlertSubject, Symptom } from '../alerts/rules/symptom.ts';
import { WatchAlerts } from '../alerts/watch-alerts.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { RegularBackups } from './regular-backups.ts';

/** A backup that is missing or overdue is begun at once, so this goes by how that ends. The age of a file would also count downtime. */
@Injectable()
export class BackupsSource implements AlertSource {
  /** At every round of its loop. */
  readonly everyMs = 0;
  readonly rules: readonly AlertRuleName[] = ['backup_failing'];

  constructor(
    private readonly backups: RegularBackups,
    private readonly installation: Installation,
    watcher: WatchAlerts,
  ) {
    watcher.watch(this, 'watch-backups');
  }

  async due(): Promise<readonly AlertSubject[]> {
    return [{ kind: 'service', id: await this.installation.id() }];
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const { verdict, reason } = this.backups.outcome();
    const summary = 'Umpire cannot back up its database.';
    const details = { backup: { reason } };
    const symptom: Symptom = { rule: 'backup_failing', verdict, since: now, summary, findings: [], details };
    return Promise.resolve({ customerId: null, clusterId: null, arbiterId: null, jobId: null, symptoms: [symptom] });
  }
}
