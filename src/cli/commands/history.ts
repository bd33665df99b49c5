import type { Command } from 'commander';
import {
  entryText,
  eventText,
  firstSentenceOf,
  isExplainedBy,
  lockText,
  type TimelineWords,
  type Translate,
} from '../../../client/history-text.ts';
import type { HistoryRow, Incident, Timeline, TimelineEntry } from '../../../client/umpire.ts';
import { DAY_MS, HOUR_MS, SECOND_MS } from '../../kernel/time.ts';
import { inUnits } from '../../kernel/written-span.ts';
import { action, milliseconds } from '../command.ts';
import { nullIfMissing } from '../failure.ts';
import { pathOf, subjectIn, type ListSubject } from '../find.ts';
import type { Session } from '../session.ts';
import { recoveriesText } from '../terminal/guests.ts';
import { subjectText } from '../terminal/incidents.ts';
import { table, type Columns } from '../terminal/terminal.ts';
import { actorName, duration, indented, jobName, oneLine } from '../terminal/text.ts';

const MOST_ROWS = 50;
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

interface Flags {
  readonly customer?: string;
  readonly since?: number;
  readonly timeline?: boolean;
}

/** "1 min 8 s": whether HA has reset the nodes is a matter of seconds. */
const spanText = (from: string, to: string): string => {
  const ms = Math.round((Date.parse(to) - Date.parse(from)) / SECOND_MS) * SECOND_MS;
  return ms < HOUR_MS ? inUnits(ms, ['minute', 'second']) : duration(ms);
};

const lengthOf = ({ from, to, event }: HistoryRow): string => {
  if (to === null) return 'ongoing';
  return event?.fromLatest ? `${spanText(event.fromLatest, to)} to ${spanText(from, to)}` : spanText(from, to);
};

const messageOf = ({ incident }: HistoryRow): string => {
  if (incident?.notified) return incident.hadNoReceiver ? 'no receiver' : 'sent';
  return incident?.state === 'open' ? 'not yet' : 'none';
};

const whatOf = ({ event, incident, rebootLock }: HistoryRow): string | undefined => {
  if (rebootLock) return lockText(rebootLock, inEnglish);
  if (!event) return incident?.diagnosis.what;
  return incident && isExplainedBy(event, incident)
    ? `${eventText({ ...event, reasons: [] }, inEnglish)} ${incident.diagnosis.what}`
    : eventText(event, inEnglish);
};

const latestStartOf = ({ event }: HistoryRow): string => (event?.fromLatest ? toSecond(event.fromLatest) : '');

const nameOf = ({ event, incident, rebootLock }: HistoryRow): string | null => {
  const own = event ?? rebootLock;
  return own ? pathOf({ ...own, name: own.clusterName ?? own.clusterId }) : incident && subjectText(incident);
};

const COLUMNS: Columns<HistoryRow> = {
  name: nameOf,
  since: ({ from }) => toSecond(from),
  lasted: lengthOf,
  message: messageOf,
  source: ({ event, rebootLock }) => (rebootLock ? 'lock' : (event?.source ?? 'check')),
  what: whatOf,
};

/** A terminal has no room for these. */
const ONLY_IN_CSV: Columns<HistoryRow> = {
  'since at the latest': latestStartOf,
  incident: ({ incident }) => incident?.id,
};

/** The command writes plain quotation marks, which every terminal has. */
const inEnglish: Translate = (text, values = {}) =>
  text
    .replaceAll('’', "'")
    .replace(/[“”]/g, '"')
    .replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');

const toSecond = (time: string): string => `${time.slice(0, 19)}Z`;

const WORDS: TimelineWords = {
  t: inEnglish,
  actor: (actor) => (actor?.kind === 'token' ? actorName(actor) : 'Umpire'),
  time: toSecond,
  alert: ({ summary }) => summary,
  job: (job) => ({ job: jobName(job), state: job.state }),
};

const whatHappened = (entry: TimelineEntry): string => {
  const latest = entry.kind === 'event.began' && entry.event?.fromLatest;
  return [
    entryText(entry, WORDS),
    ...(latest ? [`It began by ${toSecond(latest)} at the latest.`] : []),
    ...(entry.findings ?? []).map(firstSentenceOf),
  ].join(' ');
};

const TIMELINE_COLUMNS: Columns<TimelineEntry> = {
  at: ({ at }) => toSecond(at),
  source: ({ source }) => source,
  name: ({ clusterName: name, customerName }) => name && pathOf({ name, customerName }),
  what: whatHappened,
};

/** The name of the cluster is in the heading, unless the incident can have several. */
const timelineText = (incident: Incident, { items, complete }: Timeline): string => {
  const { name: _, ...withoutName } = TIMELINE_COLUMNS;
  return [
    oneLine(`${subjectText(incident)}: ${incident.diagnosis.what} (incident ${incident.id})`),
    indented(table(items, incident.clusterId === null ? TIMELINE_COLUMNS : withoutName)),
    ...recoveriesText(incident.guests).map((text) => indented(text)),
    ...(complete ? [] : ['  There are too many entries, so some are left out.']),
  ].join('\n');
};

const showTimelines = async ({ umpire, terminal }: Session, records: { items: Incident[] }): Promise<void> => {
  const { items } = records;
  const timelines: Record<string, Timeline> = {};
  const texts: string[] = [];
  for (const incident of items) {
    const timeline = await umpire.incidents.timeline(incident.id);
    timelines[incident.id] = timeline;
    texts.push(timelineText(incident, timeline));
  }
  terminal.show({
    json: { ...records, timelines },
    rows: items.flatMap(({ id }) => timelines[id]?.items.map((entry) => ({ ...entry, id })) ?? []),
    columns: { ...TIMELINE_COLUMNS, incident: ({ id }) => id },
    text: texts.join('\n\n') || undefined,
    none: 'There was no incident.',
  });
};

/** The incidents and the events as their own lists have them, oldest first. Programs get these instead of the rows. */
const recordsOf = async ({ umpire, terminal }: Session, subject: ListSubject, start: string | undefined) => {
  const items: Incident[] = [];
  for await (const incident of umpire.incidents.all({ ...subject, limit: start ? 100 : MOST_ROWS })) {
    // The report of a past outage is listed by the time of its event, but opened later.
    if (start && Date.parse(incident.openedAt) < Date.parse(start) - DAY_MS) break;
    if (incident.openedAt >= (start ?? '')) items.unshift(incident);
    if (!start && items.length === MOST_ROWS) break;
  }
  if (terminal.format !== 'json') return { items };
  const latest = start ? [] : (await umpire.clusterEvents.list({ ...subject, limit: MOST_ROWS })).items;
  const from = start ?? [...items.map(({ openedAt }) => openedAt), ...latest.map((event) => event.from)].toSorted()[0];
  const events = await Array.fromAsync(umpire.clusterEvents.all({ ...subject, from, limit: 500 }));
  return { items, events: events.reverse() };
};

const show = async (session: Session, name: string | undefined, flags: Flags): Promise<void> => {
  const { umpire, terminal } = session;
  // It may also be the id of something else.
  const incident = name && ID.test(name) ? await umpire.incidents.get(name).catch(nullIfMissing) : null;
  if (incident) return showTimelines(session, { items: [incident] });
  const subject = await subjectIn(session, name, flags.customer);
  const from = flags.since === undefined ? undefined : new Date(Date.now() - flags.since).toISOString();
  if (flags.timeline) return showTimelines(session, await recordsOf(session, subject, from));
  if (terminal.format === 'json') return terminal.json(await recordsOf(session, subject, from));
  const items = from
    ? await Array.fromAsync(umpire.history.all({ ...subject, from, limit: 500 }))
    : (await umpire.history.list({ ...subject, limit: MOST_ROWS })).items;
  terminal.show({
    json: { items },
    rows: items.toReversed(),
    columns: terminal.format === 'csv' ? { ...COLUMNS, ...ONLY_IN_CSV } : COLUMNS,
    forPeople: { since: (row) => [toSecond(row.from), latestStartOf(row).slice(11)].filter(Boolean).join(' to ') },
    none: 'Nothing has happened.',
  });
};

export const addHistory = (program: Command): void => {
  program
    .command('history [name]')
    .summary('what has happened, including what sent no message')
    .description(
      `Lists the latest ${MOST_ROWS} events, incidents and reboot locks of a cluster, an arbiter, a customer or the fleet, oldest first. With the id of an incident, shows its timeline.`,
    )
    .option('--customer <name>', 'only of this customer')
    .option('--since <duration>', 'all of this last period, such as 7d', milliseconds)
    .option('--timeline', 'show the timeline of each incident instead')
    .action(action(show));
};
