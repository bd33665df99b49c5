import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask } from '../../parts/form.tsx';
import { may, me } from '../../service/session.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type Alert, type AlertChange } from '../../service/umpire.ts';
import { DAY_MS, dayAndTime, duration, HOUR_MS, iso, nameOf } from '../../words/format.ts';
import { ALERT_TITLES } from '../../words/terms.ts';
import { language, t } from '../../words/translate.ts';

const MUTES = { 1: duration(HOUR_MS), 4: duration(4 * HOUR_MS), 12: duration(12 * HOUR_MS), 72: duration(3 * DAY_MS) };

/** The service's own sentence says more, but only in English. */
export const titleOf = ({ summary, rule, clusterName, arbiterName }: Alert): string =>
  language === 'en' ? summary : [ALERT_TITLES[rule], clusterName ?? arbiterName].filter(Boolean).join(' – ');

export const isMuted = ({ mutedUntil }: Alert): boolean => mutedUntil !== null && Date.parse(mutedUntil) > serviceNow();

export const whoHas = (alert: Alert): string =>
  [
    alert.takenBy && t('taken by {name}', { name: nameOf(alert.takenBy) }),
    alert.ticket?.state === 'closed' && alert.state === 'open' ? null : alert.ticket?.id,
    isMuted(alert) && t('muted until {time}', { time: dayAndTime(alert.mutedUntil ?? 0) }),
  ]
    .filter(Boolean)
    .join(', ');

/** Each button is its own way back, so none asks whether you are sure. @param alerts those with one cause */
export const AlertActions = ({ alerts }: { alerts: readonly Alert[] }) => {
  const [first] = alerts;
  if (!first || !may('operate')) return null;
  // The service itself changes the version of an alert whenever its findings change.
  const change = async (fields: AlertChange): Promise<void> => {
    for (const { id } of alerts) await umpire.alerts.update(id, fields, { ifMatch: '*' });
  };
  const isMine = alerts.every(({ takenBy }) => takenBy?.kind === 'token' && takenBy.tokenId === me.value?.id);
  const note: Field = { name: 'note', label: t('Note'), value: first.note, isOptional: true };
  const noteTicket = (): void =>
    ask<{ system: string; id?: string; note?: string }>(t('Ticket'), {
      fields: [
        { name: 'id', label: t('Ticket'), value: first.ticket?.id, isOptional: true },
        { name: 'system', label: t('Ticket system'), value: first.ticket?.system ?? 'psa' },
        note,
      ],
      submit: ({ system, id, note: text = null }) =>
        change({
          ticket: id ? { ...(id === first.ticket?.id && first.ticket), system: system.toLowerCase(), id } : null,
          note: text,
        }),
    });
  const mute = (): void =>
    ask<{ hours: string; note?: string }>(t('Mute'), {
      fields: [{ name: 'hours', label: t('Duration'), options: MUTES }, note],
      button: t('Mute'),
      submit: ({ hours, ...rest }) => change({ mutedUntil: iso(serviceNow() + Number(hours) * HOUR_MS), ...rest }),
    });
  return (
    <div class="acts">
      <Action class="take" run={() => change({ taken: !isMine })}>
        {isMine ? t('Release') : first.takenBy ? t('Take over') : t('Take it')}
      </Action>
      <Action opens={noteTicket}>{t('Ticket')}</Action>
      {isMuted(first) ? (
        <Action run={() => change({ mutedUntil: null })}>{t('Unmute')}</Action>
      ) : (
        <Action opens={mute}>{t('Mute')}</Action>
      )}
    </div>
  );
};
