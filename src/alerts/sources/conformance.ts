import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { UseNames } from '../../changes/advice/use-names.ts';
import type { StoredCheck } from '../../conformance/rules/judge.ts';
import { ConformanceRow, ConformanceStore } from '../../conformance/conformance.store.ts';
import { conformanceSymptom, ownRuleSymptom } from '../rules/conformance-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { WatchedStore } from '../watched.store.ts';

/** The latest conformance results of each cluster and arbiter. */
@Injectable()
export class ConformanceSource implements AlertSource {
  readonly everyMs = 10 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = [
    'not_conformant',
    'sbd_resets_nodes',
    'arbiter_unproven',
    'standby_not_ready',
  ];

  readonly schedule;

  constructor(
    private readonly watched: WatchedStore,
    private readonly results: ConformanceStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly useNames: UseNames,
  ) {
    this.schedule = watched.scheduleOf('conformance_results', 'subject_id');
  }

  /** Includes subjects whose results were deleted, so that their alerts are resolved. */
  async due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]> {
    const rows = await this.watched.due(session, ConformanceRow, now, limit);
    const withAlerts = await this.alerts.withAlerts(session, this.rules);
    const unchecked = await this.watched.withoutRow(session, withAlerts, ConformanceRow, 'subjectId');
    return [...rows.map(({ kind, subjectId: id }) => ({ kind, id })), ...unchecked];
  }

  async statusOf(session: Session, { kind, id }: AlertSubject): Promise<SubjectStatus | null> {
    const row = await this.results.find(session, EVERYTHING, id);
    if (!row) return null;
    const { arbiterId } = row;
    const checks = await this.withNamesInActions(session, row.checks);
    if (kind === 'arbiter') {
      const arbiter = await this.arbiters.find(session, EVERYTHING, id);
      const judged = { ...row, checks, owner: `Arbiter ${arbiter?.name ?? id}` };
      const symptoms = [
        conformanceSymptom(judged),
        ownRuleSymptom(judged, 'arbiter_unproven'),
        ownRuleSymptom(judged, 'standby_not_ready'),
      ];
      return arbiter && { customerId: null, clusterId: null, arbiterId, jobId: null, symptoms };
    }
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (cluster?.state !== 'onboarded') return null;
    const judged = { ...row, checks, owner: `Cluster ${cluster.name}` };
    const symptoms = [conformanceSymptom(judged), ownRuleSymptom(judged, 'sbd_resets_nodes')];
    return { customerId: cluster.customerId, clusterId: id, arbiterId, jobId: null, symptoms };
  }

  private async withNamesInActions(session: Session, checks: readonly StoredCheck[]): Promise<StoredCheck[]> {
    const commands = checks.flatMap(({ action }) => action?.command ?? []);
    const named = await this.useNames.inCommands(session, EVERYTHING, commands);
    return checks.map((check) =>
      check.action ? { ...check, action: { ...check.action, command: named(check.action.command) } } : check,
    );
  }
}
