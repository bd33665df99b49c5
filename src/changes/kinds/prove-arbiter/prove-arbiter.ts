import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { JobKind, JobTarget, PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { proveVotePath } from './prove-vote-path.ts';
import { notPrepared } from '../../rules/gates/arbiter-gates.ts';
import { inStages, refusal, type Plan, type Stage } from '../../rules/jobs/plan.ts';
import { admitNodes } from '../../steps/port/firewall.ts';
import { nodesToTry } from '../../steps/qnetd/nodes-to-try.ts';
import { probedPort } from '../../steps/qnetd/probed-port.ts';
import { proveVote } from '../../steps/qnetd/prove-vote.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hasSeparateVoteAddress, voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';

const options = z.strictObject(customerOption);

@Injectable()
export class ProveArbiter implements JobKind<z.output<typeof options>> {
  readonly name = 'prove-arbiter';
  readonly description =
    'Proves with a stand-in cluster that a qnetd would decide a split. No real cluster is touched, so other jobs may run meanwhile.';
  readonly about = 'arbiter';
  readonly changes = false;
  readonly options = options;

  plan({ target }: PlanRequest<z.output<typeof options>>): Promise<Plan> {
    const { arbiter, instance } = target;
    const { id, name } = arbiter;
    if (instance.state !== 'prepared') return Promise.resolve(refusal([notPrepared(name)]));
    const steps = inStages(
      [renewSettings(name, id, { address: voteAddressOf(arbiter) })],
      admitNodes(arbiter, instance, []),
      [proveVote(name, probedPort(arbiter, instance))],
      pathStage(target),
    );
    return Promise.resolve({ steps, findings: [], quorum: null });
  }
}

/** Needed if the stand-ins may come another way than the nodes: to the SSH address, through a jump host, or past a redirect. */
const pathStage = (target: JobTarget): Stage => {
  const { arbiter, instance } = target;
  const dialled = { address: voteAddressOf(arbiter), port: votePortOf(instance) };
  const isSameWay = !hasSeparateVoteAddress(arbiter) && arbiter.via === null && dialled.port === instance.port;
  return isSameWay ? [] : [proveVotePath(arbiter.name, { ...dialled, nodes: nodesToTry(target) })];
};

interface Settings {
  readonly address: string;
}

/** Gives instances of earlier releases, and of an arbiter with a new address, the present settings for their next start. */
const renewSettings = hostStep({
  name: 'renew-settings',
  title: 'Update the settings of qnetd',
  /** The proof needs no SSH. */
  ifItFails: (cause) => ({ ...cause, severity: 'warning', params: {} }),

  async do({ host, qnetd, input }: HostStepWork<Settings>): Promise<void> {
    await host().change(SCRIPTS.renewSettings, { args: [qnetd.key, input.address] });
  },

  /** The present settings are right whatever the job finds. */
  undo: null,
});
