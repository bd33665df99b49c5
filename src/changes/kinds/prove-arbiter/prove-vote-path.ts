import { jobStep, passedOn, StepFailure, type PassedOn, type StepWork } from '../../engine/step.ts';
import { tryIfReached } from '../../steps/certificates/try-certificate.ts';
import type { NodeToTry } from '../../steps/qnetd/nodes-to-try.ts';
import { missedQnetd, type Trial } from '../../../corosync/qnetd/trial.ts';
import { error, warning } from '../../../kernel/finding.ts';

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
export const proveVotePath = jobStep({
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
