import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import type { Alert } from '../alerts/alert.entity.ts';
import { Alerts } from '../alerts/alerts.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { readerIn } from '../diagnosis/diagnosis.schema.ts';
import { diagnosisOf } from '../diagnosis/rules/diagnosis.ts';
import type { Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { forbidden, notFound } from '../kernel/refusal.ts';
import { covers, customerOf, EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Clock, earliestOf, iso, isoOrNull, parseInstant, type Instant } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { presentRecoveries } from '../votes/serve/events/cluster-events.schema.ts';
import { PruneHistory } from '../votes/store/prune-history.ts';
import type { AlertNotes } from '../alerts/alerts.schema.ts';
import { eventsOfNotes, NO_NOTES, notesFor, notesOf } from '../alerts/rules/notes.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentGuests } from './incident-guests.ts';
import type { IncidentChange } from './incidents.schema.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import { summarise } from './rules/affected.ts';
import { endOf } from './rules/grace-period.ts';
import { causeSinceOf } from './rules/cause-start.ts';
import { notesReadIn, notesWith, withoutNote } from './rules/written-notes.ts';

/** When the cause that its diagnosis shows began. */
export const shownSince = (incident: Incident): Instant =>
  incident.assessment.remaining ? (incident.clearedAt ?? incident.since) : causeSinceOf(incident);

/** Without its clusters and guests, which take queries. */
export const presentIncident = (scope: Scope, incident: Incident) => {
  const { remaining } = incident.assessment;
  const shown = {
    ...incident,
    ...(remaining && { clearedAt: null }),
    ...notesFor(scope, incident),
    // What the provider has noted on its own incident is not for the customers that it affects.
    ...(!covers(scope, incident.customerId) && NO_NOTES),
  };
  return {
    ...withIsoTimes(shown, 'since', 'openedAt', 'clearedAt', 'resolvedAt', 'takenAt', 'mutedUntil'),
    notes: notesReadIn(scope, incident).map((note) => withIsoTimes(note, 'at')),
    causeSince: iso(shownSince(incident)),
    diagnosis: diagnosisOf(remaining ?? incident.assessment, readerIn(scope)),
    notified: incident.notified !== null,
    hadNoReceiver: incident.hadNoReceiver ?? false,
    notifyAt: isoOrNull(earliestOf(incident.waiting?.timers.map(endOf) ?? [])),
  };
};

@Injectable()
export class Incidents implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly incidents: IncidentsStore,
    private readonly members: MembersStore,
    private readonly guests: IncidentGuests,
    private readonly alerts: Alerts,
    private readonly audit: AuditStore,
    private readonly history: PruneHistory,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** Resolved incidents are deleted together with their alerts. */
  onModuleInit(): void {
    const { transitionsDays } = this.config;
    this.history.register(transitionsDays, (tx, before, limit) => this.incidents.pruneResolved(tx, before, limit));
    this.alerts.onNotes((tx, alert, change, caller) => this.copyNotes(tx, alert, change, caller));
  }

  /** @throws Refusal when there is no such incident within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<Incident> {
    const incident = await this.incidents.find(session, scope, id);
    if (!incident) throw notFound('incident');
    return incident;
  }

  /** A customer sees only their own part. */
  async present(scope: Scope, incident: Incident) {
    const affected = await this.members.affected(this.database.read, incident, customerOf(scope), this.clock.now());
    return {
      ...presentIncident(scope, incident),
      affected: summarise(affected),
      guests: presentRecoveries(await this.guests.of(this.database.read, incident)),
    };
  }

  /** Changes what people note on an incident. Sends no notice, because they already know. */
  async change(caller: Caller, id: string, ifMatch: string | undefined, asked: IncidentChange): Promise<Incident> {
    return this.database.write(async (tx) => {
      const before = await this.get(caller, id, tx);
      if (!covers(caller.scope, before.customerId))
        throw forbidden('forbidden', {
          detail: 'This incident is the provider’s, so only the provider can change it.',
        });
      requireMatch(ifMatch, before.version);
      const removal = asked.removeNoteAt && withoutNote(before, parseInstant(asked.removeNoteAt), caller.scope);
      if (removal === null) throw notFound('note');
      // The incident and its alerts have a copy of the latest note, which may be the removed one.
      const change = removal ? { note: removal.latest, ...asked } : asked;
      const notesLeft = removal ? { notes: removal.rest } : {};
      const after = await this.annotate(tx, { ...before, ...notesLeft }, change, caller, asked.note);
      const notes = notesOf(change, caller, this.clock.now());
      // Customers see their alerts, so those of the provider's incidents get only the mute.
      await this.members.annotate(tx, id, before.customerId === null ? { mutedUntil: after.mutedUntil } : notes);
      await this.audit.recordAll(tx, caller.actor, eventsOfNotes('incident', before, notes));
      return after;
    });
  }

  /** Programs that mute an alert expect people to hear no more of it. An incident of many clusters stays as it is. */
  private async copyNotes(tx: Transaction, alert: Alert, change: AlertNotes, caller: Caller): Promise<void> {
    const incident = alert.incidentId === null ? null : await this.incidents.find(tx, EVERYTHING, alert.incidentId);
    if (incident?.state !== 'open' || incident.clusterId !== alert.clusterId || incident.arbiterId !== alert.arbiterId)
      return;
    await this.annotate(tx, incident, change, caller, change.note);
  }

  /** @param written what the caller has written */
  private async annotate(
    tx: Transaction,
    before: Incident,
    change: AlertNotes,
    caller: Caller,
    written: AlertNotes['note'],
  ): Promise<Incident> {
    const now = this.clock.now();
    const changed = { ...notesOf(change, caller, now), notes: notesWith(before, written, caller, now) };
    requireWritten(await this.incidents.change(tx, before, changed));
    return { ...before, ...changed, version: before.version + 1 };
  }
}
