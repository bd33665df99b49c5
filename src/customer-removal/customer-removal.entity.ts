import type { Party } from '../access/approvals/approval.entity.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import type { Finding } from '../kernel/finding.ts';
import { id, json, table, word, type Row } from '../platform/database/table.ts';

export const REMOVAL_STATES = ['running', 'waiting', 'stopped', 'done'] as const;
export type RemovalState = (typeof REMOVAL_STATES)[number];

export const UNDER_WAY: readonly RemovalState[] = ['running', 'waiting'];

/** The id is that of the job and of its approval. Because it is stored first, no restart can request either twice. */
export interface PlannedRequest {
  readonly id: string;
  readonly job: NewJob;
}

/** What a person has confirmed. The removal touches no other cluster and no other qnetd. */
export interface ConfirmedWork {
  readonly clusterIds: readonly string[];
  readonly offboardings: readonly PlannedRequest[];
  readonly retirements: readonly PlannedRequest[];
  /** Of the approval that switches the customer's approvals off. */
  readonly waiverId: string;
}

export interface DeletedCluster {
  readonly id: string;
  readonly name: string;
  readonly findings: readonly Finding[];
}

/** The latest removal of a customer. It outlives the customer, until that is erased. */
export const CustomerRemoval = table('customer_removals', {
  /** The customer's. */
  id: id().primary(),
  state: word<RemovalState>(),
  askedBy: json<Party>(),
  work: json<ConfirmedWork>(),
  deletedClusters: json<readonly DeletedCluster[]>(),
  leftOnHosts: json<readonly string[]>(),
  /** Why it has stopped. */
  findings: json<readonly Finding[]>(),
});
export type CustomerRemoval = Row<typeof CustomerRemoval>;
