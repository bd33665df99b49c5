import { Injectable } from '@nestjs/common';
import { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { JobKindName } from '../changes/engine/records/job-requests.schema.ts';
import { isAllowed, refusal, type Plan } from '../changes/rules/jobs/plan.ts';
import type { Caller } from '../kernel/caller.ts';
import { info } from '../kernel/finding.ts';
import type { Given, Planned } from './onboarding.entity.ts';
import { claimChanged } from './waiting/rules/holds.ts';

/** Plans the job that gives a registered cluster its vote. A device that the cluster already has is taken over. */
@Injectable()
export class PlanVote {
  constructor(private readonly requestJob: RequestJob) {}

  /** @returns null if another call has started the job meanwhile */
  async run(
    caller: Caller,
    clusterId: string,
    { options, restricted, waitingName, nodes = [] }: Pick<Given, 'options'> & Partial<Given>,
  ): Promise<Planned | null> {
    const planOf = async (kind: JobKindName, given = options): Promise<Plan | null> => {
      const requested = await this.requestJob.run(caller, { kind, clusterId, options: given, dryRun: true });
      return requested.kind === 'plan' ? requested.plan : null;
    };
    const first = await planOf('onboard');
    const kind = first?.findings.some(({ code }) => code === 'device_already_there') ? 'reconcile' : 'onboard';
    const plan = kind === 'onboard' ? first : await planOf(kind);
    if (!plan) return null;
    const hasOtherNode = plan.nodes?.some(({ via }) => !nodes.some((node) => node.via === via));
    if (waitingName !== undefined && hasOtherNode)
      return { kind, plan: presentPlan(refusal([claimChanged(waitingName)])) };
    const restriction = restricted && isAllowed(plan) ? await planOf('restrict', {}) : null;
    return { kind, plan: restriction ? followedBy(plan, restriction) : presentPlan(plan) };
  }
}

/** The outline stays that of the first job, which is the one that gets approved. */
const followedBy = (plan: Plan, restriction: Plan): Planned['plan'] => {
  if (!isAllowed(restriction)) return presentPlan(refusal(restriction.findings, plan.quorum));
  const findings = [...plan.findings, info('restriction_follows', 'onboarding'), ...restriction.findings];
  return { ...presentPlan({ ...plan, findings }), outline: presentPlan(plan).outline };
};
