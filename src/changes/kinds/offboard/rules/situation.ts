import type { SetAside } from '../../../../corosync/conf/edit.ts';
import type { AbsentNode, ClusterSituation } from '../../../rules/gates/situation.ts';
import type { Device } from '../../../../votes/rules/arithmetic.ts';

export interface OffboardingSituation extends ClusterSituation {
  readonly absent: readonly AbsentNode[];
  /** The device that this service set up, or null. */
  readonly device: Device | null;
  readonly setAside: SetAside | null;
}
