import { symptomOf, withCodes, type Symptom } from './symptom.ts';
import type { JudgedVote } from './vote-symptoms.ts';

type Vote = Pick<JudgedVote, 'clusterName' | 'state' | 'findings' | 'judgedAt'>;

/** The other alerts of such a cluster may be part of the incident of its arbiter, which does not mention it. */
export const forcedVoteSymptom = ({ clusterName: name, state, findings, judgedAt }: Vote): Symptom => {
  const found = withCodes(findings, ['node_runs_alone', 'votes_set_by_hand']);
  const summary = found.some(({ code }) => code === 'node_runs_alone')
    ? `A node of cluster ${name} runs alone.`
    : `Somebody has set votes by hand in cluster ${name}.`;
  return symptomOf('votes_overridden', found, { isBlind: state === 'unknown', since: judgedAt }, summary);
};

export const outputSymptom = ({ clusterName: name, state, findings, judgedAt }: Vote): Symptom => {
  const found = withCodes(findings, ['node_output_excessive']);
  const summary = `Cluster ${name} has a node that prints more than Umpire stores.`;
  return symptomOf('node_output_excessive', found, { isBlind: state === 'unknown', since: judgedAt }, summary);
};
