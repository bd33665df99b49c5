import type {
  Action,
  Alert,
  ClusterWithVote,
  Diagnosis,
  Incident,
  IncidentInHistory,
  Trouble,
} from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';
import { pathOf } from '../find.ts';
import { recoveriesText } from './guests.ts';
import { stateLabel } from './tally.ts';
import { age, counted, duration, indented } from './text.ts';

const MOST_NOTES = 3;
const MOST_NAMES = 5;

type Handled = Pick<Alert, 'takenBy' | 'ticket' | 'mutedUntil'>;

const isMuted = ({ mutedUntil }: Pick<Alert, 'mutedUntil'>): boolean => Date.parse(mutedUntil ?? '') > Date.now();

/** Who is working on it, its ticket, and whether it is muted. */
export const handlingOf = ({ takenBy, ticket, mutedUntil }: Handled): string =>
  [
    takenBy?.kind === 'token' && (takenBy.userName ?? takenBy.subject ?? tokenLabel(takenBy.tokenName) ?? 'somebody'),
    ticket?.id,
    isMuted({ mutedUntil }) && 'muted',
  ]
    .filter(Boolean)
    .join(', ');

/** The command has a line of its own, so that it can be copied whole. */
const actionText = ({ command, hosts }: Action): string =>
  `${hosts.length === 0 ? 'Run' : `Run as root on ${hosts.join(' and on ')}`}:\n${indented(command)}`;

export const diagnosisText = ({ what, meaning, next, action }: Diagnosis): string =>
  [`${what} ${meaning}`, `What to do: ${next}`, ...(action ? [actionText(action)] : [])].join('\n');

const listed = (names: readonly string[], total: number): string =>
  `${names.slice(0, MOST_NAMES).join(', ')}${total > MOST_NAMES ? ` and ${total - MOST_NAMES} more` : ''}`;

const affectedText = ({ clusterId, affected: { customers, clusters, first } }: Incident): string[] => {
  if (clusterId !== null || clusters === 0) return [];
  const names = first.map(({ customerName, clusterName: name }) => pathOf({ customerName, name }));
  return [`Affects ${counted(clusters, 'cluster')} of ${counted(customers, 'customer')}: ${listed(names, clusters)}`];
};

/** What an incident is about. */
export const subjectText = ({ clusterId, clusterName, customerName, arbiterName }: IncidentInHistory): string => {
  // A cluster that has been removed has no name any more.
  const name = clusterName ?? clusterId;
  return name ? pathOf({ customerName, name }) : (arbiterName ?? customerName ?? 'Umpire');
};

const waitingText = ({ notifyAt }: Incident): string[] =>
  notifyAt ? [`No message yet. One is due in ${duration(Date.parse(notifyAt) - Date.now())} if this lasts.`] : [];

export const incidentText = (incident: Incident): string => {
  const { severity, diagnosis, takenBy, since, clearedAt, notes } = incident;
  const subject = subjectText(incident);
  if (clearedAt !== null) return `${subject}  resolved ${age(clearedAt)} ago. It was: ${diagnosis.what}`;
  const handling = `${takenBy?.kind === 'token' ? 'taken by ' : ''}${handlingOf(incident)}`;
  const body = [
    diagnosisText(diagnosis),
    // The incident of the node lists the same guests.
    ...(diagnosis.cause === 'guest_down' ? [] : recoveriesText(incident.guests)),
    ...affectedText(incident),
    ...waitingText(incident),
    ...notes.slice(-MOST_NOTES).map(({ text, byCustomer }) => `${byCustomer ? "Customer's note" : 'Note'}: ${text}`),
  ];
  return `${subject}  ${severity}  for ${age(since)}${handling && `  (${handling})`}\n${indented(body.join('\n'))}`;
};

/** Clusters with one diagnosis that has no incident: its alert still waits, or maintenance was announced. */
export const troubleText = ({ first, total, inMaintenance }: Trouble): string => {
  const vote = first[0]?.vote;
  if (!vote?.diagnosis) return '';
  const nameOf = (cluster: ClusterWithVote): string =>
    `${pathOf(cluster)}${inMaintenance.includes(cluster.id) ? ' (in maintenance)' : ''}`;
  const names = listed(first.map(nameOf), total);
  const lasting = vote.since ? `  for ${age(vote.since)}` : '';
  return `${names}  ${stateLabel(vote.state)}${lasting}\n${indented(diagnosisText(vote.diagnosis))}`;
};
