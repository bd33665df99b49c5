import type { Diagnosis } from '../../../diagnosis/rules/diagnosis.ts';
import { countOf, type CountedVote } from '../../../kernel/vote-count.ts';
import type { IncidentStanding } from '../../../reports/fleet/rules/standing.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

/** A known problem must not hide behind an unknown one. */
export const WORST_FIRST = ['critical', 'warning', 'unknown', 'ok'] as const;
export type Status = (typeof WORST_FIRST)[number];

/** What a monitoring system shows for one service. */
export interface Check {
  readonly status: Status;
  readonly summary: string;
}

export interface CheckedVote extends CountedVote {
  readonly state: State;
  readonly diagnosis: Pick<Diagnosis, 'key' | 'what' | 'meaning'> | null;
  readonly isAnnounced: boolean;
}

const STATUS_OF: Readonly<Record<State, Status>> = {
  ok: 'ok',
  'at-risk': 'warning',
  lost: 'critical',
  unknown: 'unknown',
};

export const checkOfVote = (vote: CheckedVote): Check => {
  const { state, diagnosis, isAnnounced } = vote;
  const summary = `${countOf(vote)}.${diagnosis ? ` ${diagnosis.what} ${diagnosis.meaning}` : ''}`;
  // A cluster that has probably stopped is as urgent as one that is proven to.
  const status = diagnosis?.key.startsWith('quorum:') ? 'critical' : STATUS_OF[state];
  if (!isAnnounced) return { status, summary };
  return { status: 'ok', summary: `in announced maintenance, ${summary}` };
};

export interface CheckedIncident {
  readonly key: string;
  readonly standing: IncidentStanding;
  readonly diagnosis: Pick<Diagnosis, 'cause' | 'what'>;
}

/** Monitoring systems show the summary in one line. */
const NAMED_INCIDENTS = 3;

/** The check is about the votes and about Umpire. */
const ABOUT_GUESTS: readonly string[] = ['guest_down', 'guest_unprotected'];

/** Umpire itself would alert nobody during a grace period, or while an incident is muted. */
const needsAttention = ({ standing, diagnosis }: CheckedIncident): boolean =>
  standing === 'reported' && !ABOUT_GUESTS.includes(diagnosis.cause);

/** Without room on its disk, Umpire stores no readings, so what it says about the votes gets old. */
const isAboutLowDisk = ({ standing, diagnosis }: CheckedIncident): boolean =>
  standing !== 'cleared' && diagnosis.cause === 'umpire_disk_low';

/** The sentences about the incidents that no cluster's check shows, such as an expired certificate. */
export const otherIncidents = (
  incidents: readonly CheckedIncident[],
  votes: readonly CheckedVote[],
  votesOnly: boolean,
): string[] => {
  const shown = new Set(votes.filter(({ isAnnounced }) => !isAnnounced).map(({ diagnosis }) => diagnosis?.key));
  const others = incidents.filter(({ key }) => !shown.has(key)).filter(votesOnly ? isAboutLowDisk : needsAttention);
  const unnamed = others.length - NAMED_INCIDENTS;
  return [
    ...others.slice(0, NAMED_INCIDENTS).map(({ diagnosis }) => diagnosis.what),
    ...(unnamed > 0 ? [`${counted(unnamed, 'more incident')}.`] : []),
  ];
};

const counted = (count: number, thing: string): string =>
  `${count.toLocaleString('en')} ${thing}${count === 1 ? '' : 's'}`;

/**
 * The check of many clusters together, and that of everything else.
 * @param votes at least those that are not ok
 * @param trouble the sentences about what no vote shows
 */
export const checkOfFleet = (votes: readonly (CheckedVote & Check)[], total: number, trouble: readonly string[]) => {
  const count = (state: State): number => votes.filter((vote) => vote.state === state).length;
  const found = (['lost', 'at-risk', 'unknown'] as const).filter((state) => count(state) > 0);
  const unwell = found.map((state) => `${count(state)} ${state.replace('-', ' ')}`).join(', ');
  const announced = votes.filter(({ isAnnounced }) => isAnnounced).length;
  const ofVotes = [
    found.length === 0 ? `${counted(total, 'cluster')} ok` : `${unwell} of ${counted(total, 'cluster')}`,
    ...(announced > 0 ? [`${announced} in announced maintenance`] : []),
  ];
  const others: Check =
    trouble.length > 0
      ? { status: 'warning', summary: trouble.join(' ') }
      : { status: 'ok', summary: 'Nothing apart from the votes needs attention.' };
  const statuses = new Set([others, ...votes].map(({ status }) => status));
  return {
    status: WORST_FIRST.find((status) => statuses.has(status)) ?? 'ok',
    summary: [...trouble, ofVotes.join(', ')].join(' '),
    others,
  };
};
