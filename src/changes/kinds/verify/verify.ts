import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { confirmVote } from '../../steps/device/confirm-vote.ts';
import { error } from '../../../kernel/finding.ts';

const options = z.strictObject({});

@Injectable()
export class Verify implements JobKind<z.output<typeof options>> {
  readonly name = 'verify';
  readonly description =
    'Checks the vote of a cluster now. It is done when every node casts the vote and qnetd acknowledges it, twice in a row, and none is shutting down or still starting.';
  readonly about = 'cluster';
  readonly changes = false;
  readonly options = options;

  plan({ target: { cluster } }: PlanRequest<z.output<typeof options>>): Promise<Plan> {
    if (cluster?.state !== 'onboarded') {
      return Promise.resolve(refusal([error('not_onboarded', cluster?.name ?? '', { reason: 'nothing-to-verify' })]));
    }
    const steps = inStages([confirmVote(cluster.name, { clusterId: cluster.id, needsSettledNodes: true })]);
    return Promise.resolve({ steps, findings: [], quorum: null });
  }
}
