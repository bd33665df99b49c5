import type { QnetdStatus } from '../../corosync/tools/qnetd-tool.ts';
import { info, warning, type Finding } from '../../kernel/finding.ts';
import { arbiterEvidence, valueOf } from './evidence.ts';
import { unauthorisedClients, type RegisteredCluster } from './imposters.ts';
import { firstOfEachCode } from './vote-finding.ts';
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
export type ArbiterViewContent = Omit<ArbiterView, 'at'> & {
  readonly unreachable?: Finding;
  /** By the service's clock. */
  readonly startedAt?: number;
  /** Its program was upgraded after it had started. */
  readonly isOutdated?: boolean;
  /** The arbiter has a file with a redirect to it, but that rule is not loaded. */
  readonly isRedirectMissing?: boolean;
};

const requiresTls = ({ tls }: QnetdStatus): Finding[] =>
  tls === 'required' ? [] : [warning('arbiter_accepts_plaintext', 'arbiter', { tls })];

/**
 * Evaluates a qnetd instance from a single reading, so that unauthorised clients are found at once.
 * @param registered all clusters of the instance
 * @param unit its systemd unit, for the advice if it does not run
 */
export const instanceState = (
  content: ArbiterViewContent,
  registered: readonly RegisteredCluster[],
  unit?: string,
): InstanceState => {
  if (content.unreachable) return { state: 'unreachable', findings: [content.unreachable], clients: null };
  // A list that contradicts the status cannot be trusted, so the clients are then unknown.
  const evidence = arbiterEvidence(content);
  const listed = valueOf(evidence);
  const findings = [
    ...('finding' in evidence
      ? [evidence.kind === 'down' ? withStartAdvice(evidence.finding, unit) : evidence.finding]
      : []),
    ...(content.status?.kind === 'known' ? requiresTls(content.status.value) : []),
    ...(listed ? firstOfEachCode(unauthorisedClients(listed, registered)) : []),
    ...(content.isOutdated ? [info('qnetd_outdated', 'arbiter')] : []),
  ];
  return {
    state: findings.every(({ severity }) => severity === 'info') ? 'ok' : 'degraded',
    findings,
    clients: listed && listed.reduce((sum, { clients }) => sum + clients.length, 0),
  };
};
