import type { Finding } from '../../kernel/finding.ts';

export const STAGES = [
  'ready',
  'calling-in',
  'host-keys',
  'access',
  'preparing',
  'plan',
  'running',
  'blocked',
  'done',
  'removed',
] as const;
export type Stage = (typeof STAGES)[number];

/** The stages that only a call to continue can lead to. The others follow from the job and the cluster. */
export type StoredStage = Extract<Stage, 'ready' | 'calling-in' | 'host-keys' | 'access' | 'plan' | 'blocked'>;

export interface StageFacts {
  readonly stored: StoredStage;
  /** null until the cluster is registered. */
  readonly cluster: 'registered' | 'onboarded' | 'removed' | null;
  readonly job: { readonly kind: string; readonly state: string } | null;
  /** Whether other nodes have connected than at the last attempt. */
  readonly hasNewCalls: boolean;
  /** Whether the cluster is to end restricted, and is not. */
  readonly lacksRestriction?: boolean;
}

export const stageOf = ({ stored, cluster, job, hasNewCalls, lacksRestriction }: StageFacts): Stage => {
  const isPreparation = job?.kind === 'prepare-arbiter';
  if (job?.state === 'queued' || job?.state === 'running') return isPreparation ? 'preparing' : 'running';
  if (job?.state === 'frozen') return 'blocked';
  const hasVote = cluster === 'onboarded' || (job?.state === 'done' && !isPreparation);
  // A restriction that was lifted afterwards does not open the onboarding again.
  const wasRestricted = job?.kind === 'restrict' && job.state === 'done';
  if (hasVote && (!lacksRestriction || wasRestricted)) return 'done';
  if (cluster === 'removed') return 'removed';
  if (job) return job.state === 'done' ? 'ready' : 'blocked';
  return cluster === null && hasNewCalls ? 'ready' : stored;
};

export const isOver = (stage: Stage): boolean => stage === 'done' || stage === 'removed';

interface PresentedKey {
  readonly address: string;
  readonly sshPort: number;
  readonly fingerprint: string;
}

export const unconfirmedKeysIn = (findings: readonly Finding[]): PresentedKey[] =>
  findings.flatMap(({ code, subject: address, params: { fingerprint, port = 22 } }) =>
    code === 'host_key_unconfirmed' && typeof fingerprint === 'string'
      ? [{ address, sshPort: Number(port), fingerprint }]
      : [],
  );

/** Of these nodes, the addresses of those that refuse the service's key. */
export const closedNodesIn = (findings: readonly Finding[], nodes: readonly { address: string }[]): string[] =>
  [...new Set(nodes.map(({ address }) => address))].filter((address) =>
    findings.some(({ code, subject }) => code === 'ssh_authentication_failed' && subject === address),
  );

/** What an attempt that ended with these findings waits for. The keys of a registered cluster are confirmed on its record. */
export const stageAfter = (
  findings: readonly Finding[],
  nodes: readonly { address: string }[],
  isRegistered: boolean,
): StoredStage => {
  if (!isRegistered && unconfirmedKeysIn(findings).length > 0) return 'host-keys';
  return closedNodesIn(findings, nodes).length > 0 ? 'access' : 'blocked';
};
