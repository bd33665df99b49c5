import { z } from 'zod';
import { type ProofSummary, PROOF_OUTCOMES, TEST_KINDS } from '../changes/rules/jobs/proof.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { QnetdNeed } from '../inventory/arbiters/dependencies.store.ts';
import { addressField } from '../inventory/hosts/hosts.schema.ts';
import type { Finding } from '../kernel/finding.ts';
import { iso, instant } from '../kernel/time.ts';
import {
  findingSchema,
  resource,
  time,
  uuid,
  withNames,
  invalidCursor,
  pageOf,
  pageQuery,
} from '../platform/http/schemas.ts';
import type { ArbiterTest } from './arbiter-tests.store.ts';
import type { TestKind } from './rules/test-result.ts';
import { arbiterHostChange } from '../inventory/arbiters/arbiters.schema.ts';
import type { Proof } from '../changes/engine/proofs/proof.entity.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { COPY_STATES, type CopyStatus } from './rules/copy-status.ts';
import { by } from '../platform/http/filters.ts';

const asked = {
  oldHostIsOff: z
    .boolean()
    .default(false)
    .describe('Confirms that the old host is switched off and stays off. Needed if the new host takes its address.'),
  oldHostAddress: addressField(
    'If the new host takes the address: where SSH still reaches the old host. Umpire then stops its qnetd, so it need not be off.',
  ).optional(),
  dryRun: z.boolean().default(false).describe('Answer with the plan (200), and change nothing.'),
};

const ignoreFailedTests = z.boolean().default(false).describe('Also if the standby has failed its last test.');

const takesVoteAddress = z
  .boolean()
  .optional()
  .describe(
    "Whether the arbiter's `voteAddress` leads to the standby now. Needed only if neither host answers on SSH at that address.",
  );

export const promotion = z
  .strictObject({ ...asked, ignoreFailedTests, takesVoteAddress })
  .prefault({})
  .meta({ id: 'Promotion' });
export type Promotion = z.output<typeof promotion>;

export const rebuild = arbiterHostChange.extend(asked).prefault({}).meta({ id: 'Rebuild' });
export type Rebuild = z.output<typeof rebuild>;

export const replacementSchema = resource('Replacement', {
  allowed: z.boolean(),
  findings: z.array(findingSchema),
  campaignId: uuid.nullable().describe('The campaign that does the work; null in a dry run.'),
});

export interface Replacement {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
  readonly campaignId: string | null;
}

const testSchema = z
  .object({ passed: z.boolean(), at: time, jobId: uuid.nullable(), finding: findingSchema.nullable() })
  .nullable()
  .describe('The latest result; null before the first.');

export const testsSchema = resource('ArbiterTests', {
  standby: z
    .object({
      id: uuid,
      name: z.string(),
      ready: z.boolean().describe('Whether every qnetd has passed its latest test there, and no cluster needs it.'),
      neededBy: z
        .array(withNames({ clusterId: uuid }))
        .describe(
          'The clusters that have not left this host yet. It keeps serving them until a reconcile job moves each.',
        ),
    })
    .nullable(),
  proofs: z
    .object({ passedCount: z.int(), total: z.int(), lastPassedAt: time.nullable() })
    .describe('The proofs of all its qnetds in the last 365 days.'),
  instances: z.array(
    z.object({ id: uuid, customerId: uuid.nullable(), port: z.int(), proof: testSchema, standby: testSchema }),
  ),
});

export const presentTests = (
  standby: Arbiter | null,
  prepared: readonly QnetdInstance[],
  tests: readonly ArbiterTest[],
  needs: readonly QnetdNeed[],
  { passed, total, lastPassedAt }: ProofSummary,
) => {
  const resultOf = (id: string, kind: TestKind) => {
    const test = tests.find((one) => one.instanceId === id && one.kind === kind);
    return test ? { passed: test.finding === null, at: iso(test.at), jobId: test.jobId, finding: test.finding } : null;
  };
  const instances = prepared.map(({ id, customerId, port }) => ({
    id,
    customerId,
    port,
    proof: resultOf(id, 'prove-arbiter'),
    standby: standby && resultOf(id, 'sync-standby'),
  }));
  const neededBy = [...new Set(needs.map(({ cluster }) => cluster.id))].map((clusterId) => ({ clusterId }));
  const ready = needs.length === 0 && instances.every((instance) => instance.standby?.passed);
  const proofs = { passedCount: passed, total, lastPassedAt: lastPassedAt === null ? null : iso(lastPassedAt) };
  return { standby: standby && { id: standby.id, name: standby.name, ready, neededBy }, proofs, instances };
};

export const proofQuery = pageQuery.extend(by.period);
export const proofPageSchema = pageOf(
  resource('Proof', {
    id: uuid,
    at: time,
    kind: z.enum(TEST_KINDS).describe('`sync-standby` for a test of the copy on the standby.'),
    instanceId: uuid,
    outcome: z.enum(PROOF_OUTCOMES).describe('`unfinished` if it is running, or was interrupted.'),
    cause: z.string().nullable().describe('The code of the failure, or of the warning that it passed with.'),
    jobId: uuid.nullable().describe('The job with its steps and commands; null for a scheduled proof that passed.'),
    serial: z
      .string()
      .nullable()
      .describe('Of the stand-in cluster’s certificate; null if that is in the list of certificates.'),
  }),
);

export const presentProof = ({ id, at, kind, instanceId, outcome, cause, hasJob, serial }: Proof) => ({
  id,
  at: iso(at),
  kind,
  instanceId,
  outcome,
  cause,
  jobId: hasJob ? id : null,
  serial,
});

export const cursorOf = ({ at, id }: Proof): string => `${at} ${id}`;

/** @throws Refusal `invalid_cursor` */
export const parseCursor = (cursor: string): Pick<Proof, 'at' | 'id'> => {
  const [, at, id] = /^(\d{1,15}) ([0-9a-f-]{36})$/.exec(Buffer.from(cursor, 'base64url').toString('latin1')) ?? [];
  if (at === undefined || id === undefined) throw invalidCursor();
  return { at: instant(Number(at)), id };
};

export const standbyCopySchema = resource('StandbyCopy', {
  state: z
    .enum(COPY_STATES)
    .describe('ready: the copy of Umpire and that of each qnetd have passed their tests. copying: not all have yet.'),
  name: z.string().nullable().describe('Of the standby; null if there is no copy.'),
  backupAt: time.nullable().describe('When the newest backup on the standby was made.'),
  testedAt: time.nullable(),
  hasKey: z.boolean().describe('Whether the standby has the key file.'),
  qnetds: z.object({ total: z.int().min(0), ready: z.int().min(0) }),
  finding: findingSchema.nullable().describe('Why it is failing, or a warning.'),
});

export const presentCopy = (status: CopyStatus) => withIsoTimes(status, 'backupAt', 'testedAt');
