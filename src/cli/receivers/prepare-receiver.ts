import type { NewMailRecipient, NewWebhook, Webhook, WebhookChange } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { idOf } from '../find.ts';
import { textOfFile } from '../read-input.ts';
import { createOnce } from '../requests.ts';
import type { Session } from '../session.ts';
import type { Ask } from '../terminal/terminal.ts';
import { hasUrl, type ListedReceiver } from './receivers.ts';

/** A template is too much for a command line. The dashboard and the fleet file have it. */
type ReceiverFormat = Exclude<Webhook['format'], 'template'>;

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

export interface ReceiverFlags {
  readonly name?: string;
  readonly customer?: string;
  readonly language?: NewMailRecipient['language'];
  readonly reportsOnly?: boolean;
  readonly auditLog?: boolean;
  readonly format?: ReceiverFormat;
  readonly credentialFile?: string;
  readonly group?: string;
  readonly requester?: string;
}

export interface Stored {
  readonly receiver: ListedReceiver;
  readonly isNew: boolean;
  /** For checking signatures and reporting tickets, if the receiver can do that. */
  readonly secret?: string | undefined;
}

/** A receiver about which all questions have been asked. */
export interface Prepared {
  /** null for an e-mail address. */
  readonly url: URL | null;
  /** Can be repeated after a failure. */
  readonly store: () => Promise<Stored>;
}

const CREDENTIAL_QUESTIONS: Partial<Record<ReceiverFormat, string>> = {
  pagerduty: 'The integration key:',
  jira: 'The API key of the integration:',
  gotify: 'The token of the application:',
  zammad: 'An access token with the permission ticket.agent:',
};

const unusedName = (wanted: string, webhooks: readonly Webhook[]): string => {
  const used = new Set(webhooks.map(({ name }) => name.toLowerCase()));
  let name = wanted;
  for (let number = 2; used.has(name); number += 1) name = `${wanted}-${number}`;
  return name;
};

const credentialFor = async (
  format: ReceiverFormat,
  { credentialFile }: ReceiverFlags,
  ask: Ask,
): Promise<string | undefined> => {
  if (credentialFile !== undefined && credentialFile !== '-') return textOfFile(credentialFile).trim();
  const question = CREDENTIAL_QUESTIONS[format] ?? (credentialFile && 'The key or token:');
  return (question && (await ask(question))) || undefined;
};

/** Most receivers answer 200 to a message that they cannot read, so the test would not show a wrong format. */
const chooseFormat = async ({ terminal }: Session, url: URL): Promise<ReceiverFormat> => {
  const guessed = guessFormat(url);
  if (guessed) {
    terminal.say(`Using the format ${guessed}. --format chooses another one.`);
    return guessed;
  }
  const choices = `${FORMATS.join(', ')}. The last one is for your own program`;
  const question = `Which kind of receiver is this? One of: ${choices}:`;
  const answer = terminal.canAsk ? (await terminal.ask(question)).toLowerCase() : '';
  const chosen = FORMATS.find((format) => format === answer);
  if (chosen) return chosen;
  throw wrongUsage(`The URL does not show which kind of receiver this is. Add --format with one of: ${choices}.`);
};

const prepareWebhook = async (
  session: Session,
  url: URL,
  customerId: string | undefined,
  flags: ReceiverFlags,
  ask: Ask,
): Promise<Prepared['store']> => {
  const { umpire, terminal } = session;
  const all = await Array.fromAsync(umpire.webhooks.all({ limit: 500 }));
  const known = all.find(
    (one) => hasUrl(one, url.href) && one.customerId === (customerId ?? null) && one.name === (flags.name ?? one.name),
  );
  let latest = known;
  const update = async (webhook: Webhook, change: WebhookChange): Promise<Stored> => {
    latest = await umpire.webhooks.update(latest ?? webhook, { ...change, state: 'active' });
    return { receiver: latest, isNew: false };
  };
  if (known && flags.format === undefined && flags.credentialFile === undefined && !flags.auditLog) {
    terminal.say(`"${known.name}" already has this URL. For another receiver with the same URL, add --name.`);
    return async () => (known.state === 'active' ? { receiver: known, isNew: false } : update(known, {}));
  }
  if (url.hostname.endsWith('.opsgenie.com'))
    terminal.say('Atlassian switches Opsgenie off on 5 April 2027. Use the URL of Jira Service Management instead.');
  const format = flags.format ?? (flags.auditLog ? 'umpire' : await chooseFormat(session, url));
  const { group = format === 'zammad' ? 'Users' : undefined, requester } = flags;
  if (format === 'zammad' && requester === undefined)
    throw wrongUsage('Give --requester the e-mail address of the Zammad user who owns the tickets.');
  const credential = await credentialFor(format, flags, ask);
  const events: NewWebhook['events'] = flags.auditLog ? ['audit.events'] : undefined;
  const settings = { format, credential, events, options: { group, requester } };
  if (known) {
    await session.confirm(`"${known.name}" already has this URL. Replace its settings?`);
    return () => update(known, settings);
  }
  const name = flags.name ?? unusedName(format === 'umpire' ? url.hostname : format, all);
  return async () => {
    const { secret, ...receiver } = await umpire.webhooks.create({ name, url: url.href, customerId, ...settings });
    if (secret === null) return { receiver, isNew: false };
    return { receiver, isNew: true, secret: format === 'umpire' || format === 'zammad' ? secret : undefined };
  };
};

export const prepareReceiver = async (
  session: Session,
  given: string | undefined,
  flags: ReceiverFlags,
  ask: Ask,
): Promise<Prepared> => {
  const customerId = await idOf(session, flags.customer, 'customer');
  const target = given ?? (await ask('Where should alerts go? A URL or an e-mail address (it is not shown):'));
  const { customer: _, language, reportsOnly, ...ofWebhooks } = flags;
  if (/^https?:\/\//i.test(target) && URL.canParse(target)) {
    if (language !== undefined) throw wrongUsage('Only an e-mail address takes --language.');
    if (reportsOnly) throw wrongUsage('Only an e-mail address takes --reports-only.');
    const url = new URL(target);
    return { url, store: await prepareWebhook(session, url, customerId, flags, ask) };
  }
  const [, address] = /^(?:mailto:)?([^\s/:]+@[^\s/:]+)$/.exec(target) ?? [];
  if (address === undefined) throw wrongUsage('Give a URL that begins with https://, or an e-mail address.');
  if (Object.keys(ofWebhooks).length > 0)
    throw wrongUsage(
      'An e-mail address takes only the options --customer, --language, --reports-only, --smtp, --from and --ca-file.',
    );
  const events: NewMailRecipient['events'] = reportsOnly ? ['report.ready'] : undefined;
  const wanted: NewMailRecipient = { address, customerId, language, events };
  const store = async (): Promise<Stored> => {
    const { thing: receiver, isNew } = await createOnce<ListedReceiver>(session, '/v1/mail-recipients', wanted);
    return { receiver, isNew };
  };
  return { url: null, store };
};
