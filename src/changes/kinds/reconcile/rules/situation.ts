import type { ConfTexts } from '../../../../corosync/conf/change.ts';
import type { SetAside } from '../../../../corosync/conf/edit.ts';
import type { ConfNode } from '../../../../corosync/conf/read-nodes.ts';
import type { Device } from '../../../../votes/rules/arithmetic.ts';
import type { Sides } from '../../../steps/hand-over/rules/sides.ts';
import type { ReadConfig } from '../../../rules/gates/config-gates.ts';
import type { ClusterSituation, SeenNode } from '../../../rules/gates/situation.ts';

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

/** What has to be done on the nodes so that the cluster has the device it should have. */
export interface DeviceWork {
  readonly device: Device;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. */
  readonly votes: number;
  /** null if corosync.conf stays as it is. */
  readonly edit: ConfigEdit | null;
  /** The nodes that get a new certificate. */
  readonly certify: readonly SeenNode[];
  /** The nodes whose device is started, or replaced by a new one. All of them, if qnetd or settings change. */
  readonly start: readonly SeenNode[];
  /** The nodes whose device is stopped first. */
  readonly stop: readonly SeenNode[];
  /** null if the cluster has no device yet. */
  readonly sides: Sides | null;
}

export interface ConfigEdit extends ConfTexts {
  /** `add`: there is no device yet. Otherwise the file changes before the hand-over (`shorten`), during it (`in-gap`) or after it (`follow`). */
  readonly how: 'add' | 'shorten' | 'in-gap' | 'follow';
  /** Node votes needed for quorum after an undo. */
  readonly votesRestored: number;
  readonly setAside?: SetAside;
}

/** What the device of a node does. */
export const deviceStateOf = ({ facts: { device, units } }: SeenNode): 'voting' | 'running' | 'stopped' => {
  if (device.kind === 'known' && device.value.net.state === 'connected' && device.value.net.pollTimer.castVote)
    return 'voting';
  return units.get('corosync-qdevice.service')?.active === 'active' ? 'running' : 'stopped';
};
