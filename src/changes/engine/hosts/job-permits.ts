import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { CheckPermits } from '../../../inventory/permits/check-permits.ts';
import { isGenerallyMissing } from '../../../inventory/permits/rules/missing-permits.ts';
import { refusalOfWindow } from '../../../inventory/permits/window-probe.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database, type Session } from '../../../platform/database/database.ts';
import type { PermitWait } from '../../rules/jobs/frozen.ts';
import { isAllowed, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { clustersReachedBy, minutesForJob, minutesForStage } from '../../rules/jobs/window.ts';
import { needsWindow } from '../step.ts';
import type { JobKind, JobTarget } from '../job-kind.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { CloseWindows, type WindowUse } from '../../../inventory/permits/close-windows.ts';
import { JobsStore } from '../records/jobs.store.ts';

/** Nothing but Umpire releases a device that one of these steps has held. */
const HAND_OVERS: readonly string[] = ['hand-over-devices', 'replace-server-certificate'];

type Steps = readonly Pick<PlannedStep, 'name' | 'hostId'>[];

interface Planning {
  readonly kind: JobKind;
  readonly target: JobTarget;
  /** null for a node that the plan has not read. */
  readonly sessionWith: (node: ClusterWithNodes['nodes'][number]) => HostSession | null;
}

/** A restricted node would refuse the next step, or has done so. The step stays as it is, and the job waits. */
export class PermitMissing extends Error {
  constructor(readonly finding: Finding) {
    super(`${finding.subject}: ${finding.code}`);
  }
}

/** Decides for every kind of job which permit it needs on restricted nodes. */
@Injectable()
export class JobPermits implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly check: CheckPermits,
    private readonly jobs: JobsStore,
    private readonly closing: CloseWindows,
  ) {}

  onModuleInit(): void {
    this.closing.consider((session, customerId) => this.usesOfWindows(session, customerId));
  }

  /** Adds what has to be signed first. The steps stay, so that a dry run shows them. */
  async addTo(plan: Plan, { kind, target, sessionWith }: Planning): Promise<Plan> {
    if (!isAllowed(plan)) return this.withOneSignature(plan, target);
    const changed = restrictedBy(plan.steps.filter(needsWindow), plan, target);
    if (changed.length > 0) {
      const nodeCount = plan.nodes?.length ?? Math.max(...changed.map(({ nodes }) => nodes.length));
      const windowMinutes = minutesForJob(nodeCount);
      const all = await this.check.windows(changed, windowMinutes);
      // After a key was lost, root adds a signer on the nodes by hand, and only this job brings the records up to date.
      const missing = kind.name === 'restrict' ? all.filter(isGenerallyMissing) : all;
      // Otherwise the job would change one node, and then wait for the other.
      const asked =
        missing.length > 0 ? [] : changed.flatMap(({ nodes }) => nodes.flatMap((node) => sessionWith(node) ?? []));
      const refusals = (await Promise.all(asked.map(refusalOfWindow))).flat();
      return { ...plan, windowMinutes, findings: [...plan.findings, ...missing, ...refusals] };
    }
    const onHosts = plan.steps.filter(({ hostId }) => hostId !== null);
    const unsigned = await this.check.signature(restrictedBy(onHosts, plan, target));
    return unsigned ? { ...plan, findings: [...plan.findings, unsigned] } : plan;
  }

  /**
   * Only for a job that was planned with a window. One that restricts its cluster works over the logins that it had before.
   * @throws PermitMissing
   */
  async requireFor(
    stage: readonly JobStep[],
    all: readonly JobStep[],
    { plan }: Job,
    target: JobTarget,
  ): Promise<void> {
    const { windowMinutes } = plan;
    if (windowMinutes === undefined) return;
    // A job that has not begun should not do so only to wait at a later step.
    const next = all.every(({ state }) => state === 'pending') ? all : stage;
    const ids = restrictedBy(next.filter(needsWindow), plan, target).map(({ id }) => id);
    if (ids.length === 0) return;
    const clusters = await this.clusters.findAll(this.database.read, EVERYTHING, ids);
    const missing = (await this.check.windows(clusters, minutesForStage(stage, all, windowMinutes))).find(
      isGenerallyMissing,
    );
    if (missing) throw new PermitMissing(missing);
  }

  /** What a job stores while it waits. Whatever was missing, it continues only with time for all the rest. */
  async waitFor({ finding }: PermitMissing, { customerId, plan }: Job): Promise<PermitWait> {
    const minutes = plan.windowMinutes ?? minutesForJob(2);
    const params = { ...finding.params, ...(customerId !== null && { customerId }), minutes };
    return { missing: { ...finding, params }, version: await this.check.version() };
  }

  /**
   * The jobs that are running in a window, so that closing it can warn about them. A job about an arbiter belongs to no customer, but may
   * hold the devices of any.
   */
  private async usesOfWindows(session: Session, customerId: string | null): Promise<WindowUse[]> {
    const uses: WindowUse[] = [];
    for (const job of await this.jobs.open(session)) {
      if (job.state === 'frozen' || (customerId ?? job.customerId) !== (job.customerId ?? customerId)) continue;
      const steps = await this.jobs.stepsOf(session, job.id);
      const atWork = steps.filter(({ state }) => state === 'running' || state === 'undoing');
      const isInHandOver = atWork.some(({ name }) => HAND_OVERS.includes(name));
      if (job.plan.windowMinutes === undefined && !(isInHandOver && job.clusterId === null)) continue;
      uses.push({ isInHandOver, finding: warning('job_in_window', job.kind, { jobId: job.id }) });
    }
    return uses;
  }

  /** If the gates have refused the very readings for the plan, one signature is the whole answer. */
  private async withOneSignature(plan: Plan, { cluster, served }: JobTarget): Promise<Plan> {
    const isRefused = plan.findings.some(({ code }) => code === 'signature_needed');
    const unsigned = isRefused ? await this.check.signature(cluster ? [cluster] : served) : null;
    return unsigned ? { ...plan, findings: [unsigned] } : plan;
  }
}

const restrictedBy = (steps: Steps, plan: Plan, { cluster, served, arbiter }: JobTarget): ClusterWithNodes[] =>
  clustersReachedBy(steps, {
    clusters: cluster ? [cluster] : served,
    arbiterIds: [arbiter.id, plan.toArbiterId, plan.otherHost?.id],
  }).filter(({ restriction }) => restriction);
