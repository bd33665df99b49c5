import { withCustomerFirst, type AlertAction, type Names, type Ticket } from '../../alerts/rules/notice.ts';
import type { AlertSeverity } from '../../alerts/rules/rule.ts';
import { KEYS } from '../../diagnosis/rules/cause.ts';
import type { Diagnosis, Sentences } from '../../diagnosis/rules/diagnosis.ts';
import { titleOf } from '../../guests/rules/evidence/evidence.ts';
import type { Language } from '../../kernel/language.ts';
import { writtenSpan } from '../../kernel/written-span.ts';
import type { GuestRecovery } from '../../votes/rules/events/guest-recovery.ts';
import type { Affected } from './affected.ts';
import type { IncidentResolution } from './incident-state.ts';
import { NOTICE_WORDS, type NoticeWords } from './notice-words.ts';
import { isAboutOutage } from './outages.ts';

/** The part of a notice's data from which its words are made, in any language. */
export interface IncidentNews extends Names {
  readonly action: AlertAction;
  readonly severity: AlertSeverity;
  readonly diagnosis: Diagnosis;
  readonly affected: Affected;
  readonly since: string;
  /** The start is not known exactly: it lies between `since` and this. */
  readonly sinceLatest?: string;
  /** The site was dark, but the journals of its nodes show that they had their quorum. */
  readonly hasKeptRunning?: boolean;
  readonly guests?: GuestNews;
  /** When its cause went away. */
  readonly clearedAt: string | null;
  readonly resolution: IncidentResolution | null;
  readonly ticket: Ticket | null;
}

export interface IncidentText {
  readonly headline: string;
  /** The headline with the severity and the action. */
  readonly title: string;
  readonly problem: string;
  /** null once it is resolved. */
  readonly remedy: string | null;
  /** Everything but the title, for a mail. */
  readonly whole: string;
}

/** A chat or a phone shows no more, and the page has the rest. */
const MOST_LISTED = 10;

const affectedLines = ({ clusters, customers, first }: Affected, words: NoticeWords): string[] => {
  const listed = first.slice(0, MOST_LISTED).map(({ customerName, clusterName, survivesAnotherFailure }) => {
    return `• ${customerName}/${clusterName}${survivesAnotherFailure === false ? ` (${words.wouldStop})` : ''}`;
  });
  const rest = clusters > listed.length ? [words.more(clusters - listed.length)] : [];
  return clusters === 0 ? [] : [`${words.affected(clusters, customers)}${words.colon}`, ...listed, ...rest];
};

type GuestGroup = keyof NoticeWords['guests'];

/** For a message: the number of guests in each group, and the first of their names. */
type GuestNews = Partial<Record<GuestGroup, { readonly count: number; readonly first: readonly string[] }>>;

const GUEST_GROUPS: readonly GuestGroup[] = ['down', 'withNode', 'awaited', 'restarted'];

const groupOf = ({ state, isUnderHa, reason, hasHaGivenUp, waitsForNode }: GuestRecovery): GuestGroup => {
  if (state !== 'down') return 'restarted';
  if (waitsForNode) return 'withNode';
  return isUnderHa && reason === null && !hasHaGivenUp ? 'awaited' : 'down';
};

export const guestNewsOf = (guests: readonly GuestRecovery[]): GuestNews | null => {
  const groups = [...Map.groupBy(guests, groupOf)].map(([group, own]) => [
    group,
    { count: own.length, first: own.slice(0, MOST_LISTED).map(titleOf) },
  ]);
  return groups.length === 0 ? null : (Object.fromEntries(groups) as GuestNews);
};

const guestLines = (news: GuestNews | undefined, words: NoticeWords): string[] =>
  GUEST_GROUPS.flatMap((group) => {
    const { count = 0, first = [] } = news?.[group] ?? {};
    const names = [...first, ...(count > first.length ? [words.more(count - first.length)] : [])];
    return count === 0 ? [] : [`${words.guests[group]}${words.colon} ${names.join(', ')}`];
  });

/** The command has a line of its own, so that it can be copied whole. */
const remedyOf = ({ action }: Diagnosis, { next }: Sentences, language: Language): string => {
  if (action === null) return next;
  const words = NOTICE_WORDS[language];
  const where =
    action.hosts.length === 0 ? words.labels.run : words.runOn(new Intl.ListFormat(language).format(action.hosts));
  return `${next} ${where}${words.colon}\n${action.command}`;
};

/** The last message has no severity, so that it does not look like one more alarm. After a power cut, its news comes first. */
const prefixOf = ({ action, severity, resolution, diagnosis }: IncidentNews, words: NoticeWords): string => {
  if (diagnosis.reason === 'power_failed') return '';
  if (action === 'resolve') return `${resolution === 'merged' ? words.merged : words.resolved}${words.colon} `;
  return `[${words.severities[severity]}] ${action === 'update' ? `${words.update}${words.colon} ` : ''}`;
};

export const timeText = (at: string): string => `${at.slice(0, 10)} ${at.slice(11, 19)} UTC`;

const endOf = ({ resolution, since, clearedAt }: IncidentNews, language: Language): string[] => {
  if (resolution !== 'healthy' || !clearedAt) return [];
  const span = writtenSpan(Date.parse(clearedAt) - Date.parse(since), language);
  return [NOTICE_WORDS[language].ended(timeText(clearedAt), span)];
};

/** For the only message about an outage that is over. */
const periodOf = ({ since, sinceLatest, clearedAt }: IncidentNews, words: NoticeWords): string[] =>
  clearedAt ? [words.lasted(timeText(since), sinceLatest && timeText(sinceLatest), timeText(clearedAt))] : [];

/** A pager may show nothing but the headline, so that says whether the cluster has its quorum. */
const quorumIn = (news: IncidentNews, { meaning }: Sentences, words: NoticeWords): string | null => {
  const { diagnosis, cluster, resolution } = news;
  if (news.hasKeptRunning) return meaning;
  if (diagnosis.key !== KEYS.quorum(cluster?.id ?? '')) return null;
  if (resolution === null) return meaning;
  const hadStopped = diagnosis.cause !== 'split_brain' && diagnosis.cause !== 'two_qnetds';
  return hadStopped && (resolution === 'healthy' || resolution === 'merged') ? words.hasQuorumAgain : null;
};

export const incidentText = (news: IncidentNews, language: Language): IncidentText => {
  const { diagnosis, affected, customer, cluster, since, resolution, ticket } = news;
  const words = NOTICE_WORDS[language];
  const sentences = language === 'en' ? diagnosis : diagnosis.translations[language];
  const labelled = (label: keyof NoticeWords['labels'], value: string | null | undefined): string[] =>
    value ? [`${words.labels[label]}${words.colon} ${value}`] : [];
  const isPast = isAboutOutage(diagnosis);
  const topic = [sentences.what, isPast ? sentences.meaning : quorumIn(news, sentences, words)]
    .filter(Boolean)
    .join(' ');
  const details = isPast ? periodOf(news, words) : cluster ? [] : affectedLines(affected, words);
  const was = labelled('was', news.hasKeptRunning ? topic : sentences.what);
  const closingOf = (ending: string): string[] =>
    diagnosis.reason === 'power_failed' ? [sentences.what, ending] : [ending, ...endOf(news, language), ...was];
  const opening =
    resolution === null
      ? [`${sentences.what} ${sentences.meaning}`, ...details]
      : [closingOf(words.resolutions[resolution]).join(' ')];
  const problem = [...opening, ...guestLines(news.guests, words)].join('\n');
  const remedy = resolution === null ? remedyOf(diagnosis, sentences, language) : null;
  const facts = [
    ...labelled('customer', customer?.name),
    ...labelled('cluster', cluster?.name),
    ...labelled('since', timeText(since)),
    ...labelled('ticket', ticket && `${ticket.system} ${ticket.id}`),
  ];
  return {
    headline: withCustomerFirst(topic, news, words.colon),
    title: withCustomerFirst(`${prefixOf(news, words)}${topic}`, news, words.colon),
    problem,
    remedy,
    whole: [problem, ...labelled('whatToDo', remedy), facts.join('\n')].join('\n\n'),
  };
};

export const isIncidentNews = (data: object): data is IncidentNews => 'diagnosis' in data;
