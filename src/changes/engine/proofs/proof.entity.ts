import { flag, id, instant, table, word, type Row } from '../../../platform/database/table.ts';
import type { ProofOutcome, TestKind } from '../../rules/jobs/proof.ts';

/**
 * One proof of a qnetd, or one test of its copy on the standby. There is one for each qnetd and night, forever, so the rows are stored in
 * the order of their key and have no other index.
 */
export const Proof = table('proofs', {
  arbiterId: id().primary(),
  at: instant().primary(),
  /** The stand-in cluster is named after it. If there is a job, it has the same id. */
  id: id().primary(),
  instanceId: id(),
  kind: word<TestKind>(),
  outcome: word<ProofOutcome>(),
  /** The code of the failure, or of the warning that it passed with. */
  cause: word().nullable(),
  /** Whether its steps and commands are stored. */
  hasJob: flag(),
  /** Of the stand-in cluster's certificate. null if the proof began as a job, whose certificate is among the others. */
  serial: word().nullable(),
}).withoutRowid();
export type Proof = Row<typeof Proof>;
