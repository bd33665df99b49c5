import { Action } from '../parts/action.tsx';
import { Copyable } from '../parts/command.tsx';
import { Delete } from '../parts/delete.tsx';
import { show } from '../parts/dialog.tsx';
import { ask } from '../parts/form.tsx';
import { ShownOnce } from '../parts/secret.tsx';
import { Section } from '../parts/section.tsx';
import { useLive } from '../service/live.ts';
import { may } from '../service/session.ts';
import { umpire, type Customer } from '../service/umpire.ts';
import { day } from '../words/format.ts';
import { t } from '../words/translate.ts';

const share = async (customerId: string) => {
  const { pageUrl, badgeUrl } = await umpire.customers.shareStatus(customerId);
  return (
    <>
      <ShownOnce secret={pageUrl} />
      <p>
        <img src={badgeUrl.slice(badgeUrl.indexOf('/status/'))} alt={t('Badge')} />
      </p>
      <Copyable text={badgeUrl} />
    </>
  );
};

export const StatusPage = ({ of: { id: customerId, name } }: { of: Customer }) => {
  const sharedAt = useLive(() => umpire.customers.statusPage(customerId), []).value?.sharedAt;
  const title = `${t('Status page')} (${name})`;
  const intro = t('The present links stop working at once, also in the customer’s portal.');
  const create = async () => show(title, await share(customerId));
  const replace = () => ask(title, { intro, button: t('Replace the links'), submit: () => share(customerId) });
  const withdraw = () => umpire.customers.withdrawStatus(customerId);
  return (
    <Section
      title={t('Status page')}
      hint={sharedAt && t('shared since {day}', { day: day(sharedAt) })}
      actions={
        <>
          <Action needs="admin" run={sharedAt ? replace : create}>
            {sharedAt ? t('Replace the links') : t('Create links')}
          </Action>
          {sharedAt && may('admin') && <Delete name={title} means={intro} run={withdraw} />}
        </>
      }
    >
      <p class="soft">
        {t('A page and a badge for your portal. Anyone with a link can see the names and states of these clusters.')}
      </p>
    </Section>
  );
};
