import { HOUR_MS, instant, iso } from '../../../kernel/time.ts';
import { authorization, endpoint, type Call, type Format, type Labels, type Receiver } from './format.ts';
import type { Message } from './message.ts';

/** Alertmanager resolves an alert that is not repeated in time. A restart of Umpire must not look like good news. */
const FIRES_FOR_MS = HOUR_MS;

const withValues = (fields: Readonly<Record<string, string | null | undefined>>): Labels =>
  Object.fromEntries(Object.entries(fields).filter((field): field is [string, string] => typeof field[1] === 'string'));

/** The labels identify the alert, so they contain no names, which can change while it is open. */
const labelsOf = ({ key, rule, severity, data }: Message): Labels => {
  const idOf = (what: string): string | undefined => (data[what] as { id: string } | null | undefined)?.id;
  const ids = { customer_id: idOf('customer'), cluster_id: idOf('cluster'), arbiter_id: idOf('arbiter') };
  return withValues({ alertname: rule, service: 'umpire', severity, key, ...ids });
};

const areSame = (a: Labels, b: Labels): boolean => Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);

/** With another severity it is another alert to Alertmanager, so the one with the earlier labels has to end. */
const alertsOf = (message: Message, sent: Labels | undefined): object[] => {
  const { action, headline, text, remedy, link, since, at, customer, cluster, arbiter } = message;
  const labels = labelsOf(message);
  const common = {
    annotations: withValues({ summary: headline, description: text, remedy, customer, cluster, arbiter }),
    startsAt: since,
    generatorURL: link ?? undefined,
  };
  const ended = { ...common, labels: sent ?? labels, endsAt: at };
  if (action === 'resolve') return [ended];
  const firing = { ...common, labels, endsAt: iso(instant(Date.parse(at) + FIRES_FOR_MS)) };
  return areSame(ended.labels, labels) ? [firing] : [firing, ended];
};

/** @param sent the labels under which Alertmanager has each problem, by its key */
export const alertmanagerCall = (
  messages: readonly Message[],
  receiver: Pick<Receiver, 'url' | 'credential'>,
  sent: ReadonlyMap<string, Labels | undefined>,
): Call => ({
  url: endpoint(receiver.url, '/api/v2/alerts'),
  headers: authorization(receiver.credential),
  body: messages.flatMap((message) => alertsOf(message, sent.get(message.key))),
});

export const alertmanager: Format = {
  credential: { called: 'a bearer token, or user:password', isOptional: true },
  isForAlarms: true,
  call: (message, receiver) => alertmanagerCall([message], receiver, new Map([[message.key, receiver.sent]])),
  labelsOf,
};
