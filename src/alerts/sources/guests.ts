import { Injectable } from '@nestjs/common';
import { GuestState } from '../../guests/guests.entity.ts';
import { GuestsStore } from '../../guests/guests.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { earliestOf, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { AlertRulesStore } from '../alert-rules.store.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { GUEST_RULES, guestSymptom } from '../rules/guest-symptoms.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { WatchedStore } from '../watched.store.ts';

/** The guests of each Proxmox VE cluster that have lost their protection, or have not restarted. */
@Injectable()
export class GuestsSource implements AlertSource {
  readonly everyMs = 10 * SECOND_MS;
  readonly rules = GUEST_RULES;
  readonly schedule;

  constructor(
    private readonly watched: WatchedStore,
    private readonly guests: GuestsStore,
    private readonly alerts: AlertsStore,
    private readonly settings: AlertRulesStore,
    private readonly clusters: ClustersStore,
  ) {
    this.schedule = watched.scheduleOf('guest_states', 'cluster_id');
  }

  /** Includes clusters that were off-boarded, so that their alerts are resolved. */
  async due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]> {
    const rows = await this.watched.due(session, GuestState, now, limit);
    const withAlerts = await this.alerts.withAlerts(session, this.rules);
    const gone = await this.watched.withoutRow(session, withAlerts, GuestState, 'clusterId');
    return [...rows.map(({ clusterId: id }): AlertSubject => ({ kind: 'cluster', id })), ...gone];
  }

  async statusOf(session: Session, { id }: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const state = await this.guests.state(session, id);
    const cluster = state && (await this.clusters.find(session, EVERYTHING, id));
    if (!state || cluster?.state !== 'onboarded') return null;
    const { customerId, arbiterId, name } = cluster;
    const results = (await this.settings.inForce(session, customerId))
      .filter((rule) => this.rules.includes(rule.name))
      .map((rule) => guestSymptom(rule, name, state, now));
    const symptoms = results.map(({ symptom }) => symptom);
    const recheckAt = earliestOf(results.map(({ next }) => next));
    return { customerId, clusterId: id, arbiterId, jobId: null, symptoms, ...(recheckAt && { recheckAt }) };
  }
}
