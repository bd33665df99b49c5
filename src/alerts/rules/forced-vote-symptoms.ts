import { verdictFrom, withCodes, type Symptom } from './symptom.ts';
import type { JudgedVote } from './vote-symptoms.ts';

/** The other alerts of such a cluster may be part of the incident of its arbiter, which does not mention it. */
export const forcedVoteSymptom = ({
  clusterName: name,
  state,
  findings,
  judgedAt: since,
}: Pick<JudgedVote, 'clusterName' | 'state' | 'findings' | 'judgedAt'>): Symptom => {
  const found = withCodes(findings, ['node_runs_alone', 'votes_set_by_hand']);
  const summary = found.some(({ code }) => code === 'node_runs_alone')
    ? `A node of cluster ${name} runs alone.`
    : `Somebody has set votes by hand in cluster ${name}.`;
  const verdict = verdictFrom(found, state === 'unknown');
  return { rule: 'votes_overridden', verdict, since, summary, findings: found, details: {} };
};
