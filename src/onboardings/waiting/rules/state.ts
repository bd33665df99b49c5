import type { HostReading } from '../../../inventory/tunnels/rules/enrolment.ts';
import { hasElapsed } from '../../../kernel/clock-change.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import type { Stage } from '../../rules/stage.ts';
import { isComplete, type Group, type WaitingHost } from './groups.ts';

export const WAITING_STATES = ['reading', 'incomplete', 'held', 'blocked', 'ready', 'running'] as const;

export interface Evaluation {
  readonly state: (typeof WAITING_STATES)[number];
  /** Whether an onboarding may begin, or try again. */
  readonly canOnboard: boolean;
  readonly findings: readonly Finding[];
}

/** How far the last onboarding of the cluster has come. */
export interface OnboardingAttempt {
  readonly stage: Stage;
  readonly findings: readonly Finding[];
}

const REREAD_MS = 15 * MINUTE_MS;

const failuresOf = ({ hostname, isConnected, reading }: WaitingHost): Finding[] =>
  isConnected
    ? (reading?.findings ?? []).map((finding) =>
        finding.code === 'ssh_authentication_failed'
          ? error('waiting_host_refuses_key', hostname)
          : { ...finding, subject: hostname },
      )
    : [error('tunnel_absent', hostname)];

/** Such a node cannot be confirmed, even if it connects. */
const unseenIn = ({ hosts: [first], members }: Group<WaitingHost>): Finding[] =>
  members
    .filter(({ host, seenKeys }) => host === null && seenKeys.length === 0)
    .map(({ name, isRunning }) =>
      warning('waiting_node_not_seen', name, {
        reason: isRunning ? 'no-host-key' : 'not-running',
        member: first.hostname,
      }),
    );

export const evaluateGroup = (
  group: Group<WaitingHost>,
  hold: Finding | null,
  attempt: OnboardingAttempt | null,
): Evaluation => {
  const cannot = (state: Evaluation['state'], findings: readonly Finding[] = []): Evaluation => ({
    state,
    canOnboard: false,
    findings,
  });
  if (attempt?.stage === 'running' || attempt?.stage === 'preparing') return cannot('running');
  if (hold) return cannot('held', [hold]);
  const failures = group.hosts.flatMap(failuresOf);
  if (failures.length > 0) return cannot('blocked', failures);
  if (group.name === null) return cannot('reading');
  if (!isComplete(group)) return cannot('incomplete', unseenIn(group));
  const isBlocked = attempt?.stage === 'blocked' || attempt?.stage === 'access';
  return { state: isBlocked ? 'blocked' : 'ready', canOnboard: true, findings: isBlocked ? attempt.findings : [] };
};

const seesAllPeers = ({ cluster }: HostReading): boolean =>
  cluster?.nodes.every(({ nodeId, hostKeys }) => nodeId === cluster.self || hostKeys.length > 0) ?? false;

/**
 * For a host whose cluster is not ready. Its peer may have been off when it was read.
 * @param lastCallAt when the last host of its customer enrolled
 */
export const isReadingDue = ({ reading }: WaitingHost, lastCallAt: number, now: Instant): boolean =>
  !reading ||
  reading.at < Math.min(lastCallAt, now) ||
  hasElapsed(reading.at, seesAllPeers(reading) ? REREAD_MS : MINUTE_MS, now);
