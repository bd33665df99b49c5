import type { ClusterSituation } from '../../../rules/gates/situation.ts';

export interface OnboardingSituation extends ClusterSituation {
  readonly acceptOddNodeRisk: boolean;
}
