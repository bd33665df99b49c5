import { Injectable } from '@nestjs/common';
import { KeepAlerts, Overtaken } from '../alerts/keep-alerts.ts';
import type { RuleSettings } from '../alerts/rules/rule.ts';
import { KEYS, type Assessment } from '../diagnosis/rules/cause.ts';
import { diagnosisOf } from '../diagnosis/rules/diagnosis.ts';
import { plus, SECOND_MS, type Instant } from '../kernel/time.ts';
import type { Transaction } from '../platform/database/database.ts';
import { BLANK, type Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { LinkEvents } from './link-events.ts';
import { MembersStore } from './members.store.ts';
import { causesOf, isAboutOutage, periodOf, showsOnly, type Outage } from './rules/outages.ts';
import { SendIncidentNotice } from './send-incident-notice.ts';

export interface OutageReport {
  readonly outage: Outage;
  readonly customerId: string;
  readonly arbiterId: string;
  readonly rule: RuleSettings;
  /** The alert rules suppress its message. It is still listed. */
  readonly isSilent: boolean;
  /** It had ended before a restore, so it may have been reported already. It waits for the provider's digest. */
  readonly isOld: boolean;
  /** The incident of the dark site, if its last message is still to come and can tell of it. */
  readonly carrier: Incident | null;
  /** The customer's incidents at that time. */
  readonly during: readonly Incident[];
}

/** Stores an outage that is over as an incident for people and as an alert for programs, with their notices. */
@Injectable()
export class StoreOutage {
  constructor(
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly alerts: KeepAlerts,
    private readonly notices: SendIncidentNotice,
    private readonly links: LinkEvents,
  ) {}

  /** @throws Overtaken or a unique violation when another worker was faster: both rows get the id of the first event */
  async run(tx: Transaction, report: OutageReport, now: Instant): Promise<void> {
    const { outage, rule, isSilent, isOld, carrier } = report;
    const isSent = !isSilent && !isOld;
    const incident = incidentOf(report, isSent, now);
    // Alertmanager drops an alarm that ends before it has been sent on, and a pager stops calling.
    const dueAt = plus(now, rule.resolveAfterSeconds * SECOND_MS);
    if (isSent) {
      const summary = diagnosisOf(incident.assessment, 'provider').what;
      const incidentId = (carrier ?? incident).id;
      const { id, key: dedupKey, customerId, clusterId, arbiterId, severity, since, clearedAt } = incident;
      const past = { id, dedupKey, incidentId, customerId, clusterId, arbiterId, severity, summary, since, clearedAt };
      await this.alerts.insertPast(tx, past, now, dueAt);
    }
    if (carrier) return this.change(tx, carrier, { outages: [...(carrier.outages ?? []), outage] });

    const resolution = isSilent ? 'disabled' : 'healthy';
    const resolved: Incident = { ...incident, state: 'resolved', resolvedAt: now, resolution, version: 1 };
    await this.incidents.insert(tx, resolved);
    await this.notices.run(tx, isSent ? 'open' : null, incident, incident, now);
    await this.notices.run(tx, isSent ? 'resolve' : null, resolved, resolved, now, { onlyEndsAlarm: true, dueAt });
    for (const other of report.during)
      if (await this.isReplaced(tx, other, report, now)) await this.change(tx, other, { replacedBy: incident.id });
    await this.links.afterIncidents(tx, [resolved], []);
  }

  /** The incident of a site stays listed if it has a cluster that kept running. */
  private async isReplaced(tx: Transaction, other: Incident, report: OutageReport, now: Instant): Promise<boolean> {
    const { outage, customerId, during } = report;
    const keys = [KEYS.site(customerId), KEYS.cluster(outage.clusterId), KEYS.access(outage.clusterId)];
    if (!keys.includes(other.key) || !showsOnly(other, outage.events, periodOf(outage.events))) return false;
    const explained = [outage, ...during.filter(isAboutOutage)].map(({ clusterId }) => clusterId);
    return (await this.members.affected(tx, other, null, now)).every(({ clusterId }) => explained.includes(clusterId));
  }

  private async change(tx: Transaction, incident: Incident, change: Partial<Incident>): Promise<void> {
    if (!(await this.incidents.change(tx, incident, change))) throw new Overtaken(incident.key);
  }
}

/** As its first notice shows it. */
const incidentOf = (
  { outage, customerId, arbiterId, rule: { severity } }: OutageReport,
  isSent: boolean,
  now: Instant,
): Incident => {
  const [{ id }] = outage.events;
  const key = KEYS.outage(id);
  const { from, to } = periodOf(outage.events);
  const assessment: Assessment = { key, causes: causesOf(outage, key), meaning: 'is_over' };
  return {
    ...BLANK,
    id,
    key,
    openKey: null,
    state: 'open',
    severity,
    assessment,
    customerId,
    clusterId: outage.clusterId,
    arbiterId,
    since: from,
    openedAt: now,
    changedAt: now,
    clearedAt: to,
    notified: isSent ? { severity, assessment, topics: [] } : null,
    outages: [outage],
  };
};
