import { serviceNow } from '../../service/time.ts';
import type { Incident } from '../../service/umpire.ts';
import { dayAndTime, nameOf } from '../../words/format.ts';
import type { StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

/** One whose cause has ended stays open for a while in case it returns, but needs nobody. */
export const isOpen = ({ state, clearedAt }: Incident): boolean => state === 'open' && clearedAt === null;

export const stateOf = (incident: Incident): StateName => {
  if (incident.state === 'resolved') return incident.resolution === 'healthy' ? 'resolved' : 'closed';
  return isOpen(incident) ? incident.severity : 'cleared';
};

export const isMuted = ({ mutedUntil }: Incident): boolean =>
  mutedUntil !== null && Date.parse(mutedUntil) > serviceNow();

export const whoHas = (incident: Incident): string =>
  [
    incident.takenBy && t('taken by {name}', { name: nameOf(incident.takenBy) }),
    incident.ticket?.state === 'closed' && incident.state === 'open' ? null : incident.ticket?.id,
    isMuted(incident) && t('muted until {time}', { time: dayAndTime(incident.mutedUntil ?? 0) }),
  ]
    .filter(Boolean)
    .join(', ');
