import { Action } from '../../parts/action.tsx';
import { Delete } from '../../parts/delete.tsx';
import { show } from '../../parts/dialog.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask, customerField } from '../../parts/form.tsx';
import { ShownOnce } from '../../parts/secret.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useFleet } from '../../service/fleet.tsx';
import {
  umpire,
  type MailRecipient,
  type MailRecipientChange,
  type NewMailRecipient,
  type SecretRotation,
  type Webhook,
} from '../../service/umpire.ts';
import { language, LANGUAGES, t } from '../../words/translate.ts';
import { sendTest, type Receivers } from './receiver-test.tsx';
import { changeOf, receiverFields, RECEIVERS, requestOf, type ReceiverValues } from './receivers.ts';

export const EVENTS: Readonly<Record<string, string>> = {
  'incident.opened': t('An incident opens'),
  'incident.updated': t('An incident changes'),
  'incident.resolved': t('An incident is resolved'),
  'alert.opened': t('An alert opens'),
  'alert.updated': t('An alert changes'),
  'alert.resolved': t('An alert is resolved'),
  'report.ready': t('A report is ready'),
  'audit.damaged': t('The audit log is damaged'),
  'audit.checkpoint': t('A checkpoint of the audit log is signed'),
  'audit.events': t('Every event of the audit log'),
  'job.ended': t('A job ends'),
  'onboarding.done': t('An onboarding is done'),
  'campaign.ended': t('A campaign ends'),
  'certificate.renewed': t('A certificate is renewed'),
  'approval.requested': t('An approval is requested'),
  'reboot-lock.changed': t('A reboot lock changes its state'),
};
const ONLY_GENERIC = /^alert\.|^audit\.events$/;

/** Only the generic format gets single alerts. For every other receiver, a choice of alerts stands for their incidents. */
const eventsField = (format: Webhook['format'] | 'mail', value?: readonly string[] | null): Field => {
  const getsAlerts = format === 'umpire';
  return {
    name: 'events',
    label: t('Events'),
    type: 'several',
    isOptional: true,
    options: Object.fromEntries(Object.entries(EVENTS).filter(([event]) => getsAlerts || !ONLY_GENERIC.test(event))),
    hint: getsAlerts
      ? t('If you choose none, it gets alerts and reports, and hears of a damaged audit log.')
      : t('If you choose none, it gets incidents and reports, and hears of a damaged audit log.'),
    value: getsAlerts ? value : value?.map((event) => event.replace('alert.', 'incident.')),
  };
};

const monthlyTestField = (value: boolean): Field => ({
  name: 'monthlyTest',
  label: t('Send a test every month, so that the receiver does not switch itself off'),
  type: 'check',
  value,
});

const languageField = (value: string): Field => ({ name: 'language', label: t('Language'), options: LANGUAGES, value });

const NO_MESSAGES = t('It gets no more messages, not even those that are waiting.');

const showDeliveries = (receivers: Receivers, id: string, name: string): void =>
  show(
    name,
    <>
      <div class="acts">
        <Action run={() => receivers.test(id)}>{t('Send a test')}</Action>
      </div>
      <List
        read={(page) => receivers.deliveries(id, page)}
        step={10}
        isUnlogged
        columns={[
          [t('State'), (one) => <State is={one.state === 'pending' && one.canRedeliver ? 'failed' : one.state} />],
          [
            t('Event'),
            ({ event, createdAt, log }) => (
              <>
                {EVENTS[event] ?? event}, <When at={createdAt} />{' '}
                <small lang="en">{log.at(-1)?.finding?.message}</small>
              </>
            ),
          ],
          [
            t('Actions'),
            (one) => one.canRedeliver && <Action run={() => receivers.redeliver(id, one.id)}>{t('Send again')}</Action>,
            'actions',
          ],
        ]}
      />
    </>,
  );

const problemOf = ({ disabledBy, lastFailure }: Partial<Pick<Webhook, 'disabledBy' | 'lastFailure'>>) => (
  <small lang="en">{(disabledBy ?? lastFailure)?.message}</small>
);

const addWebhook = (format: Webhook['format']): void =>
  ask<ReceiverValues>(RECEIVERS[format].name, {
    // Teams may switch off a workflow that gets no message for 90 days.
    fields: [...receiverFields(format), customerField(), monthlyTestField(format === 'teams')],
    rarely: [eventsField(format)],
    button: t('Save and send a test'),
    submit: async (values) => {
      const { id, secret } = await umpire.webhooks.create({ format, ...requestOf(values) });
      return (
        <div class="stack">
          {await sendTest(umpire.webhooks, id)}
          {RECEIVERS[format].usesSecret && secret && <ShownOnce secret={secret} />}
        </div>
      );
    },
  });

const addRecipient = (): void =>
  ask<NewMailRecipient>(t('E-mail'), {
    fields: [{ name: 'address', label: t('E-mail address') }, languageField(language), customerField()],
    rarely: [eventsField('mail'), monthlyTestField(false)],
    button: t('Save and send a test'),
    submit: async (recipient) => sendTest(umpire.mailRecipients, (await umpire.mailRecipients.create(recipient)).id),
  });

const explainMailServer = (): void =>
  show(
    t('E-mail'),
    <p>
      {t(
        'Mail needs a mail server. Add the first address with “sudo umpire notify” on Umpire’s server. In a container, set UMPIRE_SMTP_URL and UMPIRE_MAIL_FROM.',
      )}
    </p>,
  );

const AddRecipient = ({ label }: { label: string }) => {
  const lacksServer = useFleet().value?.notifications.hasMailServer === false;
  return <Action opens={lacksServer ? explainMailServer : addRecipient}>{label}</Action>;
};

const addReceiver = (): void =>
  show(
    t('Where should alerts go?'),
    <div class="choices">
      <AddRecipient label={t('E-mail')} />
      {Object.entries(RECEIVERS).map(([format, { name }]) => (
        <Action opens={() => addWebhook(format as Webhook['format'])}>{name}</Action>
      ))}
    </div>,
  );

const editWebhook = (webhook: Webhook): void =>
  ask<ReceiverValues>(webhook.name, {
    fields: [
      ...receiverFields(webhook.format, webhook),
      eventsField(webhook.format, webhook.events),
      monthlyTestField(webhook.monthlyTest),
      { name: 'state', label: t('State'), options: { active: t('on'), disabled: t('off') }, value: webhook.state },
    ],
    submit: (values, changed) => umpire.webhooks.update(webhook, changeOf(values, changed)),
  });

const editRecipient = (one: MailRecipient): void =>
  ask<Required<MailRecipientChange>>(one.address, {
    fields: [languageField(one.language), eventsField('mail', one.events), monthlyTestField(one.monthlyTest)],
    submit: (_, change) => umpire.mailRecipients.update(one, change),
  });

const replaceSecret = (webhook: Webhook): void =>
  ask<SecretRotation>(`${webhook.name}: ${t('New secret')}`, {
    fields: [{ name: 'overlapHours', label: t('Hours for which the old one stays valid'), type: 'number', value: 24 }],
    submit: async (body) => <ShownOnce secret={(await umpire.webhooks.rotateSecret(webhook, body)).secret} />,
  });

const WebhookActions = ({ of: webhook }: { of: Webhook }) => (
  <>
    <Action opens={() => showDeliveries(umpire.webhooks, webhook.id, webhook.name)}>{t('Deliveries')}</Action>
    <Action opens={() => editWebhook(webhook)}>{t('Edit')}</Action>
    {RECEIVERS[webhook.format].usesSecret && <Action opens={() => replaceSecret(webhook)}>{t('New secret')}</Action>}
    <Delete name={webhook.name} means={NO_MESSAGES} run={() => umpire.webhooks.delete(webhook)} />
  </>
);

export const Webhooks = () => (
  <Section title={t('Webhooks')} class="stacked" actions={<Action opens={addReceiver}>{t('Add')}</Action>}>
    <List
      read={umpire.webhooks.list}
      isUnlogged
      columns={[
        [t('State'), ({ state, lastFailure }) => <State is={state === 'active' && lastFailure ? 'failed' : state} />],
        [t('Name'), (one) => [one.name, ' ', <span class="soft">{RECEIVERS[one.format].name}</span>, problemOf(one)]],
        [t('Customer'), ({ customerName }) => customerName ?? t('all customers')],
        [t('Actions'), (webhook) => <WebhookActions of={webhook} />, 'actions'],
      ]}
    />
  </Section>
);

const RecipientActions = ({ of: one }: { of: MailRecipient }) => (
  <>
    <Action opens={() => showDeliveries(umpire.mailRecipients, one.id, one.address)}>{t('Deliveries')}</Action>
    <Action opens={() => editRecipient(one)}>{t('Edit')}</Action>
    <Delete name={one.address} means={NO_MESSAGES} run={() => umpire.mailRecipients.delete(one)} />
  </>
);

export const MailRecipients = () => (
  <Section title={t('E-mail')} class="stacked" actions={<AddRecipient label={t('Add')} />}>
    <List
      read={umpire.mailRecipients.list}
      isUnlogged
      columns={[
        [t('State'), ({ lastFailure }) => <State is={lastFailure ? 'failed' : 'active'} />],
        [t('E-mail address'), (recipient) => [recipient.address, problemOf(recipient)]],
        [t('Language'), (recipient) => LANGUAGES[recipient.language], 'wide'],
        [t('Customer'), ({ customerName }) => customerName ?? t('all customers')],
        [t('Actions'), (recipient) => <RecipientActions of={recipient} />, 'actions'],
      ]}
    />
  </Section>
);
