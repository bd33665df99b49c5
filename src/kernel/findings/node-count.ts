import { type Declarations } from './declaration.ts';

export const NODE_COUNT = {
  qdevice_strongly_recommended: { remedy: 'Nothing to do: two nodes benefit most from a device.' },
  qdevice_recommended: { remedy: 'Nothing to do: an even number of nodes benefits from a device.' },
  odd_node_risk_not_accepted: {
    message: (_subject: string, { nodeCount }: { nodeCount: number }) =>
      `A quorum device is not recommended for an odd number of nodes (${nodeCount}). Read the accompanying warnings. Then do without the device, add a node, or repeat this with --accept-odd-node-risk.`,
    remedy:
      'Read the warnings about an odd number of nodes. Then stay without a device, add a node, or repeat this with `--accept-odd-node-risk`.',
  },
  qdevice_single_point_of_failure: {
    remedy: 'While the arbiter is away, the loss of one node stops the whole cluster.',
  },
  last_node_overload: { remedy: 'High availability may put everything on the last node.' },
  ceph_stops_without_majority: { remedy: 'Ceph counts its own majority, without the device.' },
  too_few_nodes: { remedy: 'A device needs at least two nodes.' },
} satisfies Declarations;
