import { z } from 'zod';
import type { Proof } from '../changes/engine/proofs/proof.entity.ts';
import { PROOF_OUTCOMES, TEST_KINDS } from '../changes/rules/jobs/proof.ts';
import { instant, iso } from '../kernel/time.ts';
import { invalidCursor, pageOf, resource, time, uuid } from '../platform/http/schemas.ts';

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
