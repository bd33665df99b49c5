import { Controller, Get } from '@nestjs/common';
import { z } from 'zod';
import { ruleName } from '../../alerts/alerts.schema.ts';
import { actorSchema } from '../../audit/audit.schema.ts';
import { jobSchema } from '../../changes/engine/records/jobs.schema.ts';
import { deliverySchema } from '../../delivery/deliveries.schema.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { Incidents } from '../../incidents/incidents.ts';
import { endedAt } from '../../incidents/rules/event-links.ts';
import { isBy, notesReadIn } from '../../incidents/rules/written-notes.ts';
import type { Caller } from '../../kernel/caller.ts';
import { covers, customerOf } from '../../kernel/scope.ts';
import { Clock, instant, iso, MINUTE_MS, plus } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { findingSchema, resource, time, uuid } from '../../platform/http/schemas.ts';
import { presentClusterEvent, clusterEventSchema } from '../../votes/serve/events/cluster-events.schema.ts';
import { incidentEntries, inOrder, startAndEnd, voteEntries, ENTRY_KINDS, type Entry } from './rules/entries.ts';
import { TimelineStore } from './timeline.store.ts';

/** Of each kind of record. */
const MOST_ROWS = 50;
/** When an arbiter fails, hundreds of clusters have the same event. */
const MOST_EVENTS_OF_FLEET = 10;
const NOTED = 'incident.note-changed';

const messageSchema = deliverySchema.pick({ event: true, state: true }).extend({
  channel: z.enum(['webhook', 'mail']),
  recipient: z.string().nullable().describe('The mail address, or the webhook’s name. null without the scope `admin`.'),
});

const entrySchema = resource('TimelineEntry', {
  at: time,
  kind: z.enum(ENTRY_KINDS),
  source: z
    .enum(['check', 'journal', 'umpire'])
    .describe('check: Umpire saw it on a host. journal: a node logged it. umpire: it was done in or by Umpire.'),
  customerId: uuid.nullable().default(null),
  clusterId: uuid.nullable().default(null),
  event: clusterEventSchema.optional().describe('For `event.began` and `event.ended`.'),
  findings: z.array(findingSchema).optional().describe('For `vote.changed`: what is new since the last change.'),
  alert: z.object({ id: uuid, rule: ruleName, summary: z.string() }).optional(),
  message: messageSchema.optional(),
  job: jobSchema.pick({ id: true, kind: true, options: true, state: true }).optional(),
  actor: actorSchema.nullable().optional().describe('Who did it, or requested the job.'),
  resolution: incidentSchema.shape.resolution.optional(),
  ticket: z.string().nullable().optional().describe('For `incident.ticket-changed`; null if the link was removed.'),
  note: z.string().optional().describe('For `incident.note-changed`, unless it was removed or is not for this reader.'),
  until: time.nullable().optional().describe('For `incident.muted`; null if muting was ended.'),
});

const timelineSchema = resource('Timeline', {
  items: z.array(entrySchema).describe('Oldest first.'),
  complete: z.boolean().describe('False if there were too many entries of one kind, and some are left out.'),
});

/** Puts together what is stored about the time of an incident. */
@Controller('v1/incidents/:id/timeline')
export class TimelineController {
  constructor(
    private readonly database: Database,
    private readonly incidents: Incidents,
    private readonly store: TimelineStore,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Operation(
    'incidents.timeline',
    'Get the timeline of an incident',
    'A customer’s token sees only that customer’s part. Messages are deleted after 30 days, or with their receiver.',
  )
  @Requires('read')
  @Answers(200, 'What changed on the hosts, which messages were sent, what people did, and the jobs.', timelineSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    const { scope, scopes } = caller;
    const incident = await this.incidents.get(caller, id);
    const session = this.database.read;
    const { since, openedAt, resolvedAt, resolution } = incident;
    const now = this.clock.now();
    const end = endedAt(incident);
    const query = { incident, customerId: customerOf(scope), from: since, to: resolvedAt ?? now, limit: MOST_ROWS + 1 };
    const isOfFleet = (incident.customerId ?? query.customerId) === null;
    let complete = true;
    const limited = <Row>(rows: readonly Row[], most = MOST_ROWS): Row[] => {
      complete &&= rows.length <= most;
      return rows.slice(0, most);
    };

    const mostEvents = isOfFleet ? MOST_EVENTS_OF_FLEET : MOST_ROWS;
    const events = limited(await this.store.events(session, { ...query, to: end ?? now }), mostEvents);
    // What led to the incident can be a little older than its first alert.
    const start = instant(Math.min(since, ...events.map(({ from }) => from)));
    const checks = { ...query, from: plus(start, -MINUTE_MS) };
    const transitions = isOfFleet ? [] : limited(await this.store.transitions(session, checks));
    const alerts = limited(await this.store.alerts(session, query));
    const jobs = limited(await this.store.jobs(session, { ...query, from: start, to: end ?? now }));
    const actions = covers(scope, incident.customerId) ? limited(await this.store.actions(session, query)) : [];
    const notes = notesReadIn(scope, incident);
    // The audit log has no text, so the notes take the place of its events. A note without an author is from the last of the others.
    const hasNote = ({ actor }: (typeof actions)[number]): boolean => notes.some((note) => isBy(note, actor));
    const migrated = notes.find(({ actor }) => actor === null);
    const lastEdit = migrated && actions.find((action) => action.kind === NOTED && !hasNote(action));
    const isReplaced = (action: (typeof actions)[number]): boolean =>
      action === lastEdit || (action.kind === NOTED && hasNote(action));
    // The last message is stored a moment after the time of the resolution.
    const messages = limited(await this.store.messages(session, { ...query, to: plus(query.to, MINUTE_MS) }));

    const entries: Entry[] = [
      ...incidentEntries(openedAt, end, resolution),
      ...events.flatMap((event) => {
        const { from, to, source, clusterId, customerId } = event;
        return startAndEnd('event', from, to, { source, clusterId, customerId, event: presentClusterEvent(event) });
      }),
      ...voteEntries(transitions.toReversed(), start),
      ...alerts.flatMap((alert) => {
        const details = { source: 'check', clusterId: alert.clusterId, customerId: alert.customerId, alert } as const;
        return startAndEnd('alert', alert.since, alert.clearedAt ?? alert.resolvedAt, details);
      }),
      ...jobs.flatMap((job) => {
        const { createdAt, endedAt: to, askedBy: actor, clusterId, customerId } = job;
        return startAndEnd('job', createdAt, to, { source: 'umpire', clusterId, customerId, actor, job });
      }),
      ...actions
        .filter((action) => !isReplaced(action))
        .toReversed()
        .map(({ at, kind, actor, data }) => ({ ...data, at, kind, source: 'umpire', actor }) as Entry),
      ...notes.map((note): Entry => {
        const { at, actor } = note === migrated ? (lastEdit ?? note) : note;
        return { at, kind: NOTED, source: 'umpire', actor, note: note.text };
      }),
      ...messages.map(({ at, recipient, ...message }): Entry => ({
        at: instant(Number(at)),
        kind: 'message',
        source: 'umpire',
        // Only that scope may list the receivers.
        message: { ...message, recipient: scopes.includes('admin') ? recipient : null },
      })),
    ];
    return { items: entries.toSorted(inOrder).map((entry) => ({ ...entry, at: iso(entry.at) })), complete };
  }
}
