import { Injectable } from '@nestjs/common';
import { isAllowed, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { isOnlyTest } from '../../rules/jobs/proof.ts';
import { requireAnswers } from '../../rules/jobs/questions.ts';
import { Clock, MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import { HostSession, type InstallationId } from '../../../inventory/hosts/host-session.ts';
import { Installation } from '../../../inventory/hosts/installation.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import type { Caller } from '../../../kernel/caller.ts';
import { conflict, refused } from '../../../kernel/refusal.ts';
import { WorkQueue } from '../../../platform/queue/queue.ts';
import { hostsOf, type JobKind, type JobTarget, type PlanRequest } from '../job-kind.ts';
import { ConnectionShelf, type JobConnections } from '../hosts/connection-shelf.ts';
import { JobPermits } from '../hosts/job-permits.ts';
import { JobLeftovers } from '../run/job-leftovers.ts';
import { JobKinds, parseOptions } from '../job-kinds.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import type { NewJob } from '../records/job-requests.schema.ts';
import { planDigest, outlineOf, requireConfirmedOutline } from './plan-outline.ts';
import { planWithProof } from './plan-with-proof.ts';
import { JobContext, type Write } from './job-context.ts';
import { LastChange } from './last-change.ts';
import { Transcriber, type HeldTranscript } from '../records/transcriber.ts';
import { RUN_JOB } from '../waking.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import type { Actor } from '../../../kernel/actor.ts';

type DryRun = { readonly kind: 'plan'; readonly plan: Plan };

export type Requested = DryRun | { readonly kind: 'job'; readonly job: Job; readonly steps: readonly JobStep[] };

/** A job that is not stored yet. Its connections wait on the shelf. */
export interface PlannedJob {
  readonly kind: 'planned';
  readonly job: Job;
  readonly steps: readonly JobStep[];
  readonly transcript: HeldTranscript;
  /** Stores the job as far as it has got, and wakes a worker. @param first runs in the same transaction */
  readonly store: (job: Job, steps: readonly JobStep[], first?: Write) => Promise<void>;
}

/** A process that has not created the job that it was planning by then is dead. */
export const PLANNED_WITHIN_MS = 10 * MINUTE_MS;

interface Draft {
  readonly id: string;
  readonly asked: NewJob;
  readonly kind: JobKind;
  readonly options: unknown;
  readonly target: JobTarget;
}

@Injectable()
export class RequestJob {
  constructor(
    private readonly stores: JobContext,
    private readonly kinds: JobKinds,
    private readonly shelf: ConnectionShelf,
    private readonly transcriber: Transcriber,
    private readonly queue: WorkQueue,
    private readonly installation: Installation,
    private readonly leftovers: JobLeftovers,
    private readonly permits: JobPermits,
    private readonly lastChange: LastChange,
    private readonly clock: Clock,
  ) {}

  /**
   * Plans a job. Unless this is a dry run or the plan is refused, saves the job and wakes a worker. A request that is repeated with the
   * same Idempotency-Key returns the existing job, because the job's id is derived from the key.
   * @param approved the digest of the plan that a second person approved, or null if no approval was needed
   * @throws a refusal: 404 if the target does not exist; 409 with findings if the plan is refused or the service is frozen; 409
   * `plan_changed` if the plan differs from the confirmed or the approved one
   */
  async run(caller: Caller, asked: NewJob, approved: string | null = null): Promise<Requested> {
    const before = await this.findFromEarlierAttempt(caller);
    if (before) return before;
    try {
      const made = await this.make(caller, asked, approved);
      if (made.kind === 'plan') return made;
      const { job, steps, store } = made;
      await store(job, steps);
      return { kind: 'job', job, steps };
    } catch (thrown) {
      // An earlier attempt that was slow, not dead, may have created the job in the meantime and so caused this error.
      const meanwhile = await this.findFromEarlierAttempt(caller);
      if (meanwhile) return meanwhile;
      throw thrown;
    }
  }

  /** Only plans the job. @throws the same refusals */
  async withoutStoring(caller: Caller, asked: NewJob): Promise<PlannedJob> {
    const made = await this.make(caller, asked, null);
    if (made.kind === 'plan') throw new Error('a dry run plans no job');
    return made;
  }

  private async findFromEarlierAttempt(caller: Caller): Promise<Requested | null> {
    const made = await this.stores.findFromEarlierAttempt(caller);
    if (!made) return null;
    await this.queue.wake(RUN_JOB, made.job.id);
    return { kind: 'job', ...made };
  }

  private async make(caller: Caller, asked: NewJob, approved: string | null): Promise<DryRun | PlannedJob> {
    const kind = this.kinds.named(asked.kind);
    const given = parseOptions(kind, asked);
    const target = await this.stores.target(caller, kind, asked);
    const options = (target.cluster && kind.withNodeIds?.(target.cluster, given)) ?? given;
    const id = caller.newResourceId ?? randomUUIDv7();
    const draft: Draft = { id, asked, kind, options, target };
    if (!asked.dryRun) await this.stores.requireUnfrozen();
    const busy = kind.changes ? await this.stores.busy(caller.scope, kind, target) : null;
    if (busy && !asked.dryRun) throw conflict(busy);
    if (busy) return { kind: 'plan', plan: refusal([busy]) };
    await this.lastChange.requireNoneSince(caller.scope, asked, target);
    const taken = kind.changes ? await this.stores.hostsOfOthers(caller.scope, target) : [];
    if (taken.length > 0) return refusedFor(asked, refusal(taken));
    const transcript = this.transcriber.held(id);
    const connections = this.shelf.open(hostsOf(target), transcript.observe);
    let handedOn = false;
    try {
      const plannedAt = this.clock.now();
      const plan = await this.plan(draft, caller, connections);
      const { name } = target.cluster ?? target.arbiter;
      if (asked.confirmed && isAllowed(plan)) requireConfirmedOutline(outlineOf(plan), asked.confirmed, name);
      if (asked.dryRun || !isAllowed(plan)) return refusedFor(asked, plan);
      if (approved !== null && planDigest(asked, plan) !== approved) throw conflict('plan_changed');
      const job = this.jobOf(draft, plan, plannedAt, caller.actor);
      // If the plan found other nodes than the recorded ones, its connections lead to the wrong hosts.
      handedOn = plan.nodes === undefined;
      if (handedOn) this.shelf.put(job.id, connections);
      return {
        kind: 'planned',
        job,
        steps: pendingSteps(job.id, plan),
        transcript,
        store: (...rows) => this.store(caller, draft, transcript, ...rows),
      };
    } finally {
      if (!handedOn) void connections.hosts.closeAll();
    }
  }

  private async store(
    caller: Caller,
    draft: Draft,
    transcript: HeldTranscript,
    job: Job,
    steps: readonly JobStep[],
    first?: Write,
  ): Promise<void> {
    try {
      await this.stores.insert(caller, draft, job, steps, transcript.write, first);
    } catch (thrown) {
      void this.shelf.take(job.id)?.hosts.closeAll();
      throw thrown;
    }
    // If this wake is lost, the next sweep wakes the job again.
    await this.queue.wake(RUN_JOB, job.id);
  }

  private async plan(draft: Draft, caller: Caller, connections: JobConnections): Promise<Plan> {
    const request = requestOf(draft, caller, connections, await this.installation.id());
    const { kind, target } = draft;
    const isReached = (hostId: string): boolean => connections.hosts.has(hostId);
    const last = kind.changes && { lastJobId: (await this.lastChange.of(target))?.id ?? null };
    let plan: Plan = { ...requireAnswers(await planWithProof(kind, request), draft.asked.options), ...last };
    if (target.cluster) {
      const reachedIds = target.cluster.nodes.map(({ id }) => id).filter(isReached);
      plan = await this.leftovers.cancelTimersFirst(plan, kind.name, target.cluster.id, reachedIds);
    }
    return this.permits.addTo(plan, {
      kind,
      target,
      sessionWith: ({ id, address }) => (isReached(id) ? request.openHost(id, address) : null),
    });
  }

  private jobOf({ id, asked, target, options }: Draft, plan: Plan, plannedAt: Instant, askedBy: Actor): Job {
    return {
      id,
      kind: asked.kind,
      customerId: target.cluster?.customerId ?? null,
      clusterId: target.cluster?.id ?? null,
      arbiterId: target.arbiter.id,
      instanceId: target.instance.id,
      options: options as Readonly<Record<string, unknown>>,
      askedBy,
      isScheduledTest: askedBy.kind === 'service' && isOnlyTest(asked.kind, plan.steps),
      state: 'queued',
      direction: 'forward',
      plan: { ...plan, steps: [] },
      finding: null,
      cancelRequested: false,
      version: 1,
      createdAt: this.clock.now(),
      plannedAt,
      startedAt: null,
      endedAt: null,
    };
  }
}

/** A dry run returns a refused plan like any other; otherwise a refused plan is an error. */
const refusedFor = (asked: NewJob, plan: Plan): DryRun => {
  if (asked.dryRun) return { kind: 'plan', plan };
  throw refused(plan.findings);
};

const requestOf = (
  { id, target, options }: Draft,
  { scope }: Caller,
  connections: JobConnections,
  installation: InstallationId,
): PlanRequest<unknown> => {
  const never = new AbortController().signal;
  const openHost = (hostId: string, subject: string) =>
    new HostSession(hostId, subject, connections.hosts, null, never, installation);
  const openOther = (host: HostRef): HostSession => {
    connections.add(host);
    return openHost(host.id, host.address);
  };
  return { jobId: id, target, options, openHost, openOther, scope };
};

/** The steps of a plan, as they are stored before the job begins. */
const pendingSteps = (jobId: string, plan: Plan): JobStep[] =>
  plan.steps.map((step, position) => ({
    ...step,
    lasting: step.lasting ?? false,
    jobId,
    position,
    output: null,
    state: 'pending',
    attempts: 0,
    finding: null,
    startedAt: null,
    endedAt: null,
  }));
