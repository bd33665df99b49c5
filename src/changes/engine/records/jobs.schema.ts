import { z } from 'zod';
import { actorSchema } from '../../../audit/audit.schema.ts';
import { configChangesIn } from '../config/config-diff.ts';
import { wordsFor } from '../step.ts';
import { outlineOf } from '../plan/plan-outline.ts';
import { kind } from './job-requests.schema.ts';
import type { Job, JobStep, TranscriptEntry } from './job.entity.ts';
import { namesMissingVotes } from '../../rules/jobs/after-undo.ts';
import { actionsOf, JOB_ACTIONS } from '../../rules/jobs/actions.ts';
import { type Plan, isAllowed } from '../../rules/jobs/plan.ts';
import { openQuestionsIn } from '../../rules/jobs/questions.ts';
import { iso, isoOrNull } from '../../../kernel/time.ts';
import {
  findingSchema,
  outline,
  pageOf,
  pageQuery,
  resource,
  subjectName,
  time,
  uuid,
} from '../../../platform/http/schemas.ts';
import { by } from '../../../platform/http/filters.ts';

const state = z.enum(['queued', 'running', 'done', 'undone', 'frozen', 'cancelled']);

export const jobQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.state(state),
  ...by.period,
  arbiterId: uuid.optional(),
  kind: kind.optional(),
  scheduledTests: z
    .enum(['show', 'hide'])
    .optional()
    .describe('`hide` leaves out the scheduled proofs and tests of standbys that passed.'),
});

const figures = resource('QuorumFigures', {
  expectedVotes: z.int(),
  quorum: z.int(),
  nodeVotes: z.int(),
  qdeviceVotes: z.int(),
  nodeLossesSurvived: z.int(),
});

const plannedStep = resource('PlannedStep', {
  name: z.string(),
  title: z.string().describe('What the step does.'),
  undo: z.string().nullable().describe('How it is undone; null if there is nothing to undo, or no way to.'),
  subject: z.string(),
  subjectName,
  stage: z.int().describe('Steps of one stage run in parallel.'),
  lasting: z.boolean().describe('The step cannot be undone: once it has begun, the job can only move forward.'),
});

const changes = z
  .array(
    resource('FileChange', {
      path: z.string(),
      hosts: z.array(z.string()),
      diff: z.string().describe('In unified format.'),
    }),
  )
  .describe('How corosync.conf changes.');

const question = resource('PlanQuestion', {
  code: z.string().describe('That of the finding that has the reasons.'),
  text: z.string(),
  options: z.record(z.string(), z.unknown()).default({}).describe('To say yes, add these to the options of the job.'),
  alternative: z
    .object({
      text: z.string(),
      jobs: z
        .array(z.object({ kind, options: z.record(z.string(), z.unknown()) }))
        .describe('To run in turn for the same target. One of the plan’s kind also gets the options of the plan.'),
    })
    .nullable()
    .describe('What to offer instead of the plan.'),
});

export const planSchema = resource('Plan', {
  steps: z.array(plannedStep),
  changes,
  findings: z.array(findingSchema),
  quorum: z.object({ now: figures, after: figures, afterWithoutQdevice: figures }).nullable(),
  allowed: z.boolean(),
  needsApproval: z.boolean().optional().describe('True if requesting the job only asks a second person to approve it.'),
  questions: z
    .array(question)
    .default([])
    .describe('What a person must decide first. The plan is refused until the request has the `options` of each.'),
  outline,
});

const stepSchema = resource('Step', {
  ...plannedStep.shape,
  state: z.enum(['pending', 'running', 'done', 'failed', 'undoing', 'undone', 'undo-failed']),
  startedAt: time.nullable(),
  endedAt: time.nullable(),
  attempts: z.int(),
  finding: findingSchema.nullable().describe('Why the step failed, or a warning from a step that is done.'),
});

export const jobSchema = resource('Job', {
  id: uuid,
  kind,
  customerId: uuid.nullable(),
  clusterId: uuid.nullable(),
  arbiterId: uuid,
  options: z.record(z.string(), z.unknown()),
  state,
  finding: findingSchema.nullable().describe('Why the job did not end done. For a frozen job it says what to do.'),
  isVoteMissing: z
    .boolean()
    .optional()
    .describe('After the undo, a node was not seen with the vote that it had before. `finding` names it.'),
  findings: z.array(findingSchema).describe('The findings of the plan.'),
  quorum: planSchema.shape.quorum,
  cancelRequested: z.boolean(),
  askedBy: actorSchema.nullable().describe('null for jobs from before this was recorded.'),
  actions: z.array(z.enum(JOB_ACTIONS)).describe('What the job accepts now, as `POST /v1/jobs/{id}/{action}`.'),
  steps: z.array(stepSchema),
  changes,
  createdAt: time,
  startedAt: time.nullable(),
  endedAt: time.nullable(),
});
export const jobSummary = jobSchema.omit({ actions: true, steps: true, changes: true }).meta({ id: 'JobSummary' });
export const jobPageSchema = pageOf(jobSummary);

export const jobEventSchema = z
  .discriminatedUnion('event', [
    z.object({ event: z.literal('job'), data: jobSchema }),
    z.object({ event: z.literal('step'), data: stepSchema }),
  ])
  .meta({ id: 'JobEvent' });

export const transcriptQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(100),
  cursor: z.string().max(200).optional(),
});

export const transcriptSchema = pageOf(
  resource('Command', {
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
  steps: plan.steps.map((step) => ({ ...step, ...wordsFor(step.name), lasting: step.lasting === true })),
  changes: configChangesIn(plan.steps),
  allowed: isAllowed(plan),
  needsApproval: plan.needsApproval,
  questions: openQuestionsIn(plan.findings),
  outline: outlineOf(plan),
});

export const presentStep = ({ name, subject, stage, attempts, finding, startedAt, endedAt, ...step }: JobStep) => ({
  name,
  ...wordsFor(name),
  subject,
  stage,
  lasting: step.lasting,
  state: step.state,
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
  isVoteMissing: namesMissingVotes(job.finding),
  findings: job.plan.findings,
  quorum: job.plan.quorum,
  cancelRequested: job.cancelRequested,
  askedBy: job.askedBy,
  createdAt: iso(job.createdAt),
  startedAt: isoOrNull(job.startedAt),
  endedAt: isoOrNull(job.endedAt),
});

export const presentJob = (job: Job, steps: readonly JobStep[]) => ({
  ...presentJobHead(job),
  actions: actionsOf({ ...job, steps }),
  steps: steps.map(presentStep),
  changes: configChangesIn(steps),
});

export const presentTranscriptEntry = ({ jobId: _, ...entry }: TranscriptEntry) => ({
  ...entry,
  startedAt: iso(entry.startedAt),
});
