import { each, type Declarations } from './declaration.ts';

export const RESTARTS = {
  restart_loses_quorum: {
    remedy:
      "In `restart-impact`, and for a `rotate` of the arbiter that waits for it: the cluster needs the arbiter's vote. Bring its nodes back before you stop qnetd.",
    see: ['risk.md#may-qnetd-be-stopped'],
  },
  restart_impact_unknown: {
    remedy:
      'In `restart-impact` and `rotate`: treat it like a cluster that would lose quorum. Make the missing view available, or find out who owns the unregistered cluster.',
  },
  connected_clusters_unknown: {
    remedy: 'In `restart-impact`: qnetd could not be read just now, so unknown clusters may depend on it.',
  },
  ...each(['restart_keeps_quorum', 'quorum_lost_already'], {
    remedy:
      'In `restart-impact`: stopping qnetd takes no quorum from this cluster. If it has none already, a `rotate` of the arbiter waits, because the cluster may need qnetd to get it back.',
  }),
} satisfies Declarations;
