import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask } from '../../parts/form.tsx';
import { may, me } from '../../service/session.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type Incident } from '../../service/umpire.ts';
import { DAY_MS, duration, HOUR_MS, iso } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { headlineOf } from './headline.ts';
import { isMuted } from './incident-state.ts';

const MUTES = { 1: duration(HOUR_MS), 4: duration(4 * HOUR_MS), 12: duration(12 * HOUR_MS), 72: duration(3 * DAY_MS) };

type Change = Parameters<typeof umpire.incidents.update>[1];

/** The service changes the version with each diagnosis. So the one that was seen counts only if a colleague has changed this field. */
const change = async (seen: Incident, field: 'takenBy' | 'ticket' | 'mutedUntil' | null, body: Change) => {
  const now = await umpire.incidents.get(seen.id);
  return umpire.incidents.update(
    field && JSON.stringify(now[field]) !== JSON.stringify(seen[field]) ? seen : now,
    body,
  );
};

const NOTE: Field = { name: 'note', label: t('Note') };

const askForNote = (incident: Incident): void =>
  ask<{ note: string }>(t('Note'), { fields: [NOTE], submit: (note) => change(incident, null, note) });

const askForTicket = (incident: Incident): void => {
  const { ticket } = incident;
  ask<{ system: string; id?: string }>(t('Ticket'), {
    fields: [
      { name: 'id', label: t('Ticket'), value: ticket?.id, isOptional: true },
      { name: 'system', label: t('Ticket system'), value: ticket?.system ?? 'psa' },
    ],
    submit: ({ system: typed, id }, changed) => {
      const system = typed.toLowerCase().replaceAll(' ', '');
      const linked = id ? { ...(id === ticket?.id && ticket), system, id } : null;
      return Object.keys(changed).length > 0 && change(incident, 'ticket', { ticket: linked });
    },
  });
};

const askToMute = (incident: Incident): void =>
  ask<{ hours: string; note?: string }>(`${t('Mute')}: ${headlineOf(incident)}`, {
    intro: t('No updates are sent about this incident, unless it gets worse or ends.'),
    fields: [
      { name: 'hours', label: t('Duration'), options: MUTES },
      { ...NOTE, isOptional: true },
    ],
    button: t('Mute'),
    submit: ({ hours, note }) =>
      change(incident, 'mutedUntil', { mutedUntil: iso(serviceNow() + Number(hours) * HOUR_MS), note }),
  });

/** Each button is its own way back, so none asks whether you are sure. */
export const IncidentActions = ({ of: incident }: { of: Incident }) => {
  if (!may('operate')) return null;
  const { takenBy } = incident;
  const isMine = takenBy?.kind === 'token' && takenBy.tokenId === me.value?.id;
  return (
    <div class="acts handling">
      <Action class="take" run={() => change(incident, 'takenBy', { taken: !isMine })}>
        {isMine ? t('Release') : takenBy ? t('Take over') : t('Take it')}
      </Action>
      <Action opens={() => askForNote(incident)}>{t('Note')}</Action>
      <Action opens={() => askForTicket(incident)}>{t('Ticket')}</Action>
      {isMuted(incident) ? (
        <Action run={() => change(incident, 'mutedUntil', { mutedUntil: null })}>{t('Unmute')}</Action>
      ) : (
        <Action opens={() => askToMute(incident)}>{t('Mute')}</Action>
      )}
    </div>
  );
};
