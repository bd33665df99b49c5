import { useOpenIncidents } from '../../service/fleet.tsx';
import { serviceNow } from '../../service/time.ts';
import type { Diagnosis, Incident, IncidentInHistory } from '../../service/umpire.ts';
import { clock, dayAndTime, nameOf } from '../../words/format.ts';
import type { StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

/** One whose cause has ended stays open for a while in case it returns, but needs nobody. */
export const isOpen = ({ state, clearedAt }: IncidentInHistory): boolean => state === 'open' && clearedAt === null;

export const stateOf = (incident: Incident): StateName => {
  if (isOpen(incident)) return incident.severity;
  return (incident.resolution ?? 'healthy') === 'healthy' ? 'resolved' : 'closed';
};

/** The open incident that has this diagnosis. A page shows its severity in place of a state, so that one fault has one word. */
export const useIncidentOf = (diagnosis: Diagnosis | null | undefined): Incident | undefined => {
  const { value, isStale } = useOpenIncidents();
  return isStale ? undefined : value?.find((one) => isOpen(one) && one.diagnosis.key === diagnosis?.key);
};

export const isMuted = ({ state, mutedUntil }: Incident): boolean =>
  state === 'open' && mutedUntil !== null && Date.parse(mutedUntil) > serviceNow();

const SEVERITIES = ['critical', 'error', 'warning', 'info'];

/** Among equals the oldest comes first, so that a new one moves no button under the pointer. */
export const byUrgency = (a: Incident, b: Incident): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) || a.id.localeCompare(b.id);

/** The open ones that are more than a warning, the most urgent first. */
export const seriousAmong = (incidents: readonly Incident[] = []): Incident[] =>
  incidents.filter((one) => isOpen(one) && SEVERITIES.indexOf(one.severity) < 2).toSorted(byUrgency);

/** What may end by itself is shown at once, but its message waits. */
export const silenceOf = (incident: IncidentInHistory): string | null => {
  if (incident.notified) return incident.hadNoReceiver ? t('the message had no receiver') : null;
  if (!isOpen(incident)) return t('no message was sent');
  const { notifyAt } = incident;
  return notifyAt
    ? t('no message yet; one is due at {time} if it lasts', { time: clock(notifyAt) })
    : t('no message sent yet');
};

export const whoHas = (incident: Incident): string =>
  [
    incident.takenBy && t('taken by {name}', { name: nameOf(incident.takenBy) }),
    incident.ticket?.state === 'closed' && incident.state === 'open' ? null : incident.ticket?.id,
    isMuted(incident) && t('muted until {time}', { time: dayAndTime(incident.mutedUntil ?? 0) }),
  ]
    .filter(Boolean)
    .join(', ');
