import type { QnetdStatus } from '../../corosync/tools/qnetd-tool.ts';
import { info, warning, type Finding } from '../../kernel/finding.ts';
import { seenAtArbiter, valueOf } from './evidence.ts';
import { unauthorisedClients, type RegisteredCluster } from './imposters.ts';
import { firstOfEachCode } from './shortened.ts';
import { withStartAdvice } from './view-rules.ts';
import type { ArbiterView } from './views.ts';

/** `ok`: qnetd answers and all its clients are legitimate. `degraded`: it answers, but there are problems (see the findings). */
export type InstanceCondition = 'ok' | 'degraded' | 'unreachable';

export interface InstanceState {
  readonly state: InstanceCondition;
  readonly findings: readonly Finding[];
  /** The number of connected clients; null if qnetd could not be read or its list cannot be trusted. */
  readonly clients: number | null;
}

/** The result of reading an instance. */
export type InstanceSight = Omit<ArbiterView, 'at'> & {
  readonly unreachable?: Finding;
  /** Its program was upgraded after it had started. */
  readonly isOutdated?: boolean;
};

const demandsTls = ({ tls }: QnetdStatus): Finding[] =>
  tls === 'required' ? [] : [warning('arbiter_accepts_plaintext', 'arbiter', { tls })];

/**
 * Judges a qnetd instance from a single reading, so that unauthorised clients are found at once.
 * @param registered all clusters of the instance
 * @param unit its systemd unit, for the advice if it does not run
 */
export const instanceState = (
  sight: InstanceSight,
  registered: readonly RegisteredCluster[],
  unit?: string,
): InstanceState => {
  if (sight.unreachable) return { state: 'unreachable', findings: [sight.unreachable], clients: null };
  // A list that contradicts the status cannot be trusted, so the clients are then unknown.
  const seen = seenAtArbiter(sight);
  const listed = valueOf(seen);
  const findings = [
    ...('finding' in seen ? [seen.kind === 'down' ? withStartAdvice(seen.finding, unit) : seen.finding] : []),
    ...(sight.status?.kind === 'known' ? demandsTls(sight.status.value) : []),
    ...(listed ? firstOfEachCode(unauthorisedClients(listed, registered)) : []),
    ...(sight.isOutdated ? [info('qnetd_outdated', 'arbiter')] : []),
  ];
  return {
    state: findings.every(({ severity }) => severity === 'info') ? 'ok' : 'degraded',
    findings,
    clients: listed && listed.reduce((sum, { clients }) => sum + clients.length, 0),
  };
};
