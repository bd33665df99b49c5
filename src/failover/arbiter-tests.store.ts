import { Injectable } from '@nestjs/common';
import { In, IsNull, Not } from 'typeorm';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Finding } from '../kernel/finding.ts';
import { id, instant, json, table, word, type Row } from '../platform/database/table.ts';
import type { TestKind } from './rules/test-result.ts';

/** The latest proof of an instance, or the latest test of its copy on the standby. Earlier ones are among the proofs. */
export const ArbiterTest = table('arbiter_tests', {
  instanceId: id().primary(),
  kind: word<TestKind>().primary(),
  jobId: id().nullable(),
  finding: json<Finding>().nullable(),
  tested: word().nullable(),
  at: instant(),
});
export type ArbiterTest = Row<typeof ArbiterTest>;

const OBSOLETE = `DELETE FROM arbiter_tests WHERE NOT EXISTS (
  SELECT 1 FROM qnetd_instances i WHERE i.id = arbiter_tests.instance_id AND i.state = 'prepared'
    AND (arbiter_tests.kind <> 'sync-standby' OR i.arbiter_id IN (SELECT standby_for FROM arbiters)))`;

/** Tests are about arbiters, which belong to the MSP. Callers have checked the scope. */
@Injectable()
export class ArbiterTestsStore {
  of(session: Session, instances: readonly { readonly id: string }[]): Promise<ArbiterTest[]> {
    return session.manager.findBy(ArbiterTest, { instanceId: In(instances.map(({ id }) => id)) });
  }

  async put(tx: Transaction, test: ArbiterTest): Promise<void> {
    await tx.manager.upsert(ArbiterTest, test, ['instanceId', 'kind']);
  }

  /** For an arbiter whose hosts have changed. */
  async forget(tx: Transaction, instances: readonly { readonly id: string }[]): Promise<void> {
    await tx.manager.delete(ArbiterTest, { instanceId: In(instances.map(({ id }) => id)) });
  }

  /** So that they are repeated at once. */
  async forgetFailedCopies(tx: Transaction, instances: readonly { readonly id: string }[]): Promise<void> {
    await tx.manager.delete(ArbiterTest, {
      instanceId: In(instances.map(({ id }) => id)),
      kind: 'sync-standby',
      finding: Not(IsNull()),
    });
  }

  /** Deletes the results of instances and standbys that are gone. */
  async prune(tx: Transaction): Promise<void> {
    await tx.manager.query(OBSOLETE);
  }
}
