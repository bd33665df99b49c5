import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { ReadHosts } from '../../../inventory/hosts/read-hosts.ts';
import { CheckPermits } from '../../../inventory/permits/check-permits.ts';
import { answersDifferently } from '../../../inventory/permits/window-probe.ts';
import { Loops, type Repeat } from '../../../platform/clock/loops.ts';
import { FreezeStore } from '../../freeze/freeze.store.ts';
import { JobContext } from '../plan/job-context.ts';
import { JobControl } from './job-control.ts';
import { absentNodesOf, hostsOf, type JobTarget } from '../job-kind.ts';
import { nodesOf } from '../hosts/job-sessions.ts';
import { JobTools } from '../job-tools.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { awaitedPermit, begunSteps, stuckSteps } from '../../rules/jobs/frozen.ts';
import { isRetryDue } from '../../rules/jobs/resumption.ts';

/** A host that drops packets takes ten seconds, and a power cut can freeze many jobs. */
const AT_ONCE = 50;

/** Retries the jobs that froze only because a host was away or a permit was missing, once all their hosts answer again. */
@Injectable()
export class ResumeJobs implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;

  constructor(
    private readonly tools: JobTools,
    private readonly context: JobContext,
    private readonly control: JobControl,
    private readonly freezes: FreezeStore,
    private readonly reach: ReachHosts,
    private readonly hosts: ReadHosts,
    private readonly permits: CheckPermits,
    loops: Loops,
  ) {
    this.repeat = loops.add('resume-jobs', (signal) => this.run(signal));
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  private async run(signal: AbortSignal): Promise<void> {
    const { database, jobs } = this.tools;
    if ((await this.freezes.find(database.read)).frozen) return;
    const frozen = (await jobs.open(database.read)).filter(({ state }) => state === 'frozen');
    await this.repeat.each(frozen, AT_ONCE, (job) => this.resume(job, signal));
  }

  private async resume(job: Job, signal: AbortSignal): Promise<void> {
    const { database, jobs } = this.tools;
    const steps = await jobs.stepsOf(database.read, job.id);
    if (!(await this.isDue(job, steps)) && !(await this.hasRefusalEnded(job, signal))) return;
    const target = await this.context.targetOf(job);
    if (!target || !(await this.isTargetUnchanged(job, target))) return;
    if (await this.allAnswer(hostsNeeded(job, steps, target), signal)) await this.control.retryAutomatically(job);
  }

  private async isDue(job: Job, steps: readonly JobStep[]): Promise<boolean> {
    const awaited = awaitedPermit(job.finding);
    if (!awaited) return isRetryDue({ ...job, steps }, this.tools.clock.now());
    return awaited.version !== (await this.permits.version()) && !(await this.permits.isStillMissing(awaited.missing));
  }

  /** Only the node knows whether its owner allows windows again, or has corrected its clock or its signers. */
  private async hasRefusalEnded(job: Job, signal: AbortSignal): Promise<boolean> {
    const { subject, params: { refusal } = {} } = job.finding ?? {};
    const target = typeof refusal === 'string' && (await this.context.targetOf(job));
    if (!target) return false;
    const restricted = (target.cluster ? [target.cluster] : target.served).filter(({ restriction }) => restriction);
    // Nodes behind different routers may have the same address.
    const nodes = restricted.flatMap((cluster) => cluster.nodes).filter(({ address }) => address === subject);
    const answers = await Promise.all(
      nodes.map((node) => this.hosts.one(node, signal, (session) => answersDifferently(session, refusal))),
    );
    return answers.length > 0 && answers.every((answer) => answer.ok && answer.value);
  }

  /** After a promotion or a rebuild, the steps of a job about an arbiter would be undone on a host that they never ran on. */
  private async isTargetUnchanged(job: Job, { arbiter, instance, cluster }: JobTarget): Promise<boolean> {
    if (instance.jobId !== null && instance.jobId !== job.id) return false;
    if (cluster) return true;
    const { database, jobs } = this.tools;
    const commands = await jobs.evidenceOf(database.read, job.id);
    const hostKey = await this.reach.confirmedKeyOf(arbiter);
    const first = commands.find(({ host }) => host === arbiter.address);
    return instance.jobId === job.id && first?.login?.hostKey === hostKey;
  }

  private async allAnswer(hosts: readonly HostRef[], signal: AbortSignal): Promise<boolean> {
    await using connections = this.reach.connections(hosts);
    const failures = await Promise.all(hosts.map(({ id }) => connections.to(id).then(() => null, hostFailure)));
    return failures.every((failure) => failure === null) && !signal.aborted;
  }
}

/** The nodes, and each arbiter that the job has worked on or failed on. It may be leaving one that is dead. */
const hostsNeeded = (job: Job, steps: readonly JobStep[], target: JobTarget): HostRef[] => {
  const nodes = nodesOf(job.plan, target.cluster?.nodes ?? []).filter(({ id }) => !absentNodesOf(job).includes(id));
  const failedOn = stuckSteps({ ...job, steps }).map(({ finding }) => finding?.subject);
  const workedOn = begunSteps(steps).map(({ hostId }) => hostId);
  const others = hostsOf(target, []).filter(({ id, address }) => workedOn.includes(id) || failedOn.includes(address));
  return [...nodes, ...others];
};
