import type { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import type { SshEndpoint } from '../inventory/hosts/rules/ssh-endpoint.ts';
import type { Finding } from '../kernel/finding.ts';
import { count, flag, id, instant, json, table, type Row } from '../platform/database/table.ts';
import type { StoredStage } from './rules/stage.ts';

/** What the user has said so far. */
export interface Given {
  /** Empty if the nodes are invited, or the cluster was registered before. */
  readonly nodes: readonly Required<SshEndpoint>[];
  /** null if the nodes are invited: their tunnels name it. */
  readonly credentialId: string | null;
  readonly hostKeys: readonly string[];
  readonly invitationIds: readonly string[];
  /** How many nodes are expected to connect, until the first one names them all. */
  readonly invitedNodes: number;
  /** Whether a `restrict` job follows the vote. */
  readonly restricted: boolean;
  /** Of a cluster that was waiting. Its hosts may be a stranger's, so they must not bring in another name or further nodes. */
  readonly waitingName?: string;
  /** For the job. */
  readonly options: Readonly<Record<string, unknown>>;
}

export interface FoundNode extends Required<SshEndpoint> {
  readonly name: string | null;
  /** Of its host key; null if it does not answer, or nobody vouches for it. */
  readonly fingerprint: string | null;
  readonly confirmed: boolean;
}

export interface Planned {
  readonly kind: 'onboard' | 'reconcile';
  readonly plan: ReturnType<typeof presentPlan>;
}

/** What the last attempt to continue has found. */
export interface OnboardingProgress {
  readonly stage: StoredStage;
  readonly findings: readonly Finding[];
  /** As its first node describes it, until it is registered. */
  readonly found?: { readonly name: string; readonly nodes: readonly FoundNode[] };
  /** The tunnels that were connected. */
  readonly tunnelIds?: readonly string[];
  readonly planned?: Planned;
}

/** The way of one cluster from an address or an invitation to its vote. */
export const Onboarding = table('onboardings', {
  id: id().primary(),
  customerId: id().indexed(),
  /** Whether a customer's token created it. Only then does the customer see it, and nobody continues it with more than their rights. */
  byCustomer: flag(),
  arbiterId: id(),
  clusterId: id().nullable(),
  /** Of its current job, or of the next one. Because it is stored first, a repeated request cannot start a second job. */
  jobId: id(),
  given: json<Given>(),
  progress: json<OnboardingProgress>(),
  /** Counts the changes of `given`. */
  version: count(),
  createdAt: instant(),
});
export type Onboarding = Row<typeof Onboarding>;
