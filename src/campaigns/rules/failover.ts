import { error, type Finding } from '../../kernel/finding.ts';
import { plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { isOver, type MemberFacts } from './campaign.ts';
import { withRoom } from './pace.ts';
import type { CampaignAction, Situation } from './next-move.ts';

/* A rebuild or a promotion. A waiting cluster has no vote, so a failure must hold up only the clusters that it concerns. */

export interface FailoverSituation extends Pick<Situation, 'members' | 'pace' | 'inFlight' | 'now'> {
  readonly campaignId: string;
  /** The customer of each cluster's qnetd, by the id of the cluster; null for the shared qnetd. */
  readonly qnetdOwners: ReadonlyMap<string, string | null>;
  /** The ids of the members for which a window or a signature is still missing. */
  readonly withoutPermit: ReadonlySet<string>;
}

/** qnetds start one after another, under the arbiter's lock. This many keep that lock busy. */
const QNETDS_AT_ONCE = 6;

/** Enough to outlast a lost connection or a busy host. */
const RETRY_AFTER_MS: readonly number[] = [2 * SECOND_MS, 10 * SECOND_MS];

/** Lets a member that has failed or was refused wait for another try, if it has one left. */
export const withRetry = <Ended extends MemberFacts>(member: Ended, now: Instant): Ended => {
  const pauseMs = RETRY_AFTER_MS[member.retries];
  if (pauseMs === undefined || (member.state !== 'failed' && member.state !== 'refused')) return member;
  const retry = { retries: member.retries + 1, notBefore: plus(now, pauseMs) };
  return { ...member, ...retry, state: 'waiting', jobId: null, begunAt: null, endedAt: null };
};

/** Each cluster follows its own qnetd. The campaign stops for its failed members only when nothing else is left to do. */
export const nextFailoverMove = (situation: FailoverSituation): CampaignAction => {
  const { members, pace, inFlight, now } = situation;
  const qnetds = members.filter(({ clusterId }) => clusterId === null);
  const clusters = members.filter(({ clusterId }) => clusterId !== null);
  const isProven = count(clusters, 'done') > 0;
  // Then the fault is probably not that of one customer (invariant 20).
  if (!isProven && failedCustomers(clusters) >= pace.canaries) return stop(situation, qnetds, clusters);
  const following = withStartedQnetd(clusters, qnetds, situation);
  const open = [...qnetds, ...following].filter((member) => !isOver(member) && !needsPerson(member, situation));
  if (open.length === 0 && count(members, 'failed') > 0) return stop(situation, qnetds, clusters);
  if (members.every(isOver)) return { kind: 'complete' };
  const isDue = ({ id, state, notBefore }: MemberFacts): boolean =>
    state === 'waiting' && (notBefore ?? now) <= now && !situation.withoutPermit.has(id);
  const due = [...upTo(QNETDS_AT_ONCE, qnetds, isDue), ...upTo(isProven ? Infinity : pace.canaries, following, isDue)];
  const begun = withRoom(due, pace, inFlight);
  return begun.length > 0 ? { kind: 'begin', members: begun } : { kind: 'wait' };
};

const count = (members: readonly MemberFacts[], state: MemberFacts['state']): number =>
  members.filter((member) => member.state === state).length;

const failedCustomers = (members: readonly MemberFacts[]): number =>
  new Set(members.filter(({ state }) => state === 'failed').map(({ customerId }) => customerId)).size;

const withStartedQnetd = (
  clusters: readonly MemberFacts[],
  qnetds: readonly MemberFacts[],
  { qnetdOwners }: FailoverSituation,
): MemberFacts[] => {
  const missing = qnetds.filter(({ state }) => state !== 'done' && state !== 'dropped');
  const owners = new Set<string | null | undefined>(missing.map(({ customerId }) => customerId));
  return clusters.filter(({ clusterId }) => !owners.has(qnetdOwners.get(clusterId ?? '')));
};

/** It waits for a signature, or behind a frozen job. A member under way has a finding only in the first case. */
const needsPerson = ({ id, state, finding }: MemberFacts, { withoutPermit }: FailoverSituation): boolean =>
  withoutPermit.has(id) || (state === 'under-way' ? finding !== null : finding?.params['reason'] === 'frozen');

/** The due members that may begin, so that no more than `most` are at work. */
const upTo = (
  most: number,
  members: readonly MemberFacts[],
  isDue: (member: MemberFacts) => boolean,
): MemberFacts[] => {
  const working = members.filter(({ state, finding }) => state === 'under-way' && finding === null);
  return members.filter(isDue).slice(0, Math.max(0, most - working.length));
};

const stop = (
  { campaignId }: FailoverSituation,
  qnetds: readonly MemberFacts[],
  clusters: readonly MemberFacts[],
): CampaignAction => {
  const left = (members: readonly MemberFacts[]): number =>
    members.length - count(members, 'done') - count(members, 'dropped');
  const because: Finding = error('failover_incomplete', campaignId, { qnetds: left(qnetds), clusters: left(clusters) });
  return { kind: 'stop', because };
};
