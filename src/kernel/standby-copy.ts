/* What the first server and `umpire take-over` on its standby agree on. src/corosync/scripts/copy-place.sh has the same paths. */

export const STANDBY_HOME = '/var/lib/umpire-standby';
/** It exists until a take-over has restored the records. */
export const COPY_DIRECTORY = `${STANDBY_HOME}/copy`;
/** What it is renamed to in that step, until it is deleted. */
export const USED_COPY = `${STANDBY_HOME}/used-copy`;
/** Names the server that this one has taken over from, until it has a standby of its own. */
export const TOOK_OVER_MARK = `${STANDBY_HOME}/took-over`;
/** Exists on a server once it has learned that its standby has taken over. */
export const REPLACED_MARK = '/etc/umpire-guard/standby/replaced';
/** Exists while it waits for the answer of its standby, because another host has had its address. */
export const DUPLICATE_MARK = '/etc/umpire-guard/standby/duplicate';

/** `about.json` in the copy. A later version of the command may read it, so fields are only added. */
export interface AboutCopy {
  readonly voteAddress: string;
  /** The name that nodes behind a router call; null without tunnels. */
  readonly tunnelName: string | null;
  /** How nodes reached the standby in its tests. */
  readonly standbyAddress: string;
  readonly nodes: number;
}
