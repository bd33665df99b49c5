import { info, type Finding } from '../../kernel/finding.ts';
import { MINUTE_MS, iso, plus, type Instant } from '../../kernel/time.ts';
import { ROLLOVER_PHASES, type MemberFacts, type RolloverPhase } from './campaign.ts';

/** What replaces the node certificates: the campaign in waves, or automatic renewal within each customer's schedule. */
export const CLIENT_MODES = ['waves', 'renewal'] as const;
export type ClientMode = (typeof CLIENT_MODES)[number];

/** A cluster, or the arbiter where `clusterId` is null. */
export type PhaseTarget = Pick<MemberFacts, 'clusterId' | 'arbiterId' | 'customerId'>;

export interface PhaseSituation {
  readonly phase: RolloverPhase;
  /** The members of this phase. All of them have had their turn. */
  readonly members: readonly MemberFacts[];
  /** The targets that the phase has not reached yet, whether they are members or not. */
  readonly unreached: readonly PhaseTarget[];
  /** Unfinished jobs that began before the phase, and may still install what was current then. */
  readonly olderJobs: readonly string[];
  readonly clients: ClientMode;
  /** When the phase reached its last target; null before that. */
  readonly overSince: Instant | null;
  /** How long the next phase waits after that, in milliseconds. */
  readonly restMs: number;
  readonly now: Instant;
}

export type PhaseMove =
  | { readonly kind: 'add'; readonly targets: readonly PhaseTarget[] }
  | { readonly kind: 'again'; readonly members: readonly MemberFacts[] }
  | { readonly kind: 'wait'; readonly waitsFor: readonly Finding[] }
  /** The phase has reached all targets; `overSince` has to be stored. */
  | { readonly kind: 'over' }
  | { readonly kind: 'next'; readonly phase: RolloverPhase }
  | { readonly kind: 'complete' };

/** A cluster that the gates refused may be healthy again by then. */
export const AGAIN_AFTER_MS = 10 * MINUTE_MS;

/**
 * Decides what happens once every member of a phase has had its turn. A phase is over only when it has reached every target, including
 * clusters onboarded in the meantime: any that is left behind would be refused in the next phase.
 */
export const nextPhaseMove = (situation: PhaseSituation): PhaseMove => {
  const { phase, overSince, restMs, now } = situation;
  const open = openMove(situation);
  if (open) return open;
  if (overSince === null) return { kind: 'over' };
  const until = plus(overSince, restMs);
  if (now < until) return { kind: 'wait', waitsFor: [info('rollover_rests', phase, { until: iso(until) })] };
  const next = ROLLOVER_PHASES[ROLLOVER_PHASES.indexOf(phase) + 1];
  return next === undefined ? { kind: 'complete' } : { kind: 'next', phase: next };
};

/** null when all targets are reached, and no older job can change that. */
const openMove = ({ phase, members, unreached, olderJobs, clients, now }: PhaseSituation): PhaseMove | null => {
  const isRenewals = phase === 'clients' && clients === 'renewal';
  if (unreached.length > 0 && isRenewals) return { kind: 'wait', waitsFor: unreached.map(awaitsRenewal) };
  const memberOf = new Map(members.map((member) => [member.clusterId, member]));
  const newcomers = unreached.filter(({ clusterId }) => !memberOf.has(clusterId));
  if (newcomers.length > 0) return { kind: 'add', targets: newcomers };
  const left = unreached.flatMap(({ clusterId }) => memberOf.get(clusterId) ?? []);
  const again = left.filter(({ state, endedAt }) => state !== 'refused' || plus(endedAt ?? now, AGAIN_AFTER_MS) <= now);
  if (again.length > 0) return { kind: 'again', members: again };
  if (left.length > 0) return { kind: 'wait', waitsFor: left.map((member) => member.finding ?? notReached(member)) };
  if (olderJobs.length > 0)
    return { kind: 'wait', waitsFor: olderJobs.map((jobId) => info('older_job_under_way', jobId, { jobId })) };
  return null;
};

const awaitsRenewal = ({ clusterId, arbiterId }: PhaseTarget): Finding =>
  info('awaits_renewal', clusterId ?? arbiterId);

const notReached = ({ clusterId, arbiterId }: MemberFacts): Finding =>
  info('phase_not_reached', clusterId ?? arbiterId);
