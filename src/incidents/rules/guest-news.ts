import { titleOf } from '../../guests/rules/evidence/evidence.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import type { GuestRecovery } from '../../votes/rules/events/guest-recovery.ts';
import type { NoticeWords } from './notice-words.ts';

type Group = keyof NoticeWords['guests'];

/** For a message: the number of guests in each group, and the first of their names. */
export type GuestNews = Partial<Record<Group, { readonly count: number; readonly first: readonly string[] }>>;

const GROUPS: readonly Group[] = ['down', 'awaited', 'restarted'];
/** A chat or a phone shows no more, and the page has the rest. */
const MOST_LISTED = 10;

/** Certificates, disks and bad lines have other keys. */
export const mayBeAboutNodes = (key: string): boolean =>
  /^(?:cluster|quorum|site|outage|guest_down:cluster):[^:]+$/.test(key);

/** Of a guest that has seen several failures, the last one counts. @param events oldest first */
export const recoveriesIn = (events: readonly ClusterEvent[]): GuestRecovery[] => {
  const stopped = events.flatMap(({ guests }) => guests ?? []).filter(({ state }) => state !== 'kept_running');
  return [...new Map(stopped.map((guest) => [guest.id, guest])).values()].toSorted((a, b) => a.id - b.id);
};

const groupOf = ({ state, isUnderHa, reason }: GuestRecovery): Group => {
  if (state !== 'down') return 'restarted';
  return isUnderHa && reason === null ? 'awaited' : 'down';
};

export const guestNewsOf = (guests: readonly GuestRecovery[]): GuestNews | null => {
  const groups = [...Map.groupBy(guests, groupOf)].map(([group, own]) => [
    group,
    { count: own.length, first: own.slice(0, MOST_LISTED).map(titleOf) },
  ]);
  return groups.length === 0 ? null : (Object.fromEntries(groups) as GuestNews);
};

export const guestLines = (news: GuestNews | undefined, words: NoticeWords): string[] =>
  GROUPS.flatMap((group) => {
    const { count = 0, first = [] } = news?.[group] ?? {};
    const names = [...first, ...(count > first.length ? [words.more(count - first.length)] : [])];
    return count === 0 ? [] : [`${words.guests[group]}${words.colon} ${names.join(', ')}`];
  });
