import type { Command } from 'commander';
import { eventText, isExplainedBy } from '../../../client/history-text.ts';
import { endOf, readEvents, readHistory, startOf, type HistoryRow, type Subject } from '../../../client/history.ts';
import { UmpireError, type Incident, type Timeline } from '../../../client/umpire.ts';
import { HOUR_MS, SECOND_MS } from '../../kernel/time.ts';
import { inUnits } from '../../kernel/written-span.ts';
import { action, milliseconds } from '../command.ts';
import { findToShow, pathOf, subjectOf } from '../find.ts';
import type { Session } from '../session.ts';
import { subjectText } from '../terminal/incidents.ts';
import type { Columns } from '../terminal/terminal.ts';
import { duration } from '../terminal/text.ts';
import { inEnglish, TIMELINE_COLUMNS, timelineText, toSecond } from '../terminal/timeline.ts';

const MOST_ROWS = 50;
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

interface Flags {
  readonly since?: number;
  readonly timeline?: boolean;
}

/** "1 min 8 s": whether HA has reset the nodes is a matter of seconds. */
const spanText = (from: string, to: string): string => {
  const ms = Math.round((Date.parse(to) - Date.parse(from)) / SECOND_MS) * SECOND_MS;
  return ms < HOUR_MS ? inUnits(ms, ['minute', 'second']) : duration(ms);
};

const lengthOf = (row: HistoryRow): string => {
  const end = endOf(row);
  if (end === null) return 'ongoing';
  const longest = spanText(startOf(row), end);
  return row.event?.fromLatest ? `${spanText(row.event.fromLatest, end)} to ${longest}` : longest;
};

const messageOf = ({ incident }: HistoryRow): string => {
  if (incident?.notified) return incident.hadNoReceiver ? 'no receiver' : 'sent';
  return incident?.state === 'open' ? 'not yet' : 'none';
};

const whatOf = ({ event, incident }: HistoryRow): string => {
  if (!event) return incident.diagnosis.what;
  return incident && isExplainedBy(event, incident)
    ? `${eventText({ ...event, reasons: [] }, inEnglish)} ${incident.diagnosis.what}`
    : eventText(event, inEnglish);
};

const latestStartOf = ({ event }: HistoryRow): string => (event?.fromLatest ? toSecond(event.fromLatest) : '');

const COLUMNS: Columns<HistoryRow> = {
  name: ({ event, incident }) =>
    event ? pathOf({ ...event, name: event.clusterName ?? event.clusterId }) : subjectText(incident),
  since: (row) => toSecond(startOf(row)),
  lasted: lengthOf,
  message: messageOf,
  source: ({ event }) => event?.source ?? 'check',
  what: whatOf,
};

/** A terminal has no room for these. */
const ONLY_IN_CSV: Columns<HistoryRow> = {
  'since at the latest': latestStartOf,
  incident: ({ incident }) => incident?.id,
};

const showTimelines = async ({ umpire, terminal }: Session, items: readonly Incident[], more = {}): Promise<void> => {
  const timelines: Record<string, Timeline> = {};
  const texts: string[] = [];
  for (const incident of items) {
    const timeline = await umpire.incidents.timeline(incident.id);
    timelines[incident.id] = timeline;
    texts.push(timelineText(incident, timeline));
  }
  terminal.show({
    json: { items, ...more, timelines },
    rows: items.flatMap(({ id }) => timelines[id]?.items.map((entry) => ({ ...entry, id })) ?? []),
    columns: { ...TIMELINE_COLUMNS, incident: ({ id }) => id },
    text: texts.join('\n\n') || undefined,
    none: 'There was no incident.',
  });
};

/** @returns null for a name, or for the id of something else */
const incidentCalled = async ({ umpire }: Session, name: string): Promise<Incident | null> => {
  if (!ID.test(name)) return null;
  return umpire.incidents.get(name).catch((thrown: unknown) => {
    if (thrown instanceof UmpireError && thrown.status === 404) return null;
    throw thrown;
  });
};

/** Where to begin without `--since`: far enough back for the latest incidents, and for the latest events. */
const startOfLatest = async ({ umpire }: Session, subject: Subject): Promise<number> => {
  const incidents = await umpire.incidents.list({ ...subject, limit: MOST_ROWS });
  const events = await readEvents(umpire, subject, MOST_ROWS);
  const times = [...incidents.items.map(({ openedAt }) => openedAt), ...events.map(({ from }) => from)];
  return Math.min(Date.now(), ...times.map(Date.parse));
};

const show = async (session: Session, name: string | undefined, { since, timeline }: Flags): Promise<void> => {
  const incident = await incidentCalled(session, name ?? '');
  if (incident) return showTimelines(session, [incident]);
  const subject = name === undefined ? {} : subjectOf(await findToShow(session, name));
  const from = since === undefined ? await startOfLatest(session, subject) : Date.now() - since;
  const past = await readHistory(session.umpire, subject, from);
  const most = since === undefined ? MOST_ROWS : Infinity;
  const items = past.incidents.filter(({ openedAt }) => Date.parse(openedAt) >= from).slice(0, most);
  const json = { items: items.reverse(), events: past.events.reverse() };
  if (timeline) return showTimelines(session, items, json);
  session.terminal.show({
    json,
    rows: past.rows.slice(-most),
    columns: session.terminal.format === 'csv' ? { ...COLUMNS, ...ONLY_IN_CSV } : COLUMNS,
    forPeople: { since: (row) => [toSecond(startOf(row)), latestStartOf(row).slice(11)].filter(Boolean).join(' to ') },
    none: 'Nothing has happened.',
  });
};

export const addHistory = (program: Command): void => {
  program
    .command('history [name]')
    .summary('what has happened, including what sent no message')
    .description(
      `Lists the latest ${MOST_ROWS} events and incidents of a cluster, an arbiter, a customer or the fleet, oldest first. With the id of an incident, shows its timeline.`,
    )
    .option('--since <duration>', 'all of this last period, such as 7d', milliseconds)
    .option('--timeline', 'show the timeline of each incident instead')
    .action(action(show));
};
