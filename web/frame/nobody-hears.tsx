import { Action } from '../parts/action.tsx';
import { Copyable } from '../parts/command.tsx';
import { useFleet } from '../service/fleet.tsx';
import type { Silence } from '../service/umpire.ts';
import { t } from '../words/translate.ts';

const headlineOf = ({ customers }: Silence): string => {
  if (customers === null) return t('Nobody would hear of a lost vote.');
  const values = { name: customers.first, n: customers.count - 1 };
  return values.n === 0
    ? t('Nobody would hear of a lost vote at {name}.', values)
    : t(
        'Nobody would hear of a lost vote at {name} and {n} other customer.|Nobody would hear of a lost vote at {name} and {n} other customers.',
        values,
      );
};

const explanationOf = ({ reason, subject: name }: Silence): string =>
  ({
    no_receiver: t('No receiver is set up.'),
    not_subscribed: t('The receivers are for other customers or other events.'),
    failing: t('The last message to “{name}” failed.', { name }),
    disabled: t('The receiver “{name}” is disabled.', { name }),
    no_mail_server: t('Mail to {name} needs a mail server.', { name }),
    rule_disabled: t('The alert rule {name} is switched off.', { name }),
  })[reason];

/** Warns while no receiver would hear of a lost vote. */
export const NobodyHears = () => {
  const silence = useFleet().value?.notifications.silence;
  if (!silence) return null;
  const isAboutRule = silence.reason === 'rule_disabled';
  return (
    <div class="sheet call risk bar">
      <strong>{headlineOf(silence)}</strong>
      {explanationOf(silence)}
      <Copyable class="row" text={silence.action.command} />
      <Action needs="admin" class="end" to={isAboutRule ? '/settings/alerts' : '/settings/notifications'}>
        {isAboutRule ? t('Open the alert rules') : t('Set up a receiver')}
      </Action>
    </div>
  );
};
