import { Inject, Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeNodes } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { decideStart } from './rules/decide.ts';
import { startStoppedDevice } from './start-stopped-device.ts';
import { votePortOf } from '../../../inventory/arbiters/rules/redirect.ts';
import { isNeeded } from '../../../inventory/arbiters/rules/dependency.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { error } from '../../../kernel/finding.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';

const options = z.strictObject({
  otherNodesAreOff: z
    .boolean()
    .optional()
    .describe(
      'A person has seen that the missing nodes are switched off. This ends the wait of a node that has booted without them, or has met one that ran alone.',
    ),
});
type Options = z.output<typeof options>;

/** Unlike `reconcile`, it needs neither a whole cluster nor the arbiter. */
@Injectable()
export class StartDevice implements JobKind<Options> {
  readonly name = 'start-device';
  readonly description =
    'Starts corosync-qdevice, now and at boot, on each node where it has stopped. This is allowed while other nodes are down. It is refused during a hand-over, while a node runs alone or waits for others, and if the nodes might then use two qnetds.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(@Inject(CLOCK) private readonly clock: Clock) {}

  async plan({ target, openHost, options: { otherNodesAreOff } }: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(target);
    if (cluster.state !== 'onboarded')
      return refusal([error('not_onboarded', cluster.name, { reason: 'nothing-to-check' })]);
    const qnetd = { host: voteAddressOf(target.arbiter), port: votePortOf(target.instance) };
    const { start, findings } = decideStart({
      nodes: await probeNodes(cluster.nodes, openHost, this.clock),
      qnetd,
      otherNodesAreOff,
      otherArbiters: [...new Set(cluster.dependencies.filter(isNeeded).map(({ address }) => address))],
    });
    // One node at a time (invariant 7).
    const steps = inStages(
      ...start.map(({ address, id, facts }) => [
        startStoppedDevice(address, id, { ...qnetd, ...(facts.wait && { endsWait: true }) }),
      ]),
    );
    return { steps, findings, quorum: null };
  }
}
