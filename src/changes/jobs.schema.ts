import { z } from 'zod';
import type { Plan } from './rules/jobs/plan.ts';
import { isAllowed } from './rules/jobs/plan.ts';
import { iso, isoOrNull } from '../kernel/time.ts';
import { pageOf, pageQuery } from '../platform/http/paging.ts';
import { findingSchema, time, uuid } from '../platform/http/schemas.ts';
import type { Job, JobStep, TranscriptEntry } from './job.entity.ts';
import { revocationOptions } from './revocation-options.ts';

export const JOB_KINDS = [
  'prepare-arbiter',
  'retire-instance',
  'firewall',
  'onboard',
  'offboard',
  'move',
  'rotate',
  'verify',
  'install-agent',
  'remove-agent',
  'revoke',
  'trust-ca',
  'distrust-ca',
  'reconcile',
  'prove-arbiter',
  'sync-standby',
] as const;
export type JobKindName = (typeof JOB_KINDS)[number];

const kind = z.enum(JOB_KINDS);
const state = z.enum(['queued', 'running', 'done', 'undone', 'frozen', 'cancelled']);

export const newJob = z
  .strictObject({
    kind,
    clusterId: uuid.optional(),
    arbiterId: uuid.optional(),
    options: z
      .record(z.string(), z.unknown())
      .default({})
      .describe(
        'Depends on the kind. onboard: acceptOddNodeRisk; reconcile: deadNodes, addresses, hostKeys, nodesWillChange, to, toArbiterId, keepStockQnetd, acceptOddNodeRisk; offboard: removePackages, absentNodes, arbiterGone; move: to; rotate: proof; install-agent: reportTo; revoke: certificateId or nodeId, reason, now; trust-ca and distrust-ca: caId; firewall: on, admit; retire-instance: arbiterGone. Jobs about an arbiter also take customerId.',
      ),
    dryRun: z.boolean().default(false).describe('Answer with the plan (200), and change nothing.'),
  })
  .refine(
    (body) => (body.clusterId === undefined) !== (body.arbiterId === undefined),
    'give either clusterId or arbiterId',
  )
  .meta({
    example: {
      kind: 'rotate',
      clusterId: '019ab2c0-5a6e-7d3f-8a41-3c6f0d2b9e17',
      options: { proof: 'auto' },
      dryRun: true,
    },
  });
export type NewJob = z.output<typeof newJob>;

/** The body of POST /v1/certificates/{id}/revoke, where the path names the certificate. */
export const newRevocation = revocationOptions.extend({
  dryRun: z.boolean().default(false).describe('Answer with the plan (200), and change nothing.'),
});

export const jobQuery = pageQuery.extend({
  clusterId: uuid.optional(),
  arbiterId: uuid.optional(),
  kind: kind.optional(),
  state: state.optional(),
});

const figures = z.object({
  expectedVotes: z.int(),
  quorum: z.int(),
  nodeVotes: z.int(),
  qdeviceVotes: z.int(),
  nodeLossesSurvived: z.int(),
});

export const planSchema = z.object({
  steps: z.array(
    z.object({
      name: z.string(),
      subject: z.string(),
      stage: z.int().describe('Steps of one stage run in parallel.'),
      lasting: z.boolean().describe('The step cannot be undone: once it has begun, the job can only move forward.'),
    }),
  ),
  findings: z.array(findingSchema),
  quorum: z.object({ now: figures, after: figures, afterWithoutQdevice: figures }).nullable(),
  allowed: z.boolean(),
});

const stepSchema = z.object({
  name: z.string(),
  subject: z.string(),
  state: z.enum(['pending', 'running', 'done', 'failed', 'undoing', 'undone', 'undo-failed']),
  startedAt: time.nullable(),
  endedAt: time.nullable(),
  attempts: z.int(),
  finding: findingSchema.nullable().describe('Why the step failed, or a warning from a step that is done.'),
});

export const jobSchema = z.object({
  id: uuid,
  kind,
  customerId: uuid.nullable(),
  clusterId: uuid.nullable(),
  arbiterId: uuid,
  options: z.record(z.string(), z.unknown()),
  state,
  finding: findingSchema.nullable().describe('Why the job did not end done. For a frozen job it says what to do.'),
  findings: z.array(findingSchema).describe('The findings of the plan.'),
  quorum: planSchema.shape.quorum,
  cancelRequested: z.boolean(),
  steps: z.array(stepSchema),
  createdAt: time,
  startedAt: time.nullable(),
  endedAt: time.nullable(),
});
export const jobPageSchema = pageOf(jobSchema.omit({ steps: true }));

export const transcriptQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(100),
  cursor: z.string().max(200).optional(),
});

export const transcriptSchema = pageOf(
  z.object({
    id: uuid,
    host: z.string(),
    step: z.string().nullable(),
    command: z.string(),
    exitCode: z.int().nullable().describe('null if the connection was lost before the command ended.'),
    stdout: z.string(),
    stderr: z.string(),
    failure: z.string().nullable(),
    startedAt: time,
    durationMs: z.int(),
  }),
);

export const presentPlan = (plan: Plan) => ({
  findings: plan.findings,
  quorum: plan.quorum,
  steps: plan.steps.map((step) => ({ ...step, lasting: step.lasting === true })),
  allowed: isAllowed(plan),
});

export const presentStep = ({ name, subject, state: stepState, attempts, finding, startedAt, endedAt }: JobStep) => ({
  name,
  subject,
  state: stepState,
  attempts,
  finding,
  startedAt: isoOrNull(startedAt),
  endedAt: isoOrNull(endedAt),
});

export const presentJobHead = ({ id, kind: name, customerId, clusterId, arbiterId, options, ...job }: Job) => ({
  id,
  kind: name,
  customerId,
  clusterId,
  arbiterId,
  options,
  state: job.state,
  finding: job.finding,
  findings: job.plan.findings,
  quorum: job.plan.quorum,
  cancelRequested: job.cancelRequested,
  createdAt: iso(job.createdAt),
  startedAt: isoOrNull(job.startedAt),
  endedAt: isoOrNull(job.endedAt),
});

export const presentJob = (job: Job, steps: readonly JobStep[]) => ({
  ...presentJobHead(job),
  steps: steps.map(presentStep),
});

export const presentTranscriptEntry = ({ jobId: _, ...entry }: TranscriptEntry) => ({
  ...entry,
  startedAt: iso(entry.startedAt),
});
