import type { SeenNode } from '../../../rules/gates/situation.ts';
import type { Sides } from '../../hand-over/rules/sides.ts';
import type { ConfTexts } from '../../../../corosync/conf/change.ts';
import type { SetAside } from '../../../../corosync/conf/edit.ts';
import type { Device } from '../../../../votes/rules/arithmetic.ts';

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
