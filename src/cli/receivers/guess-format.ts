import type { Webhook } from '../../../client/umpire.ts';

/** A template is too much for a command line. The dashboard and the fleet file have it. */
export type ReceiverFormat = Exclude<Webhook['format'], 'template'>;

/** What the host and path of each receiver look like. Those that people run themselves are often named after the product. */
const ADDRESSES: Readonly<Record<Exclude<ReceiverFormat, 'umpire'>, RegExp>> = {
  slack: /^hooks\.slack(-gov)?\.com\/services\//,
  teams: /^[^/]+\.(logic\.azure|api\.powerplatform|webhook\.office)\.com\//,
  discord: /^([^/]+\.)?discord(app)?\.com\/api\/(v\d+\/)?webhooks\//,
  pagerduty: /^events\.([^/]+\.)?pagerduty\.com\//,
  jira: /^api\.atlassian\.com\/jsm\/ops\/|^api\.(eu\.)?opsgenie\.com\//,
  mattermost: /\/hooks\/[a-z0-9]{26}$/,
  ntfy: /^([^/]+\.)?ntfy\./,
  gotify: /^([^/]+\.)?gotify\./,
  alertmanager: /^([^/]+\.)?alertmanager[.:/]|^[^/]+:9093\/|\/api\/v2\/alerts\/?$/,
  zammad: /^([^/]+\.)?zammad\./,
};

export const FORMATS = [...Object.keys(ADDRESSES), 'umpire'] as readonly ReceiverFormat[];

export const guessFormat = ({ host, pathname }: URL): ReceiverFormat | undefined =>
  FORMATS.find((format) => format !== 'umpire' && ADDRESSES[format].test(host + pathname));
