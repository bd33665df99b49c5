import type { Backups, Briefing, EndedIncidents, Incident, StandbyCopy, Watcher } from '../../../client/umpire.ts';
import { localTime } from '../parse-time.ts';
import { findingsText } from './terminal.ts';
import { age, counted, oneLine } from './text.ts';

const WATCHERS: Readonly<Record<Watcher['state'], string>> = {
  heartbeat: 'A watcher gets the heartbeat.',
  metrics: 'Your monitoring reads the metrics.',
  failing: 'The heartbeat does not arrive:',
  unknown: 'It is unknown whether anything watches Umpire.',
  none: 'Nobody would notice if Umpire stopped. Set UMPIRE_HEARTBEAT_URL; on an installed server, use "sudo umpire set".',
};

const pathOf = (...names: (string | null | undefined)[]): string => names.filter(Boolean).join('/');

const whoseOf = ({ affected: { customers, clusters, first }, customerName }: Incident): string =>
  customers > 1
    ? counted(customers, 'customer')
    : pathOf(first[0]?.customerName ?? customerName ?? 'Umpire', clusters === 1 ? first[0]?.clusterName : null);

const endedLines = ({ total, first }: EndedIncidents, how: string): string[] => [
  `  ${counted(total, 'incident')} ended ${how}.`,
  ...first.map((one) => `    ${oneLine(`${whoseOf(one)}, ${localTime(one.since)}: ${one.diagnosis.what}`)}`),
];

const backupLine = ({ state, lastAt }: Backups): string => {
  if (state === 'off')
    return 'No regular backups are made. Set UMPIRE_BACKUP_DIR; on an installed server, use "sudo umpire set".';
  if (lastAt === null) return 'No backup has been made yet.';
  return `The last backup is ${age(lastAt)} old${state === 'overdue' ? ', and the next one is overdue' : ''}.`;
};

export const briefingText = ({ days, notified, silent, maintenance, renewals, backups, watcher }: Briefing): string =>
  [
    `Last ${days} days`,
    ...endedLines(notified, 'after a message'),
    ...endedLines(silent, 'before a message was due'),
    `Next ${days} days`,
    `  ${counted(renewals.due, 'renewal')} due, ${renewals.failing} failing.`,
    `  ${counted(maintenance.total, 'maintenance window')}.`,
    ...maintenance.first.map(({ customerName, clusterName, arbiterName, from, to, reason }) => {
      const name = pathOf(customerName, clusterName ?? arbiterName);
      return `    ${oneLine(`${name}, ${localTime(from)} to ${localTime(to)}: ${reason}`)}`;
    }),
    ...(backups && watcher
      ? ['Umpire itself', `  ${backupLine(backups)}`, `  ${WATCHERS[watcher.state]} ${watcher.problem ?? ''}`.trimEnd()]
      : []),
  ].join('\n');

const NONE =
  'No standby has a copy of Umpire, so every vote depends on this server. Add one: umpire add standby root@HOST';

const sentenceOf = ({ state, name, backupAt, qnetds }: StandbyCopy): string => {
  if (state === 'none') return NONE;
  const copy = backupAt === null ? 'It has no copy of Umpire yet' : `Its copy of Umpire is ${age(backupAt)} old`;
  if (state === 'copying')
    return `The standby ${name} is being set up. ${copy}, and ${qnetds.ready} of ${qnetds.total} qnetds are tested.`;
  return `The standby ${name} is ${state === 'ready' ? 'ready' : 'not ready'}. ${copy}.`;
};

export const standbyCopyLines = (copy: StandbyCopy | null): string[] =>
  copy ? [sentenceOf(copy), ...(copy.finding ? [findingsText([copy.finding])] : [])] : [];
