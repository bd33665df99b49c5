import { Injectable } from '@nestjs/common';
import { Outbox } from '../alerts/outbox.ts';
import { noticeData, urgencyOf, type AlertAction } from '../alerts/rules/notice.ts';
import { SendAlertNotice } from '../alerts/send-alert-notice.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { Assessment, Cause, CauseCode } from '../diagnosis/rules/cause.ts';
import { diagnosisOf, type Reader } from '../diagnosis/rules/diagnosis.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { noticeFor, type Notice } from '../kernel/notice.ts';
import { EVERYTHING, onlyCustomer } from '../kernel/scope.ts';
import { iso, isoOrNull, plus, type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { IncidentGuests } from './incident-guests.ts';
import { isNew, type Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import { summarise } from './rules/affected.ts';
import { causeSinceOf } from './rules/cause-start.ts';
import { codesFor } from './rules/customer-parts.ts';
import { guestNewsOf, incidentText, type IncidentNews } from './rules/notice-text.ts';
import { isAboutOutage, latestStartOf } from './rules/outages.ts';
import { isWorse } from './rules/severity.ts';
import { runningTimers, SETTLING_MS, type Sighting } from './rules/sighting.ts';

const EVENTS = { open: 'incident.opened', update: 'incident.updated', resolve: 'incident.resolved' } as const;

export interface Sending extends Pick<Notice, 'urgency' | 'onlyEndsAlarm' | 'dueAt'> {
  /** Those whose grace period has ended. Only their clusters are listed. */
  readonly reported?: readonly Sighting[];
}

/** An incident as people are told of it: without the causes that may still end within their grace period. */
const asTold = (incident: Incident, partOf: string | null): Assessment => {
  const { state, notified, assessment } = incident;
  const told = state === 'open' && notified ? { ...notified.assessment, since: assessment.since } : assessment;
  const [first] = told.causes;
  if (!first || partOf === null || !notified?.parts?.[partOf]) return told;
  const causeOf = (code: CauseCode): Cause => told.causes.find((one) => one.code === code) ?? { ...first, code };
  return { ...told, causes: codesFor(partOf, notified).map(causeOf) };
};

const looksOf = ({ changedAt, clearedAt, assessment: { remaining, isUnseen } }: Incident): string =>
  JSON.stringify([changedAt, clearedAt, remaining?.causes[0]?.code, isUnseen]);

/** A customer gets an update only if its own part has changed, or has become more severe. */
const actionFor = (
  id: string,
  action: AlertAction | null,
  { notified: was }: Incident,
  { notified: is }: Incident,
  reported: readonly Sighting[] = [],
): AlertAction | null => {
  if (action === 'resolve' || !was || !is) return action;
  const isOther = was.parts !== undefined && codesFor(id, is).some((code) => !codesFor(id, was).includes(code));
  const hasIt = (one: Sighting): boolean =>
    one.customerId === id &&
    runningTimers(one).every(({ code }) => codesFor(id, is).includes(code)) &&
    one.alerts.some(({ applies, severity }) => applies && severity === is.severity);
  return isOther || (isWorse(is.severity, was.severity) && reported.some(hasIt)) ? 'update' : null;
};

/** Records the change of an incident in the audit log, and tells the provider and each affected customer. */
@Injectable()
export class SendIncidentNotice {
  constructor(
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly guests: IncidentGuests,
    private readonly alerts: SendAlertNotice,
    private readonly audit: AuditStore,
    private readonly outbox: Outbox,
  ) {}

  /** @param action null if the change is not worth a notice, or that still waits. Customers that have joined get their first one even then */
  async run(
    tx: Transaction,
    action: AlertAction | null,
    before: Incident,
    after: Incident,
    now: Instant,
    { reported, ...sending }: Sending = {},
  ): Promise<void> {
    const clusterIds = reported?.flatMap(({ clusterId }) => clusterId ?? []);
    const { id: incidentId, customerId, key, severity, resolution, assessment } = after;
    const cause = assessment.causes[0]?.code ?? '';
    const data = { incidentId, dedupKey: key, severity, resolution, cause, notified: after.notified !== null };
    const happened = isNew(before) ? 'open' : after.state === 'resolved' ? 'resolve' : 'update';
    // Open pages follow the audit log, and need every change of the diagnosis.
    if (happened !== 'update' || action !== null || looksOf(after) !== looksOf(before))
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: EVENTS[happened], data });
    const notice = action && (await this.noticeOf(tx, action, after, null, now, clusterIds));
    const isReceived = notice && (await this.outbox.run(tx, { ...notice, ...sending }));
    if (action === 'open' && !isReceived) await this.incidents.noteNoReceiver(tx, incidentId);
    const tell = async (id: string, own: AlertAction | null, incident: Incident): Promise<void> => {
      if (own === null || !(await this.outbox.hasListenerOf(tx, id))) return;
      const listed = own === 'resolve' ? undefined : clusterIds;
      await this.outbox.run(tx, await this.noticeOf(tx, own, incident, id, now, listed));
    };
    const [earlier, later] = [new Set(before.notifiedCustomerIds), new Set(after.notifiedCustomerIds)];
    for (const id of later)
      await tell(id, earlier.has(id) ? actionFor(id, action, before, after, reported) : 'open', after);
    // Its own clusters have been well for a minute.
    const ended = { clearedAt: plus(now, -SETTLING_MS), resolvedAt: now, resolution: 'healthy' } as const;
    for (const id of earlier) if (!later.has(id)) await tell(id, 'resolve', { ...before, ...ended });
  }

  /** The notice as one listener may see it. */
  async noticeFor(
    session: Session,
    action: AlertAction,
    incident: Incident,
    listener: Pick<Notice, 'customerId'>,
    now: Instant,
  ): Promise<Notice> {
    const partOf = incident.customerId === null ? listener.customerId : null;
    return noticeFor(await this.noticeOf(session, action, incident, partOf, now), listener);
  }

  /** @param partOf the customer who gets only their part of an incident of the provider; null for the whole incident */
  private async noticeOf(
    session: Session,
    action: AlertAction,
    incident: Incident,
    partOf: string | null,
    now: Instant,
    clusterIds?: readonly string[],
  ): Promise<Notice> {
    const { id, key, severity, resolution } = incident;
    const assessment = asTold(incident, partOf);
    const customerId = partOf ?? incident.customerId;
    const names = await this.alerts.namesOf(session, { ...incident, customerId });
    const all = await this.members.affected(session, incident, customerId, now);
    const listed = clusterIds && new Set(clusterIds);
    const affected = summarise(
      all.filter(({ clusterId }) => clusterId === incident.clusterId || (listed?.has(clusterId) ?? true)),
    );
    const sinceLatest = isAboutOutage(incident) ? latestStartOf(incident.outages ?? []) : null;
    const lead = await this.members.lead(session, id, customerId);
    const guests = guestNewsOf(await this.guests.of(session, incident));
    const contentFor = async (reader: Reader): Promise<Pick<Notice, 'data' | 'subject' | 'text'>> => {
      const shown = reader === 'provider' ? names : { ...names, arbiter: null };
      const ticket = partOf === null ? incident.ticket : null;
      const diagnosis = diagnosisOf(assessment, reader);
      const news: IncidentNews = {
        ...shown,
        action,
        severity,
        diagnosis,
        affected,
        since: iso(causeSinceOf(incident)),
        ...(sinceLatest && { sinceLatest: iso(sinceLatest) }),
        ...(assessment.meaning === 'kept_running' && { hasKeptRunning: true }),
        ...(guests && { guests }),
        clearedAt: isoOrNull(incident.clearedAt ?? incident.resolvedAt),
        resolution,
        ticket,
      };
      const { title, whole } = incidentText(news, 'en');
      const scope = reader === 'provider' ? EVERYTHING : onlyCustomer(customerId ?? '');
      // Templates that were written for alerts keep their values.
      const ofAlert = lead && noticeData(action, await this.alerts.asNoticed(session, scope, lead), shown);
      const data = {
        rule: 'vote_at_risk',
        findings: [],
        ...ofAlert,
        ...news,
        incidentId: id,
        dedupKey: key,
        summary: diagnosis.what,
        description: whole,
        openedAt: iso(incident.openedAt),
        resolvedAt: isoOrNull(incident.resolvedAt),
        links: { ...(ofAlert?.['links'] as object | undefined), incident: `/v1/incidents/${id}` },
      };
      return { data, subject: title, text: whole };
    };
    return {
      event: EVENTS[action],
      customerId,
      occurredAt: now,
      urgency: urgencyOf({ severity, rule: lead?.rule ?? 'vote_at_risk' }),
      page: `/incidents/${id}`,
      thread: key,
      isForProviderOnly: incident.notified?.isForProviderOnly ?? false,
      ...(partOf === null
        ? { ...(await contentFor('provider')), forCustomer: await contentFor('customer') }
        : { ...(await contentFor('customer')), isForCustomerOnly: true }),
    };
  }
}
