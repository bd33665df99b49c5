import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import type { Instant } from '../../kernel/time.ts';
import type { EvaluatedLine, Extent } from '../../votes/rules/lines/line.ts';
import { isUnproven } from '../../votes/rules/verdict.ts';
import type { AlertRuleName } from './rule.ts';
import { symptomOf, withCodes, type Symptom } from './symptom.ts';
import type { JudgedVote } from './vote-symptoms.ts';

/* What can be wrong with a cluster besides its vote. */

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

/** Each has the name of its finding. */
export const HA_RULES: readonly AlertRuleName[] = ['guests_frozen', 'ha_disarmed'];

export const haSymptoms = (vote: Omit<Vote, 'state'>): readonly Symptom[] => {
  const { clusterName: name, findings, judgedAt: since } = vote;
  // Only a quorate node with /etc/pve knows the state of HA.
  const isBlind =
    isUnproven(findings.map(({ code }) => code)) ||
    withCodes(findings, ['quorum_lost', 'pve_cluster_stopped']).length > 0;
  const symptom = (rule: AlertRuleName & FindingCode, summary: string): Symptom =>
    symptomOf(rule, withCodes(findings, [rule]), { isBlind, since }, summary);
  return [
    symptom('guests_frozen', `Cluster ${name} has guests in HA’s state "freeze", which HA does not restart.`),
    symptom('ha_disarmed', `HA of cluster ${name} stays disarmed.`),
  ];
};

export interface MeasuredLines {
  readonly clusterName: string;
  readonly extent: Extent;
  readonly lines: readonly EvaluatedLine[];
}

const WHOSE: Readonly<Record<Extent, string>> = {
  node: 'has a node with a bad connection to the arbiter',
  site: 'is at a site with a bad connection to the arbiter',
  arbiter: 'uses an arbiter whose own internet connection is bad',
};

/** A line that is not measured may still be bad. */
export const lineSymptom = ({ clusterName, extent, lines }: MeasuredLines, now: Instant): Symptom => {
  const findings = lines.flatMap((line) => line.findings);
  const isBlind = lines.some(({ roundTripMs }) => roundTripMs === null);
  const summary = `Cluster ${clusterName} ${WHOSE[extent]}.`;
  return symptomOf('bad_line', findings, { isBlind, since: now, details: { line: { extent } } }, summary);
};
