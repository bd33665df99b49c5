import type { ForcedVotes } from '../../corosync/facts/forced-votes.ts';
import type { HaPause } from '../../corosync/facts/ha-pause.ts';
import type { SystemState } from '../../corosync/facts/system-state.ts';
import type { DeviceWait } from '../../kernel/findings/device-wait.ts';
import type { StateFault } from '../../kernel/findings/state-directory.ts';
import type { Obstacle } from '../../corosync/facts/obstacle.ts';
import type { CleanDepartures } from '../../corosync/tools/departures.ts';
import type { LastAttempt } from '../../corosync/tools/device-attempt.ts';
import type { VersionExit } from '../../corosync/tools/version-exit.ts';

/** What a reading shows besides the votes. The reports of agents have none of it. */
export interface NodeDetails {
  /** Missing if the votes are as configured. */
  readonly forcedVotes?: ForcedVotes;
  /** Set if corosync has exited because the node missed a change of corosync.conf. */
  readonly versionExit?: VersionExit;
  readonly obstacle?: Obstacle;
  /** Missing if corosync can store its ring id. */
  readonly stateFault?: StateFault;
  readonly wait?: DeviceWait;
  /** It has stopped waiting for nodes that may have newer data. */
  readonly mayBeOutdated?: boolean;
  /** Missing if it runs, and on nodes without Proxmox VE. */
  readonly isPveClusterStopped?: boolean;
  /** Missing while HA would recover every guest, and on nodes without Proxmox VE. */
  readonly haPause?: HaPause;
  /** The names of the nodes in HA's maintenance mode; missing if there is none. */
  readonly haMaintenance?: readonly string[];
  /** Missing once it has booted, until it begins to shut down. */
  readonly systemState?: SystemState;
  /** Only read if the device is not connected, or does not answer. */
  readonly lastAttempt?: LastAttempt;
  /** Only read while a node is absent. */
  readonly departures?: CleanDepartures;
  /** Its corosync has not run for 20 seconds. */
  readonly isCorosyncNew?: boolean;
  /** Its corosync is new, and has neither been stopped nor failed. */
  readonly isCorosyncStarting?: boolean;
}
