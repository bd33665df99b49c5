import { entryText, firstSentenceOf, type TimelineWords, type Translate } from '../../../client/history-text.ts';
import type { Incident, Timeline, TimelineEntry } from '../../../client/umpire.ts';
import { actorName } from './actors.ts';
import { pathOf } from '../find.ts';
import { jobName } from '../jobs/job-name.ts';
import { recoveriesText } from './guests.ts';
import { subjectText } from './incidents.ts';
import { table, type Columns } from './terminal.ts';
import { indented, oneLine } from './text.ts';

/** The command writes plain quotation marks, which every terminal has. */
export const inEnglish: Translate = (text, values = {}) =>
  text
    .replaceAll('’', "'")
    .replace(/[“”]/g, '"')
    .replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');

export const toSecond = (time: string): string => `${time.slice(0, 19)}Z`;

const WORDS: TimelineWords = {
  t: inEnglish,
  actor: (actor) => (actor?.kind === 'token' ? actorName(actor) : 'Umpire'),
  time: toSecond,
  alert: ({ summary }) => summary,
  job: (job) => ({ job: jobName(job), state: job.state }),
};

const whatOf = (entry: TimelineEntry): string => {
  const latest = entry.kind === 'event.began' && entry.event?.fromLatest;
  return [
    entryText(entry, WORDS),
    ...(latest ? [`It began by ${toSecond(latest)} at the latest.`] : []),
    ...(entry.findings ?? []).map(firstSentenceOf),
  ].join(' ');
};

export const TIMELINE_COLUMNS: Columns<TimelineEntry> = {
  at: ({ at }) => toSecond(at),
  source: ({ source }) => source,
  name: ({ clusterName: name, customerName }) => name && pathOf({ name, customerName }),
  what: whatOf,
};

/** The name of the cluster is in the heading, unless the incident can have several. */
export const timelineText = (incident: Incident, { items, complete }: Timeline): string => {
  const { name: _, ...withoutName } = TIMELINE_COLUMNS;
  return [
    oneLine(`${subjectText(incident)}: ${incident.diagnosis.what} (incident ${incident.id})`),
    indented(table(items, incident.clusterId === null ? TIMELINE_COLUMNS : withoutName)),
    ...recoveriesText(incident.guests).map((text) => indented(text)),
    ...(complete ? [] : ['  There are too many entries, so some are left out.']),
  ].join('\n');
};
