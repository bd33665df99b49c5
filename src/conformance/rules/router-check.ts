import { pveClusterStopped } from '../../corosync/facts/pve-cluster.ts';
import { describeGuestRouter } from '../../kernel/findings/qnetd-obstacles.ts';
import { failed, met, unknown, unreached, type Check } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

export const ROUTER_APART: Check<{ readonly address: string; readonly probe: NodeProbe }> = {
  code: 'router_apart',
  // A guest needs the quorum that the vote is meant to give (invariant 38).
  check: ({ address, probe: { routers, isPveClusterStopped } }) => {
    if (isPveClusterStopped) return unreached(pveClusterStopped(address));
    if (routers === null) return unknown({ why: 'the gateway or the guests of the cluster could not be read' });
    const guests = routers.map(({ name }) => name);
    if (guests[0] === undefined) return met({ guests });
    return failed(`${describeGuestRouter(guests[0])} Route the vote through a device outside the cluster.`, { guests });
  },
};
