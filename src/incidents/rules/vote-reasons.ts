import type { CauseCode } from '../../diagnosis/rules/cause.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { VoteReason } from '../../votes/rules/events/event.ts';
import { subjectIdOf, type Subject } from './alert-cause.ts';
import type { Facts } from './facts.ts';
import { runningTimers, type Sighting } from './sighting.ts';

/** By then, Umpire has missed the nodes too if its own network has failed, and a node that was only shutting down has gone. */
const CONFIRMED_MS = 20 * SECOND_MS;

/** The causes that say why a vote is missing, each with how long it must have shown. Nodes that miss an arbiter which refuses Umpire may only be offline. */
const REASONS: Partial<Record<CauseCode, readonly [VoteReason, number]>> = {
  qnetd_fails: ['arbiter_failed', 0],
  qnetd_stopped: ['arbiter_failed', 0],
  qnetd_hung: ['arbiter_failed', CONFIRMED_MS],
  arbiter_down: ['arbiter_failed', CONFIRMED_MS],
  arbiter_clock_wrong: ['arbiter_failed', CONFIRMED_MS],
  redirect_missing: ['arbiter_failed', CONFIRMED_MS],
  firewall_drops_nodes: ['arbiter_failed', CONFIRMED_MS],
  umpire_cut_off: ['arbiter_failed', CONFIRMED_MS],
  site_dark: ['site_offline', CONFIRMED_MS],
  device_stopped: ['device_stopped', CONFIRMED_MS],
};

/** That a cluster or an arbiter shows one of these causes. */
export interface Shown extends Pick<Sighting, 'clusterId' | 'arbiterId'> {
  readonly code: CauseCode;
  /** Without a break. A timer may also count an earlier cause, or time in which Umpire saw nothing. */
  readonly since: Instant;
}

export const shownAfter = (
  before: ReadonlyMap<string, Shown>,
  sightings: readonly Sighting[],
  { now, mayBeCutOff }: Facts,
): Map<string, Shown> =>
  new Map(
    sightings.flatMap((sighting) =>
      runningTimers(sighting).flatMap(({ code }) => {
        const { clusterId, arbiterId } = sighting;
        const key = `${subjectIdOf(sighting)} ${code}`;
        const isReason = code in REASONS && !(code === 'site_dark' && mayBeCutOff);
        return isReason ? [[key, before.get(key) ?? { clusterId, arbiterId, code, since: now }] as const] : [];
      }),
    ),
  );

const countOf = (code: FindingCode, { findings = [] }: Subject): number =>
  findings.filter((one) => one.code === code).length;

const answers = (subject: Subject): boolean => countOf('node_unreachable', subject) < subject.nodes.length;

/** @returns by the id of the cluster */
export const voteReasonsIn = (shown: Iterable<Shown>, facts: Facts): Map<string, VoteReason[]> => {
  const confirmed = [...shown].filter(({ code, since }) => facts.now - since >= (REASONS[code]?.[1] ?? Infinity));
  const byCluster = Map.groupBy(
    confirmed.filter(({ code }) => code !== 'umpire_cut_off' && code !== 'arbiter_down'),
    ({ clusterId }) => clusterId,
  );
  const downArbiters = new Set(confirmed.filter(({ code }) => code === 'arbiter_down').map((one) => one.arbiterId));
  const isCutOff = confirmed.some(({ code }) => code === 'umpire_cut_off');
  const missing = [...facts.subjects.values()].filter(
    (one) => answers(one) && countOf('device_not_connected', one) > 0,
  );
  const missedArbiters = new Set(missing.map(({ owner }) => owner?.arbiterId));
  // If the nodes are silent too, the fault may be in Umpire's own network, unless other nodes miss that arbiter.
  const isArbiterDown = (subject: Subject): boolean => {
    const id = subject.owner?.arbiterId;
    return typeof id === 'string' && downArbiters.has(id) && (answers(subject) || missedArbiters.has(id));
  };
  // An arbiter that Umpire can still read while it is cut off is on its own server, and so cut off too. But any other arbiter may be
  // the first host to answer when Umpire is back.
  const isCutOffToo = (subject: Subject): boolean =>
    isCutOff &&
    countOf('cluster_absent_at_arbiter', subject) > 0 &&
    facts.now - (subject.voteChangedAt ?? facts.now) >= CONFIRMED_MS;
  return new Map(
    [...facts.subjects.values()].flatMap((subject) => {
      const reasons = (byCluster.get(subject.id) ?? []).flatMap(({ code }) => REASONS[code]?.[0] ?? []);
      if (isArbiterDown(subject) || isCutOffToo(subject)) reasons.push('arbiter_failed');
      return subject.customer === null || reasons.length === 0 ? [] : [[subject.id, reasons] as const];
    }),
  );
};
