import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { instanceOptions } from '../changes/engine/plan/instance-of-job.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { type Caller, theServiceAsCaller } from '../kernel/caller.ts';
import { conflict } from '../kernel/refusal.ts';
import { onlyCustomer } from '../kernel/scope.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { findingsOfConflict, RegisterCluster } from './register-cluster.ts';
import type { Onboarding, OnboardingProgress } from './onboarding.entity.ts';
import type { OnboardingInput } from './onboardings.schema.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { ReadOnboarding } from './read-onboarding.ts';
import { isOver, stageAfter } from './rules/stage.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { PlanOnboarding } from './plan-onboarding.ts';

const READY: OnboardingProgress = { stage: 'ready', findings: [] };

/**
 * Takes an onboarding as far as it can go. Nothing happens between calls, so every step has the rights of a caller, and is in the audit
 * log under their name. Each step looks first whether it is done.
 */
@Injectable()
export class ContinueOnboarding implements OnModuleInit {
  private readonly log = new Logger('onboardings');

  constructor(
    private readonly database: Database,
    private readonly onboardings: OnboardingsStore,
    private readonly read: ReadOnboarding,
    private readonly registration: RegisterCluster,
    private readonly plans: PlanOnboarding,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly requestJob: RequestJob,
    private readonly ends: JobEnds,
  ) {}

  onModuleInit(): void {
    this.ends.listen((job) => {
      this.restrictAfterVote(job).catch((thrown: unknown) => this.log.warn(`after job ${job.id}: ${String(thrown)}`));
    });
  }

  /** Registers the cluster, starts its qnetd or makes the plan. The only change of a cluster is the restriction after its vote. */
  async run(asker: Caller, id: string, input: OnboardingInput): Promise<void> {
    const { startQnetd = true, stopAfter } = input;
    const state = await this.read.withId(asker.scope, id);
    const { onboarding, stage, cluster, job } = state;
    if (isOver(stage) || stage === 'preparing' || stage === 'running' || job?.state === 'frozen') return;
    if (stopAfter && onboarding.clusterId !== null) return;
    if (job) {
      await this.store(onboarding, { jobId: randomUUIDv7(), progress: READY });
      return this.run(asker, id, input);
    }
    const caller = callerFor(asker, onboarding);
    if (onboarding.clusterId === null) {
      const outcome = await this.registration.run(caller, state, input);
      if (!('clusterId' in outcome)) {
        await this.store(onboarding, { progress: outcome });
        // If another call has brought new input meanwhile, that outcome was not stored.
        const { version } = await this.onboardings.require(this.database.read, asker.scope, id);
        return version === onboarding.version ? undefined : this.run(asker, id, input);
      }
      const { clusterId, findings } = outcome;
      const { arbiterId } = await this.clusters.require(this.database.read, caller.scope, clusterId);
      await this.store(onboarding, { clusterId, arbiterId, progress: { ...READY, findings } });
      return this.run(asker, id, input);
    }
    if (!cluster) return;
    if (cluster.state === 'onboarded' && onboarding.given.restricted)
      return this.store(onboarding, {
        progress: await this.start(caller, { kind: 'restrict', clusterId: cluster.id, options: {} }),
      });
    // A customer's qnetd is the provider's to start. The plan says so.
    const prepared = startQnetd && caller.scope.kind === 'all' ? await this.prepare(caller, cluster) : null;
    await this.store(onboarding, { progress: prepared ?? (await this.plan(caller, onboarding, cluster)) });
  }

  /**
   * Starts the job, unless it has been started.
   * @throws a refusal: 409 if there is no plan, or it has changed (invariant 36)
   */
  async approve(asker: Caller, id: string, confirmed: string[]): Promise<void> {
    const { onboarding, stage, job } = await this.read.withId(asker.scope, id);
    if (stage === 'done' || (job && job.kind !== 'prepare-arbiter')) return;
    const { clusterId, given, progress } = onboarding;
    if (stage !== 'plan' || !progress.planned || clusterId === null)
      throw conflict('wrong_stage', { reason: 'no-plan' });
    const request = { kind: progress.planned.kind, clusterId, options: given.options, dryRun: false, confirmed };
    await this.requestJob.run(callerFor(asker, onboarding), request).catch(async (thrown: unknown) => {
      await this.store(onboarding, { progress: READY });
      throw thrown;
    });
  }

  /** @returns null if the cluster's qnetd has been started before */
  private async prepare(caller: Caller, cluster: ClusterWithNodes): Promise<OnboardingProgress | null> {
    const instance = await this.arbiters.findInstance(this.database.read, cluster.instanceId);
    if (instance?.state !== 'unprepared') return null;
    return this.start(caller, {
      kind: 'prepare-arbiter',
      arbiterId: cluster.arbiterId,
      options: instanceOptions(instance),
    });
  }

  private async start(caller: Caller, job: Omit<NewJob, 'dryRun'>): Promise<OnboardingProgress> {
    try {
      await this.requestJob.run(caller, { ...job, dryRun: false });
      return READY;
    } catch (thrown) {
      return { stage: 'blocked', findings: findingsOfConflict(thrown) };
    }
  }

  private async plan(caller: Caller, { given }: Onboarding, cluster: ClusterWithNodes): Promise<OnboardingProgress> {
    const planned = await this.plans.vote(caller, cluster.id, given);
    if (!planned) return READY;
    const { allowed, findings } = planned.plan;
    if (allowed) return { stage: 'plan', findings: [], planned };
    return { stage: stageAfter(findings, cluster.nodes, true), findings, planned };
  }

  private store(onboarding: Onboarding, change: Partial<Onboarding>): Promise<void> {
    return this.database.write((tx) => this.onboardings.update(tx, onboarding, change));
  }

  /**
   * Continues an onboarding that is to end restricted, for the person who approved its plan: they may have closed their terminal. If this
   * fails, the onboarding stays unfinished, and the next call continues it.
   */
  private async restrictAfterVote({ id, kind, state, customerId, askedBy }: Job): Promise<void> {
    if (state !== 'done' || customerId === null || !['onboard', 'reconcile'].includes(kind)) return;
    const onboarding = await this.onboardings.ofJob(this.database.read, customerId, id);
    if (onboarding?.given.restricted) await this.run(theServiceAsCaller(id, askedBy), onboarding.id, {});
  }
}

/** An onboarding that a customer began keeps that customer's rights, even if the provider continues it. */
const callerFor = (caller: Caller, { byCustomer, customerId, jobId }: Onboarding): Caller => ({
  ...caller,
  scope: byCustomer ? onlyCustomer(customerId) : caller.scope,
  newResourceId: jobId,
});
