import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { hostStep, jobStep, passedOn, StepFailure, type PassedOn, type StepWork } from '../../engine/step.ts';
import type { JobKind, JobTarget, PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { notPrepared } from '../../rules/gates/arbiter-gates.ts';
import { inStages, refusal, type Plan, type Stage } from '../../rules/jobs/plan.ts';
import { admitNodes } from '../../steps/port/firewall.ts';
import { nodesToTry, probedPort, proveVote, type NodeToTry } from '../../steps/qnetd/prove-qnetd.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hasSeparateVoteAddress, voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { tryIfReached } from '../../steps/certificates/try-certificate.ts';
import { missedQnetd, type Trial } from '../../../corosync/qnetd/trial.ts';
import { error, warning } from '../../../kernel/finding.ts';
import { runScript } from '../../steps/run-script.ts';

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

  do: runScript<Settings>(SCRIPTS.renewSettings, ({ qnetd, input }) => [qnetd.key, input.address]),

  /** The present settings are right whatever the job finds. */
  undo: null,
});

interface Input {
  /** What nodes dial. */
  readonly address: string;
  readonly port: number;
  readonly nodes: readonly NodeToTry[];
}

/**
 * Has real nodes make a test handshake, which shows that the address and port that they dial lead to this qnetd. Their open connections
 * do not show that, because they outlast a redirect or a firewall rule.
 */
const proveVotePath = jobStep({
  name: 'prove-vote-path',
  title: 'Check that the nodes can reach qnetd',
  needsNoWindow: true,

  async do({ subject, hostOf, input: { address, port, nodes } }: StepWork<Input, PassedOn>): Promise<PassedOn> {
    const trials = await Promise.all(
      nodes.map(({ id, clusterName }) =>
        tryIfReached({ host: () => hostOf(id), input: { address, port, clusterName } }),
      ),
    );
    const nodesWhose = (holds: (trial: Trial) => boolean): string[] =>
      nodes.filter((_, index) => trials[index] && holds(trials[index])).map((node) => node.name);
    const isProven = trials.some(({ verdict }) => verdict === 'accepted');
    const closed = { address, port, nodes: nodesWhose(missedQnetd) };
    if (closed.nodes.length === 0)
      return isProven ? {} : passedOn(warning('vote_path_unproven', subject, { address, port }));
    // If others get through, the fault is that of one site and not of the arbiter.
    if (isProven) return passedOn(warning('vote_path_closed', subject, closed));
    throw new StepFailure(error('vote_path_closed', subject, closed));
  },

  undo: null,
});
