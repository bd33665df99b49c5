/** What a host runs, compared with the records of an arbiter's instances. */
export interface HostEvidence {
  /** Whether one of the instances starts at boot there. A parked copy does not. */
  readonly serves: boolean;
  /** Whether it does so with a certificate that no host has served with, as far as the records know. */
  readonly hasNewCertificate: boolean;
  /** How many clusters name its address, apart from those that are on record as left behind there. */
  readonly clusters: number;
}

/**
 * Whether the standby on record has taken over since the backup. That it serves proves nothing: it may be the former host of an earlier
 * promotion. If both hosts have been prepared since, the one with more clusters is taken for the arbiter. That is safe either way,
 * because the clusters of the other one are recorded as depending on it.
 */
export const wasPromoted = (arbiter: HostEvidence, standby: HostEvidence): boolean => {
  if (!standby.serves || (!standby.hasNewCertificate && standby.clusters === 0)) return false;
  return !arbiter.hasNewCertificate || standby.clusters >= arbiter.clusters;
};
