/* The sentences about the past, for the command and the dashboard. Their translations are in web/words. */

import type { Actor, ClusterEvent, Finding, Incident, Note, RebootLock, TimelineEntry } from './generated/types.ts';

/** Translates a text, and fills in its `{values}`. */
export type Translate = (english: string, values?: Readonly<Record<string, string>>) => string;

const nodeOf = ({ nodeName, address }: ClusterEvent): { node: string } => ({ node: nodeName ?? address ?? '' });

const nodeDownText = (event: ClusterEvent, t: Translate): string => {
  if (event.cause === 'crashed') return t('{node} crashed, was reset or lost power.', nodeOf(event));
  if (event.cause === 'shut_down') return t('{node} was shut down.', nodeOf(event));
  if (event.cause === 'corosync_stopped') return t('Corosync stopped on {node}.', nodeOf(event));
  if (event.cause === 'cut_off') return t('{node} was cut off from the cluster.', nodeOf(event));
  return t('{node} dropped out of the cluster.', nodeOf(event));
};

const reasonTexts = ({ reasons }: ClusterEvent, t: Translate): string[] =>
  reasons.map((reason) => {
    if (reason === 'arbiter_failed') return t('The arbiter had failed.');
    return reason === 'site_offline' ? t('The site was offline.') : t('A quorum device was not running.');
  });

export const eventText = (event: ClusterEvent, t: Translate): string => {
  if (event.kind === 'no_quorum') return [t('The cluster lost quorum.'), ...reasonTexts(event, t)].join(' ');
  if (event.kind === 'no_vote') return [t('The arbiter’s vote was missing.'), ...reasonTexts(event, t)].join(' ');
  if (event.kind === 'split_brain') return t('Split brain: two sides had quorum, so guests may have run twice.');
  if (event.kind === 'unchecked') return t('Umpire could not check the cluster.');
  const saved = event.savedByVote ? ` ${t('The arbiter’s vote kept the cluster running.')}` : '';
  return `${nodeDownText(event, t)}${saved}`;
};

export const lockText = ({ nodeName: node, state, isBroken, reboots }: RebootLock, t: Translate): string => {
  if (isBroken) return t('The reboot lock of {node} was broken.', { node });
  if (state === 'failed') return t('{node} could not be drained, so it did not get the reboot lock.', { node });
  if (state !== 'released') return t('{node} has the reboot lock.', { node });
  return reboots
    ? t('{node} had the reboot lock, and is back.', { node })
    : t('{node} had the reboot lock, which was released without a reboot.', { node });
};

/** If the incident gives the same reason as the event, or the event gives none, its sentence says more: it names the host. */
export const isExplainedBy = ({ kind, reasons }: ClusterEvent, { diagnosis }: Pick<Incident, 'diagnosis'>): boolean =>
  kind === 'no_vote' && reasons.every((reason) => reason === diagnosis.cause);

const eventEndText = (event: ClusterEvent, t: Translate): string => {
  if (event.kind === 'no_quorum') return t('The cluster had quorum again.');
  if (event.kind === 'no_vote') return t('The arbiter’s vote was back.');
  if (event.kind === 'split_brain') return t('The split brain was over.');
  if (event.kind === 'unchecked') return t('Umpire could check the cluster again.');
  return t('{node} was back in the cluster.', nodeOf(event));
};

const messageText = (
  { event, channel, recipient, state }: Required<TimelineEntry>['message'],
  t: Translate,
): string => {
  const values = {
    to: recipient ?? (channel === 'mail' ? t('a mail recipient') : t('a webhook')),
    state: {
      pending: t('not delivered yet'),
      delivered: t('delivered'),
      failed: t('not delivered'),
      cancelled: t('not delivered'),
    }[state],
  };
  if (event.endsWith('.opened')) return t('Message to {to}: {state}.', values);
  if (event.endsWith('.updated')) return t('Update to {to}: {state}.', values);
  return t('“Resolved” message to {to}: {state}.', values);
};

/** The rest of a message is advice for the time when the problem lasts. */
export const firstSentenceOf = ({ message }: Finding): string => message.split(/(?<=\.) /)[0] ?? message;

/** What the command and the dashboard write in their own ways. */
export interface TimelineWords {
  readonly t: Translate;
  actor(actor: Actor | null): string;
  time(time: string): string;
  alert(alert: Required<TimelineEntry>['alert']): string;
  job(job: Required<TimelineEntry>['job']): { job: string; state: string };
}

export const noteText = (
  { actor, text }: Pick<Note, 'actor' | 'text'>,
  { t, actor: nameOf }: Pick<TimelineWords, 't' | 'actor'>,
): string => (actor ? t('Note by {name}: {text}', { name: nameOf(actor), text }) : t('Note: {text}', { text }));

/** Without the findings of the entry, which follow it. */
export const entryText = (entry: TimelineEntry, words: TimelineWords): string => {
  const { kind, event, alert, job, message, ticket, until, note } = entry;
  const { t } = words;
  const name = words.actor(entry.actor ?? null);
  if (event) return kind === 'event.began' ? eventText(event, t) : eventEndText(event, t);
  if (alert) return kind === 'alert.began' ? words.alert(alert) : t('Resolved: {what}', { what: words.alert(alert) });
  if (job && kind === 'job.began') return t('{name} started the job “{job}”.', { name, ...words.job(job) });
  if (job) return t('The job “{job}” ended: {state}.', words.job(job));
  if (message) return messageText(message, t);
  if (note) return noteText({ actor: entry.actor ?? null, text: note }, words);
  const texts: Partial<Record<TimelineEntry['kind'], string>> = {
    'vote.changed': t('Umpire found:'),
    'vote.ok': t('Umpire found the vote ok.'),
    'incident.opened': t('The incident was opened.'),
    'incident.resolved':
      entry.resolution === 'merged'
        ? t('The incident was resolved, but the problem continued in another one.')
        : t('The incident was resolved.'),
    'incident.taken': t('{name} took the incident.', { name }),
    'incident.given-back': t('{name} released the incident.', { name }),
    'incident.note-changed': t('{name} changed the note.', { name }),
    'incident.ticket-changed': ticket
      ? t('{name} linked the ticket {ticket}.', { name, ticket })
      : t('{name} removed the link to the ticket.', { name }),
    'incident.muted': until
      ? t('{name} muted the incident until {time}.', { name, time: words.time(until) })
      : t('{name} unmuted the incident.', { name }),
    'alert.guests-checked': t('{name} checked the guests.', { name }),
  };
  return texts[kind] ?? kind;
};
