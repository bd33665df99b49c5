import { Body, Controller, Get, Headers, Post, Query, Res } from '@nestjs/common';
import { ApiHeader } from '@nestjs/swagger';
import type { Response } from 'express';
import type { z } from 'zod';
import { approvalSchema, presentApproval } from '../../access/approvals/approvals.schema.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers, Id, MayAlsoAnswer, Operation, Requires, Streams, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { notFound } from '../../kernel/refusal.ts';
import { AdviceInterceptor, NOWHERE } from '../advice/advice.interceptor.ts';
import { SubmitJob } from '../engine/plan/submit-job.ts';
import { evidenceSchema, presentEvidence } from '../engine/records/evidence.schema.ts';
import { JobControl } from '../engine/run/job-control.ts';
import { JobRecords } from '../engine/records/job-records.ts';
import { JobStream } from '../engine/records/job-stream.ts';
import type { Job } from '../engine/records/job.entity.ts';
import {
  jobEventSchema,
  jobPageSchema,
  jobQuery,
  jobSchema,
  planSchema,
  presentJob,
  presentJobHead,
  presentPlan,
  presentTranscriptEntry,
  transcriptQuery,
  transcriptSchema,
} from '../engine/records/jobs.schema.ts';
import { newJob, type NewJob } from '../engine/records/job-requests.schema.ts';
import { JobsStore } from '../engine/records/jobs.store.ts';
import { NamesInterceptor } from '../../names/names.interceptor.ts';
import { EventStreams, type ServerEvent } from '../../platform/http/event-stream.ts';

@Controller('v1/jobs')
export class JobsController {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
    private readonly submitJob: SubmitJob,
    private readonly clock: Clock,
    private readonly control: JobControl,
    private readonly stream: JobStream,
    private readonly records: JobRecords,
    private readonly names: NamesInterceptor,
    private readonly advice: AdviceInterceptor,
    private readonly streams: EventStreams,
  ) {}

  @Post()
  @Operation(
    'jobs.create',
    'Plan or start a job',
    'Every change on a host is a job. Send `dryRun` first to see its steps, their undo and the change of `corosync.conf`, then its `outline` as `confirmed`, so that the job does exactly that. Planning reads the hosts, which can take up to 25 s.',
  )
  @Requires('operate')
  @Answers(
    202,
    'The job has been queued. If the plan is refused or a change freeze is in force: 409 with findings, and nothing was changed.',
    jobSchema,
  )
  @MayAlsoAnswer(200, 'With dryRun: the plan; nothing was changed.', planSchema)
  @MayAlsoAnswer(201, 'The job needs approval by a second person; nothing was changed yet.', approvalSchema)
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newJob }) body: NewJob,
    @Res({ passthrough: true }) response: Response,
  ) {
    const requested = await this.submitJob.run(caller, body);
    if (requested.kind === 'plan') {
      response.status(200);
      return presentPlan(requested.plan);
    }
    if (requested.kind === 'approval') {
      const { approval } = requested;
      response.status(201).setHeader('Location', `/v1/approvals/${approval.id}`);
      return presentApproval(caller.scope, approval, this.clock.now());
    }
    response.setHeader('Location', `/v1/jobs/${requested.job.id}`);
    return presentJob(requested.job, requested.steps);
  }

  @Get()
  @Operation('jobs.list', 'List jobs', 'Filter by `state=frozen` to see those that need a person.')
  @Requires('read')
  @Answers(200, 'The jobs without their steps, newest first.', jobPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: jobQuery }) query: z.output<typeof jobQuery>) {
    const page = await this.jobs.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(mapPage(page, presentJobHead));
  }

  @Get(':id')
  @Operation('jobs.get', 'Get a job', 'If it did not end as `done`, `finding` says why.')
  @Requires('read')
  @Answers(200, 'The job with its steps.', jobSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    const job = await this.require(caller, id);
    return presentJob(job, await this.jobs.stepsOf(this.database.read, id));
  }

  @Get(':id/events')
  @Operation('jobs.events', 'Follow a job', 'Begins with what has already happened, so you cannot miss anything.')
  @Requires('read')
  @ApiHeader({ name: 'last-event-id', required: false, description: 'The id of the last event that you received.' })
  @Streams(
    'Server-sent events `job` and `step`, each with the current state, until the job ends or the token expires. Resumes after Last-Event-ID.',
    jobEventSchema,
  )
  async events(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Headers('last-event-id') lastEventId: string | undefined,
    @Res() response: Response,
  ) {
    const job = await this.require(caller, id);
    await this.streams.send(caller, response, (signal) => this.eventsOf(caller, job, sequenceOf(lastEventId), signal));
  }

  @Get(':id/transcript')
  @Operation(
    'jobs.transcript',
    'List the commands of a job',
    'Shows exactly what ran on each host. Secrets are masked.',
  )
  @Requires('read')
  @Answers(
    200,
    'Every remote command with its exit code and output, oldest first. Customers’ tokens do not see the output of the arbiter, which also names other customers’ clusters.',
    transcriptSchema,
  )
  async transcript(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: transcriptQuery }) query: z.output<typeof transcriptQuery>,
  ) {
    const page = await this.records.transcript(caller, await this.require(caller, id), pageRequest(query));
    return presentPage(mapPage(page, presentTranscriptEntry));
  }

  @Get(':id/evidence')
  @Operation(
    'jobs.evidence',
    'Get the evidence of a job',
    'Its digest is in the audit log, so an auditor can check it.',
  )
  @Requires('read')
  @Answers(
    200,
    'Every remote command with its login and digests of its output, and who requested and approved the job.',
    evidenceSchema,
  )
  async evidence(@TheCaller() caller: Caller, @Id() id: string) {
    return presentEvidence(await this.records.evidence(await this.require(caller, id)));
  }

  @Post(':id/cancel')
  @Operation('jobs.cancel', 'Stop a job', 'Refused once the job has begun a step that cannot be undone.')
  @Requires('operate')
  @Answers(
    202,
    'A queued job is cancelled at once. A running one stops after the current step and undoes what it did.',
    jobSchema,
  )
  async cancel(@TheCaller() caller: Caller, @Id() id: string) {
    const { job, steps } = await this.control.cancel(caller, id);
    return presentJob(job, steps);
  }

  @Post(':id/retry')
  @Operation('jobs.retry', 'Continue a frozen job', 'Fix what its finding says first.')
  @Requires('operate')
  @Answers(202, 'The frozen job continues where it stopped, in the same direction.', jobSchema)
  async retry(@TheCaller() caller: Caller, @Id() id: string) {
    const { job, steps } = await this.control.retry(caller, id);
    return presentJob(job, steps);
  }

  @Post(':id/undo')
  @Operation('jobs.undo', 'Undo a frozen job', 'Fix what its finding says first.')
  @Requires('operate')
  @Answers(202, 'The frozen job undoes its changes and ends `undone`.', jobSchema)
  async undo(@TheCaller() caller: Caller, @Id() id: string) {
    const { job, steps } = await this.control.undo(caller, id);
    return presentJob(job, steps);
  }

  @Post(':id/abandon')
  @Operation(
    'jobs.abandon',
    'Give up a frozen job',
    'Touches no host, and frees the cluster or qnetd for other jobs. Use it if the job can be neither continued nor undone.',
  )
  @Requires('operate')
  @Answers(
    200,
    'The job has ended `cancelled`. Its `finding` says what may be left, and which job repairs that.',
    jobSchema,
  )
  async abandon(@TheCaller() caller: Caller, @Id() id: string) {
    const { job, steps } = await this.control.abandon(caller, id);
    return presentJob(job, steps);
  }

  private async *eventsOf(
    caller: Caller,
    { id, clusterId }: Job,
    after: number,
    signal: AbortSignal,
  ): AsyncGenerator<ServerEvent> {
    for await (const { sequence, kind, data } of this.stream.of(id, after, signal, () => caller.isStillValid())) {
      // Events that older versions stored lack some fields, and are sent as they are.
      const stored = kind === 'job' ? { actions: [], ...data } : data;
      const complete = jobEventSchema.safeParse({ event: kind, data: stored }).data?.data ?? data;
      await this.advice.fill(caller.scope, complete, { ...NOWHERE, clusterId });
      yield { id: String(sequence), event: kind, data: await this.names.fill(caller.scope, complete) };
    }
  }

  private async require({ scope }: Caller, id: string): Promise<Job> {
    const job = await this.jobs.find(this.database.read, scope, id);
    if (!job) throw notFound('job');
    return job;
  }
}

const sequenceOf = (lastEventId: string | undefined): number =>
  /^\d{1,9}$/.test(lastEventId ?? '') ? Number(lastEventId) : 0;
