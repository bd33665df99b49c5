/** The texts of the exposure report. */
export const EN_OUTLOOK = {
  exposure: {
    clusters: 'Clusters',
    clustersAbout: 'The most urgent first, and among those the cheapest to fix.',
    none: 'None. Every cluster would keep its quorum after the failure of any one node, and after that of its arbiter.',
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
      'repair-connection': (_: string) =>
        'Check the arbiter, and the connection and firewalls between it and the cluster.',
      inspect: (_: string) => 'Follow the findings on the cluster’s page.',
      'bring-node-back': (nodes: string) => `Bring ${nodes} back.`,
      'move-arbiter': (_: string) => 'Use an arbiter that does not run on this cluster.',
    },
    notes: [
      'This is the state at the time when the report was created, whatever its period.',
      'A cluster that is not onboarded may have a vote from another tool. Umpire does not watch that vote.',
    ],
  },
} as const;
