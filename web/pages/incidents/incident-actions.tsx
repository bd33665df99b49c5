import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask } from '../../parts/form.tsx';
import { may, me } from '../../service/session.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type Incident } from '../../service/umpire.ts';
import { DAY_MS, duration, HOUR_MS, iso } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { isMuted } from './incident-state.ts';

const MUTES = { 1: duration(HOUR_MS), 4: duration(4 * HOUR_MS), 12: duration(12 * HOUR_MS), 72: duration(3 * DAY_MS) };

/** The service itself changes the version of an incident whenever its diagnosis changes. */
const change = ({ id }: Incident, fields: Parameters<typeof umpire.incidents.update>[1]): Promise<unknown> =>
  umpire.incidents.update(id, fields, { ifMatch: '*' });

const noteField = ({ note }: Incident): Field => ({ name: 'note', label: t('Note'), value: note, isOptional: true });

const askForNote = (incident: Incident): void =>
  ask<{ note?: string }>(t('Note'), {
    fields: [noteField(incident)],
    submit: ({ note = null }) => change(incident, { note }),
  });

const askForTicket = (incident: Incident): void => {
  const { ticket } = incident;
  ask<{ system: string; id?: string }>(t('Ticket'), {
    fields: [
      { name: 'id', label: t('Ticket'), value: ticket?.id, isOptional: true },
      { name: 'system', label: t('Ticket system'), value: ticket?.system ?? 'psa' },
    ],
    submit: ({ system, id }) =>
      change(incident, { ticket: id ? { ...(id === ticket?.id && ticket), system: system.toLowerCase(), id } : null }),
  });
};

const askToMute = (incident: Incident): void =>
  ask<{ hours: string; note?: string }>(t('Mute'), {
    fields: [{ name: 'hours', label: t('Duration'), options: MUTES }, noteField(incident)],
    button: t('Mute'),
    submit: ({ hours, ...rest }) =>
      change(incident, { mutedUntil: iso(serviceNow() + Number(hours) * HOUR_MS), ...rest }),
  });

/** Each button is its own way back, so none asks whether you are sure. */
export const IncidentActions = ({ of: incident }: { of: Incident }) => {
  if (!may('operate')) return null;
  const { takenBy } = incident;
  const isMine = takenBy?.kind === 'token' && takenBy.tokenId === me.value?.id;
  return (
    <div class="acts handling">
      <Action class="take" run={() => change(incident, { taken: !isMine })}>
        {isMine ? t('Release') : takenBy ? t('Take over') : t('Take it')}
      </Action>
      <Action opens={() => askForNote(incident)}>{t('Note')}</Action>
      <Action opens={() => askForTicket(incident)}>{t('Ticket')}</Action>
      {isMuted(incident) ? (
        <Action run={() => change(incident, { mutedUntil: null })}>{t('Unmute')}</Action>
      ) : (
        <Action opens={() => askToMute(incident)}>{t('Mute')}</Action>
      )}
    </div>
  );
};
