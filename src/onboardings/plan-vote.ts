import { Injectable } from '@nestjs/common';
import { presentPlan } from '../changes/engine/records/jobs.schema.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import type { Caller } from '../kernel/caller.ts';
import type { Given, Planned } from './onboarding.entity.ts';

/** Plans the job that gives a registered cluster its vote. A device that the cluster already has is taken over. */
@Injectable()
export class PlanVote {
  constructor(private readonly requestJob: RequestJob) {}

  /** @returns null if another call has started the job meanwhile */
  async run(caller: Caller, clusterId: string, options: Given['options']): Promise<Planned | null> {
    const planOf = async (kind: Planned['kind']): Promise<Planned | null> => {
      const requested = await this.requestJob.run(caller, { kind, clusterId, options, dryRun: true });
      return requested.kind === 'plan' ? { kind, plan: presentPlan(requested.plan) } : null;
    };
    const first = await planOf('onboard');
    const hasDevice = first?.plan.findings.some(({ code }) => code === 'device_already_there');
    return hasDevice ? planOf('reconcile') : first;
  }
}
