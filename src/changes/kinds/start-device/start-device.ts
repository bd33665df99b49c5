import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeNodes } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { isNeeded } from '../../../inventory/arbiters/rules/dependency.ts';
import { error } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { hostStep, passedOn, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { VOTE_S } from '../../steps/device/qdevice.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';
import { decideStart, type Qnetd } from './rules/decide.ts';

const options = z.strictObject({
  otherNodesAreOff: z
    .boolean()
    .optional()
    .describe(
      'A person has seen that the missing nodes are switched off. This ends the wait of a node that has booted without them, or has met one that ran alone.',
    ),
});
type Options = z.output<typeof options>;

interface Input extends Qnetd {
  /** A person has stated that the nodes for which it waits are off. */
  readonly endsWait?: boolean;
}

/** The node checks once more that it may start the device, and that the device will use this qnetd. */
const startStoppedDevice = hostStep({
  name: 'start-stopped-device',
  title: 'Start corosync-qdevice',
  needsNoWindow: true,

  async do({ host, input }: HostStepWork<Input, PassedOn>): Promise<PassedOn> {
    const args = [input.host, input.port, ...(input.endsWait ? ['others-are-off'] : []), VOTE_S].map(String);
    try {
      await host().change(SCRIPTS.startStoppedDevice, { args, timeoutMs: (VOTE_S + 25) * 1000 });
      return {};
    } catch (thrown) {
      // The device has started. Its vote also depends on the arbiter, and on the other half of a split cluster.
      const isVoteless = thrown instanceof HostRefusal && thrown.finding.code === 'vote_not_cast';
      if (isVoteless) return passedOn({ ...thrown.finding, severity: 'warning' });
      throw thrown;
    }
  },

  /** Its vote may be all that gives the node quorum. */
  undo: null,
});

/** Unlike `reconcile`, it needs neither a whole cluster nor the arbiter. */
@Injectable()
export class StartDevice implements JobKind<Options> {
  readonly name = 'start-device';
  readonly description =
    'Starts corosync-qdevice, now and at boot, on each node where it has stopped. This is allowed while other nodes are down. It is refused during a hand-over, while a node runs alone or waits for others, and if the nodes might then use two qnetds.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly rebootLock = 'ignores';
  readonly options = options;

  constructor(private readonly clock: Clock) {}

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
