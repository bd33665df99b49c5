import { titleOf } from '../../guests/rules/evidence/evidence.ts';
import type { GuestRecovery } from '../../votes/rules/events/guest-recovery.ts';
import type { NoticeWords } from './notice-words.ts';

type Group = keyof NoticeWords['guests'];

/** For a message: the number of guests in each group, and the first of their names. */
export type GuestNews = Partial<Record<Group, { readonly count: number; readonly first: readonly string[] }>>;

const GROUPS: readonly Group[] = ['down', 'withNode', 'awaited', 'restarted'];
/** A chat or a phone shows no more, and the page has the rest. */
const MOST_LISTED = 10;

/** Certificates, disks and bad connections have other keys. */
export const mayBeAboutNodes = (key: string): boolean =>
  /^(?:cluster|quorum|site|outage|guest_down:cluster):[^:]+$/.test(key);

const groupOf = ({ state, isUnderHa, reason, hasHaGivenUp, waitsForNode }: GuestRecovery): Group => {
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

export const guestLines = (news: GuestNews | undefined, words: NoticeWords): string[] =>
  GROUPS.flatMap((group) => {
    const { count = 0, first = [] } = news?.[group] ?? {};
    const names = [...first, ...(count > first.length ? [words.more(count - first.length)] : [])];
    return count === 0 ? [] : [`${words.guests[group]}${words.colon} ${names.join(', ')}`];
  });
