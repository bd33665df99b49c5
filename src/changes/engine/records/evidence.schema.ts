import { z } from 'zod';
import { iso } from '../../../kernel/time.ts';
import { resource, time, uuid } from '../../../platform/http/schemas.ts';
import type { JobEvidence } from './job-records.ts';

const digest = z.string().regex(/^[0-9a-f]{64}$/);

export const evidenceSchema = resource('Evidence', {
  jobId: uuid,
  kind: z.string(),
  state: z.string(),
  createdAt: time,
  endedAt: time.nullable(),
  askedBy: z
    .record(z.string(), z.unknown())
    .nullable()
    .describe(
      'The token, request and address that requested the job; null for old jobs, for which it was not recorded.',
    ),
  approvedBy: z
    .record(z.string(), z.unknown())
    .nullable()
    .describe('The person who approved the job, if approval was required.'),
  commands: z.array(
    z.object({
      id: uuid,
      startedAt: time,
      durationMs: z.int(),
      host: z.string(),
      login: z
        .object({
          user: z.string(),
          credential: z.string().describe('Fingerprint of the login’s key, as printed by `ssh-keygen -lf`.'),
          hostKey: z.string().describe('Fingerprint of the host’s key.'),
        })
        .nullable(),
      step: z.string().nullable(),
      command: z.string(),
      scriptSha256: digest.nullable(),
      exitCode: z.int().nullable(),
      stdoutSha256: digest.nullable().describe('Digest of the complete output, with secrets masked.'),
      stderrSha256: digest.nullable(),
      failure: z.string().nullable(),
    }),
  ),
  sha256: digest.describe(
    'Digest of all commands, computed as described in /manual/formats#the-audit-log. The audit event job.ended holds the digest at the job’s end and the number of commands it covers.',
  ),
});

export const presentEvidence = ({ job, approvedBy, commands, sha256 }: JobEvidence) => ({
  jobId: job.id,
  kind: job.kind,
  state: job.state,
  createdAt: iso(job.createdAt),
  endedAt: job.endedAt === null ? null : iso(job.endedAt),
  askedBy: job.askedBy,
  approvedBy,
  commands: commands.map(({ startedAt, ...command }) => ({ ...command, startedAt: iso(startedAt) })),
  sha256,
});
