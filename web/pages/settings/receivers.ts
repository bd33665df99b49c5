import type { Field } from '../../parts/field.tsx';
import type { Changed } from '../../parts/form.tsx';
import type { NewWebhook, Webhook, WebhookChange } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

interface Receiver {
  readonly name: string;
  /** The address, if it is the same for everybody; otherwise an example. */
  readonly url?: string;
  readonly example?: string;
  readonly credential?: 'needed' | 'optional';
  /** It can check signatures, or report tickets. */
  readonly usesSecret?: true;
}

export const RECEIVERS: Readonly<Record<Webhook['format'], Receiver>> = {
  slack: { name: 'Slack', example: 'https://hooks.slack.com/services/…' },
  teams: { name: 'Microsoft Teams', example: 'https://….api.powerplatform.com/…' },
  mattermost: { name: 'Mattermost', example: 'https://chat.example/hooks/…' },
  discord: { name: 'Discord', example: 'https://discord.com/api/webhooks/…' },
  pagerduty: { name: 'PagerDuty', url: 'https://events.pagerduty.com/v2/enqueue', credential: 'needed' },
  jira: { name: 'Jira Service Management', url: 'https://api.atlassian.com/jsm/ops/integration', credential: 'needed' },
  ntfy: { name: 'ntfy', example: 'https://ntfy.sh/TOPIC', credential: 'optional' },
  gotify: { name: 'Gotify', example: 'https://gotify.example', credential: 'needed' },
  alertmanager: { name: 'Alertmanager', example: 'https://alertmanager.example', credential: 'optional' },
  zammad: { name: 'Zammad', example: 'https://helpdesk.example', credential: 'needed', usesSecret: true },
  template: { name: t('Your own JSON'), credential: 'optional', usesSecret: true },
  umpire: { name: 'Standard Webhooks', credential: 'optional', usesSecret: true },
};

export type ReceiverValues = NewWebhook & Partial<Record<'template' | 'header' | 'group' | 'requester', string>>;

const TEMPLATE = { id: '{{key}}', action: '{{action}}', title: '{{title}}', text: '{{details}}' };

const optionFields = (format: Webhook['format'], options: Webhook['options'] = {}): Field[] => {
  const header: Field = {
    name: 'header',
    label: t('Header for the key'),
    value: options.header,
    hint: 'Authorization',
    isOptional: true,
  };
  const template = JSON.stringify(options.template ?? TEMPLATE, null, 1);
  const fields: Partial<Record<Webhook['format'], Field[]>> = {
    umpire: [header],
    template: [header, { name: 'template', label: 'JSON', type: 'lines', value: template }],
    zammad: [
      { name: 'group', label: t('Group for new tickets'), value: options.group ?? 'Users' },
      { name: 'requester', label: t('E-mail address of their requester'), value: options.requester },
    ],
  };
  return fields[format] ?? [];
};

export const receiverFields = (format: Webhook['format'], webhook?: Webhook): (Field | false)[] => {
  const { name, url, example, credential } = RECEIVERS[format];
  return [
    { name: 'name', label: t('Name'), value: webhook?.name ?? name },
    { name: 'url', label: 'URL', value: webhook?.url ?? url, hint: example },
    credential !== undefined && {
      name: 'credential',
      label: t('Key or token'),
      type: 'password',
      isOptional: credential === 'optional' || webhook !== undefined,
      hint: webhook?.hasCredential
        ? t('Leave it empty to keep the current one, unless you change the host or the JSON.')
        : undefined,
    },
    ...optionFields(format, webhook?.options),
  ];
};

export const requestOf = ({ template, header, group, requester, ...webhook }: ReceiverValues): NewWebhook => ({
  ...webhook,
  options: { template: template && (JSON.parse(template) as unknown), header, group, requester },
});

/** The service replaces all options together. */
export const changeOf = (values: ReceiverValues, changed: Changed<ReceiverValues>): WebhookChange => {
  const { template, header, group, requester, ...change } = changed;
  const hasNewOptions = [template, header, group, requester].some((option) => option !== undefined);
  return { ...change, options: hasNewOptions ? requestOf(values).options : undefined } as WebhookChange;
};
