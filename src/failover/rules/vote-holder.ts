export interface KeysSeen {
  /** The SSH host key at the arbiter's vote address; null if nothing answers. */
  readonly there: string | null;
  readonly arbiter: string;
  readonly standby: string;
  /** Whether the vote address is not the SSH address. */
  readonly isSeparate: boolean;
}

/** Whether the arbiter's vote address leads to the standby; null if it is unknown, because a separate address need not let SSH through. */
export const leadsToStandby = ({ there, arbiter, standby, isSeparate }: KeysSeen): boolean | null => {
  if (there === standby) return true;
  return isSeparate && there !== arbiter ? null : false;
};
