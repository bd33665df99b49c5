import { endpoint, withQuery, type Call, type Format, type Labels, type Receiver } from './format.ts';
import { factsOf, OPEN_IN_UMPIRE, WHAT_TO_DO, type Message } from './message.ts';
import { fitted, inHtml, wholeText } from './text.ts';

/** Events API v2. A trigger with the key of an open alert is added to that alert. */
export const pagerduty: Format = {
  credential: { called: 'the integration key, which has 32 characters', pattern: /^\w{32}$/ },
  isForAlarms: true,
  call: (message, { url: given, credential }) => {
    const { action, key, headline, severity, since, rule, text, remedy, link, customer, cluster, arbiter } = message;
    const url = endpoint(given, '/v2/enqueue');
    const event = { routing_key: credential, dedup_key: key };
    if (action === 'resolve') return { url, body: { ...event, event_action: 'resolve' } };
    const payload = {
      summary: fitted(headline, 1_024),
      source: cluster ?? arbiter ?? 'Umpire',
      severity,
      timestamp: since,
      group: customer ?? undefined,
      class: rule,
      custom_details: {
        Problem: fitted(text, 20_000),
        [WHAT_TO_DO]: remedy ?? undefined,
        ...Object.fromEntries(factsOf(message)),
      },
    };
    const links = link ? [{ href: link, text: OPEN_IN_UMPIRE }] : [];
    return { url, body: { ...event, event_action: 'trigger', payload, links, client: 'Umpire' } };
  },
};

const PRIORITIES = { critical: 'P1', error: 'P2', warning: 'P3', info: 'P5' };

const SOURCE = 'Umpire';

const aliasAt = ({ key }: Message, sent: Labels | undefined): string => sent?.['alias'] ?? key;

/**
 * An integration cannot change the priority of an alert, so a new alert replaces it. That needs its own alias, because Jira processes
 * requests later and might close the new one.
 */
const jiraLabels = (message: Message, sent: Labels | undefined): { alias: string; priority: string } => {
  const priority = PRIORITIES[message.severity];
  const isReplaced = sent !== undefined && sent['priority'] !== priority;
  return { alias: isReplaced ? `${message.key}:${priority}` : aliasAt(message, sent), priority };
};

const descriptionOf = (message: Message): string => wholeText(message, 15_000, inHtml);

const jiraHeaders = ({ credential }: Receiver): Call['headers'] => ({ authorization: `GenieKey ${credential}` });

/** Closes the alert that Jira has had so far, or adds a note to it. */
const changeOfAlert = (change: 'close' | 'notes', message: Message, receiver: Receiver): Call => {
  const below = `/${encodeURIComponent(aliasAt(message, receiver.sent))}/${change}`;
  return {
    url: withQuery(endpoint(receiver.url, '/v2/alerts', below), 'identifierType', 'alias'),
    headers: jiraHeaders(receiver),
    body: { note: descriptionOf(message), source: SOURCE },
  };
};

/**
 * The integration events of Jira Service Management, which Opsgenie takes too. Its texts may contain HTML. An update creates the alert
 * again: that pages if somebody has closed it, and is only counted if it is open.
 */
export const jira: Format = {
  credential: { called: 'the API key of the integration' },
  isForAlarms: true,
  call: (message, receiver) => {
    const { action, headline, rule, cluster, arbiter } = message;
    if (action === 'resolve') return changeOfAlert('close', message, receiver);
    const body = {
      message: fitted(headline, 130),
      ...jiraLabels(message, receiver.sent),
      description: descriptionOf(message),
      source: SOURCE,
      entity: cluster ?? arbiter ?? undefined,
      tags: [rule],
      details: Object.fromEntries(factsOf(message)),
    };
    return { url: endpoint(receiver.url, '/v2/alerts'), headers: jiraHeaders(receiver), body };
  },
  followUp: (message, receiver) => {
    if (message.action === 'resolve') return null;
    const isReplaced = jiraLabels(message, receiver.sent).alias !== aliasAt(message, receiver.sent);
    if (isReplaced) return changeOfAlert('close', message, receiver);
    return message.action === 'update' ? changeOfAlert('notes', message, receiver) : null;
  },
  labelsOf: jiraLabels,
};
