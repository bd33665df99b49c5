import { each, type Declarations } from './declaration.ts';

export const RESTARTS = {
  restart_loses_quorum: {
    remedy:
      "The cluster needs the arbiter's vote. Bring its nodes back before you stop qnetd. A rotation of the arbiter waits for that.",
    see: ['risk.md#may-qnetd-be-stopped'],
  },
  restart_impact_unknown: {
    remedy:
      'Treat it like a cluster that would lose quorum. Make the missing view available, or find out who owns the unregistered cluster.',
  },
  connected_clusters_unknown: {
    message: () =>
      'qnetd has not been read recently, so clusters that are not registered here may depend on it. Check the findings of the arbiter.',
    remedy: 'qnetd could not be read just now, so unknown clusters may depend on it.',
  },
  ...each(['restart_keeps_quorum', 'quorum_lost_already'], {
    remedy:
      'Stopping qnetd takes no quorum from this cluster. If it has none already, a rotation of the arbiter waits, because the cluster may need qnetd to get it back.',
  }),
} satisfies Declarations;
