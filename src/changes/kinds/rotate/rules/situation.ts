import type { ClusterSituation } from '../../../rules/gates/situation.ts';
import type { Device } from '../../../../votes/rules/arithmetic.ts';
import type { ProofOption } from './proof.ts';

export interface DatabaseSituation extends ClusterSituation {
  /** The device that this service set up, or null. */
  readonly device: Device | null;
}

export interface RotationSituation extends DatabaseSituation {
  readonly proof: ProofOption;
}
