import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { isUnproven } from '../../votes/rules/verdict.ts';
import type { AlertRuleName } from './rule.ts';
import { symptomOf, withCodes, type Symptom } from './symptom.ts';
import type { JudgedVote } from './vote-symptoms.ts';

/** Each has the name of its finding. */
export const HA_RULES: readonly AlertRuleName[] = ['guests_frozen', 'ha_disarmed'];

type Vote = Pick<JudgedVote, 'clusterName' | 'findings' | 'judgedAt'>;

export const haSymptoms = ({ clusterName: name, findings, judgedAt: since }: Vote): readonly Symptom[] => {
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
