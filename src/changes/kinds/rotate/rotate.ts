import { Injectable } from '@nestjs/common';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { PlanClusterRotation } from './rotate-cluster.ts';
import { rotateOptions, type RotateOptions } from './rotate-options.ts';
import { PlanServerRotation } from './rotate-server.ts';
import type { Plan } from '../../rules/jobs/plan.ts';

@Injectable()
export class Rotate implements JobKind<RotateOptions> {
  readonly name = 'rotate';
  readonly description = 'Replaces the keys and certificates of a cluster’s nodes, or of an arbiter’s qnetd.';
  readonly about = 'either';
  readonly changes = true;
  readonly options = rotateOptions;

  constructor(
    private readonly ofCluster: PlanClusterRotation,
    private readonly ofServer: PlanServerRotation,
  ) {}

  plan(request: PlanRequest<RotateOptions>): Promise<Plan> {
    const { cluster } = request.target;
    return cluster ? this.ofCluster.plan(request, cluster) : this.ofServer.plan(request);
  }
}
