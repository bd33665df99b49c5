/** The texts of the exposure report, and of the summary, whose readers are not technical. */
export const EN_OUTLOOK = {
  exposure: {
    clusters: 'Clusters',
    clustersAbout: 'The most urgent first, and among those the cheapest to fix.',
    none: 'None. Every cluster would survive the failure of any one node, and that of its arbiter.',
    figures: {
      stopped: 'Has already stopped',
      exposed: 'One more failure stops it',
      unknown: 'State unknown',
      unprotected: 'Two nodes, not onboarded',
    },
    fixes: {
      'start-qnetd': (_: string) => 'Start qnetd on the arbiter. This helps all of its clusters.',
      'start-qdevice': (nodes: string) => `Start corosync-qdevice on ${nodes}.`,
      'start-corosync': (nodes: string) => `Start corosync on ${nodes}.`,
      reconcile: (_: string) => 'Reconcile the cluster, so that the vote fits it again.',
      onboard: (_: string) => 'Onboard the cluster. This needs no downtime and no hardware.',
      'restore-monitoring': (_: string) => 'Check that Umpire can reach the arbiter and the nodes.',
      'repair-connection': (_: string) => 'Check the arbiter, and the line and firewalls between it and the cluster.',
      inspect: (_: string) => 'Follow the findings on the cluster’s page.',
      'bring-node-back': (nodes: string) => `Bring ${nodes} back.`,
      'move-arbiter': (_: string) => 'Use an arbiter that does not run on this cluster.',
    },
    notes: [
      'This is the state at the time when the report was created, whatever its period.',
      'A cluster that is not onboarded may have a vote from another tool. Umpire does not watch that vote.',
    ],
  },
  summary: {
    safe: 'Your systems would survive the failure of a server.',
    exposed: (count: number, shown: string) =>
      `${count === 1 ? 'One cluster' : `${shown} clusters`} would not survive the next failure.`,
    stopped: 'A cluster has stopped.',
    unknown: 'We cannot confirm at the moment that you are protected.',
    noClusters: 'No cluster is protected at the moment.',
    past: 'What happened',
    share: (share: string) => `The protection was complete for ${share} of the time.`,
    measuredSince: (day: string) => `This is measured since ${day}, when it was set up.`,
    notMeasured: 'Nothing was measured in this period.',
    noIncidents: 'There was no interruption.',
    noneSeen: 'We saw no interruption.',
    unchecked: (length: string) =>
      `For ${length} we could not check the protection, so that time does not count as complete.`,
    incidents: (count: number, shown: string, day: string, length: string) =>
      count === 1
        ? `It was interrupted once, on ${day}, for ${length}.`
        : `It was interrupted ${shown} times. The longest interruption began on ${day} and lasted ${length}.`,
    hadStopped: 'A cluster stopped during that time.',
    breaks: 'What ended by itself',
    breakKinds: {
      connection: 'Connection lost',
      server: 'Server away',
      service: 'Service restarted',
      arbiter: 'Arbiter away',
      unchecked: 'No check possible',
    },
    breaksOfKind: (kind: string, count: number, shown: string, longest: string) =>
      count === 1 ? `${kind}: once, for ${longest}.` : `${kind}: ${shown} times, up to ${longest}.`,
    mostBreaks: (customers: string) => `Most often: ${customers}.`,
    next: 'What needs doing',
    nothingToDo: 'Nothing.',
    tasks: {
      repair: 'We need to repair the protection.',
      server: 'A server must be brought back.',
      connection: 'The connection must be checked.',
      setUp: 'The protection is not set up yet.',
    },
    advice: (cluster: string, advice: string) => `${cluster}: ${advice}`,
    more: (shown: string) => `And ${shown} more.`,
    background: 'What this is about',
    explanation:
      'Your servers work as a group, called a cluster. If one fails, the others may carry on only if they have a majority. A machine outside your premises, the arbiter, gives them the deciding vote. We provide this vote, and check it around the clock.',
    figures: { shortBreaks: 'Ended without an alarm', exposed: 'Need attention today' },
  },
} as const;
