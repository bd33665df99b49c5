import { error, type Finding } from '../../kernel/finding.ts';
import type { Presence } from '../../votes/rules/vote-state.ts';
import { MINUTE_MS, SECOND_MS, iso, type Instant } from '../../kernel/time.ts';
import type { MemberFacts } from './campaign.ts';

export interface VoteChange {
  readonly clusterId: string;
  readonly clusterName: string;
  readonly arbiterId: string;
  readonly at: Instant;
  readonly presence: Presence;
  /** The cluster belongs to another customer than the campaign, so its name must not be shown. */
  readonly isForeign?: boolean;
}

/** A vote lost this soon after a change may be lost because of it: a device keeps retrying for up to 30 s. */
const AFTERMATH_MS = 2 * MINUTE_MS;

/** Restarting a device to test its new certificate costs its vote for less than a second, which is no loss. */
const LASTING_MS = 10 * SECOND_MS;

/** Changing an arbiter restarts qnetd, which costs all its clusters their vote for 2 to 4 s, or up to 30 s on an overloaded machine. */
const LASTING_OF_QNETD_MS = 40 * SECOND_MS;

/**
 * The votes that a campaign may have cost: those that were lost on an arbiter during or shortly after a change there, and did not return
 * at once. There may be another cause, which a user has to find out while the campaign is stopped.
 * @param changes vote changes since the campaign began, in any order; also of clusters that are not members
 */
export const lossesBy = (
  members: readonly MemberFacts[],
  changes: readonly VoteChange[],
  now: Instant,
): readonly Finding[] =>
  [...Map.groupBy(changes, ({ clusterId }) => clusterId).values()]
    .flatMap((ofOne) => absencesIn(ofOne, now))
    .filter((absence) => isLossBy(members, absence))
    .toSorted((a, b) => a.at - b.at)
    .map(lossOf);

interface Absence extends VoteChange {
  readonly lastedMs: number;
}

/** @param changes of one cluster */
const absencesIn = (changes: readonly VoteChange[], now: Instant): readonly Absence[] => {
  const absences: Absence[] = [];
  let backAt = now;
  for (const change of changes.toSorted((a, b) => b.at - a.at)) {
    if (change.presence !== 'absent') backAt = change.at;
    else absences.push({ ...change, lastedMs: backAt - change.at });
  }
  return absences;
};

const lossOf = ({ clusterId, clusterName, at, isForeign = false }: VoteChange): Finding => {
  const name = isForeign ? 'another cluster' : clusterName;
  return error('vote_lost_during_campaign', name, { ...(isForeign ? {} : { clusterId }), at: iso(at) });
};

const isLossBy = (members: readonly MemberFacts[], absence: Absence): boolean => {
  const changed = members.filter((member) => mayHaveCaused(member, absence));
  const isOfQnetd = changed.some(({ clusterId }) => clusterId === null);
  return changed.length > 0 && absence.lastedMs >= (isOfQnetd ? LASTING_OF_QNETD_MS : LASTING_MS);
};

const mayHaveCaused = ({ arbiterId, begunAt, endedAt }: MemberFacts, absence: VoteChange): boolean =>
  arbiterId === absence.arbiterId &&
  begunAt !== null &&
  begunAt <= absence.at &&
  (endedAt === null || absence.at <= endedAt + AFTERMATH_MS);
