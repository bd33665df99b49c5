import type { ProofOption } from './proof.ts';
import type { DeviceSituation } from '../../../rules/gates/situation.ts';

export interface RotationSituation extends DeviceSituation {
  readonly proof: ProofOption;
}
