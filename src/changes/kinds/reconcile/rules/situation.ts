import type { ReadConfig } from '../../../rules/gates/config-gates.ts';
import type { ClusterSituation } from '../../../rules/gates/situation.ts';
import type { ConfNode } from '../../../../corosync/conf/read-nodes.ts';

export interface ReconcilingSituation extends ClusterSituation {
  /** As the first node has it. `cluster` has the name from this file, and `arbiter` is the instance that should serve it. */
  readonly config: ReadConfig;
  /** Nodes in the file that will not come back. They are not among `nodes`. */
  readonly dead: readonly ConfNode[];
  /** The inventory ids of the nodes that have a certificate which this instance accepts. */
  readonly certified: readonly string[];
  /** Whether the instance does not serve the cluster yet, according to the records. */
  readonly isNewThere: boolean;
  /** The names of the other clusters that are registered for the instance. */
  readonly namesThere: readonly string[];
  /** The ids of the nodes that are connected as this cluster to any qnetd that it may use. */
  readonly connected: readonly number[];
  readonly nodesWillChange: boolean;
  readonly acceptOddNodeRisk: boolean;
}
