export const EN_AVAILABILITY = {
  clusters: 'Clusters',
  clustersAbout:
    'Availability is the share of time in which the vote was present; unknown time counts as not present. “Without maintenance” leaves out maintenance that was planned before the outage began.',
  interruptions: 'Interruptions',
  interruptionsAbout: 'Continuous times without full protection.',
  noClusters: 'There is no data about any cluster.',
  allPresent: 'The vote was always present.',
  noInterruptions: 'No interruptions were recorded.',
  running: 'Whether the clusters ran',
  runningAbout:
    'A cluster runs while one of its nodes has quorum. Unknown time counts neither as running nor as stopped.',
  events: 'Events',
  eventsAbout:
    'What happened during the interruptions. If the start is not exact, it lies between the first two times, and the length counts from the second.',
  noEvents: 'No events were recorded.',
  eventKinds: {
    no_quorum: 'cluster stopped',
    node_down: 'node down',
    no_vote: 'vote missing',
    unchecked: 'quorum unknown',
  },
  downCauses: {
    crashed: 'power cut, crash or reset',
    shut_down: 'shut down',
    corosync_stopped: 'corosync stopped',
    cut_off: 'cut off',
  },
  eventsCapped: 'Only the 20,000 most serious events are listed. The figures include all.',
  provisional: (clusters: string) =>
    `Not all servers of ${clusters} have answered yet, so the figures may still change.`,
  others: (shown: string) => `${shown} more`,
  unaccounted: 'Clusters without data',
  unaccountedAbout:
    'These clusters had a vote in the period, but its history has been deleted, because it was too old or the customer was erased. No other figure includes them.',
  allAccounted: 'None. The report covers every cluster that had a vote in the period.',
  chart: 'Availability over time',
  chartAbout: (clusters: string) =>
    `The votes of ${clusters}, by day or week. Even the smallest share is drawn as a thin line.`,
  clusterCount: (count: number, shown: string) => (count === 1 ? 'one cluster' : `${shown} clusters`),
  figures: {
    clusters: 'Clusters',
    presentShare: 'Availability',
    shareOutsideMaintenance: 'Without maintenance',
    incidents: 'Interruptions',
    present: 'Present, total',
    degraded: 'Degraded',
    absent: 'Absent',
    unknown: 'Unknown',
    longest: 'Longest interruption',
    unaccounted: 'Clusters without data',
    measuredSince: 'Measured since',
  },
  noReports: 'no reports',
  notes: [
    'Present: every node counts the vote and the arbiter confirms it. Degraded: the vote counts, but the cluster has another problem. Absent: the vote does not count, or no partition is quorate. Unknown: there was no reliable report.',
    'Percentages are rounded down.',
    'Each cluster is measured from its first check after onboarding. Deleted clusters count until their deletion.',
  ],
  capped: 'Not all interruptions are listed: at most the last 500 of a cluster, and the 50,000 most serious in all.',
  partial: 'The data of some clusters ends a few seconds before the period, because their state was being evaluated.',
} as const;
