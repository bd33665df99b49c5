import type { Declarations } from './declaration.ts';
import { describeInFile, type InFile } from './in-file.ts';

const nodes = (count: number): string => `${count} ${count === 1 ? 'node' : 'nodes'}`;

/** How many lost nodes a cluster with a device survives. */
interface Losses {
  readonly nodeCount: number;
  readonly lossesWithArbiter: number;
  readonly lossesWithoutArbiter: number;
}

interface SinglePointOfFailure {
  readonly nodeCount: number;
  readonly qdeviceVotes: number;
  readonly expectedVotes: number;
  readonly quorum: number;
  readonly lossesWithoutArbiter: number;
  readonly lossesWithoutDevice: number;
}

export const NODE_COUNT = {
  qdevice_strongly_recommended: {
    message: (
      _subject: string,
      { quorum, expectedVotes, lossesWithoutArbiter }: Losses & { quorum: number; expectedVotes: number },
    ) =>
      `A quorum device is strongly recommended for 2 nodes. With its 1 vote, ${quorum} of ${expectedVotes} votes make quorum, so either node can continue alone, and never both at once. While the arbiter is unavailable, the cluster stays quorate only while both nodes are up (it survives ${lossesWithoutArbiter} node losses).`,
    remedy: 'Nothing to do: two nodes benefit most from a device.',
  },
  qdevice_recommended: {
    message: (
      _subject: string,
      {
        nodeCount,
        lossesWithArbiter,
        lossesWithoutArbiter,
        lossesWithoutDevice,
      }: Losses & { lossesWithoutDevice: number },
    ) =>
      `A quorum device is recommended for ${nodeCount} nodes. With its 1 vote the cluster survives the loss of ${nodes(lossesWithArbiter)} instead of ${lossesWithoutDevice}, and while the arbiter is unavailable it still survives ${lossesWithoutArbiter}, exactly as without a device.`,
    remedy: 'Nothing to do: an even number of nodes benefits from a device.',
  },
  odd_node_risk_not_accepted: {
    message: (_subject: string, { nodeCount }: { nodeCount: number }) =>
      `A quorum device is not recommended for an odd number of nodes (${nodeCount}). Read the accompanying warnings. Then do without the device, add a node, or repeat this with --accept-odd-node-risk.`,
    remedy:
      'Read the warnings about an odd number of nodes. Then stay without a device, add a node, or repeat this with `--accept-odd-node-risk`.',
  },
  switches_to_lms: {
    message: (subject: string, { nodeCount }: { nodeCount: number; isOnboarded: boolean; hasDevice: boolean }) =>
      `With ${nodeCount} nodes, the device of "${subject}" needs the algorithm lms, which Proxmox discourages. An odd number of nodes usually does better without a device.`,
    remedy:
      'With `lms`, the loss of one node stops the whole cluster while the arbiter is away. Accept that, add a node, or remove the vote. A campaign passes over such a cluster: reconcile it by itself.',
    see: ['how-to/nodes.md#a-third-node'],
  },
  qdevice_single_point_of_failure: {
    message: (
      _subject: string,
      { nodeCount, qdeviceVotes, expectedVotes, quorum, lossesWithoutDevice }: SinglePointOfFailure,
    ) =>
      `The device would hold ${qdeviceVotes} of ${expectedVotes} votes. While the arbiter is unavailable, all ${nodeCount} nodes together have exactly the ${quorum} votes needed for quorum, and the loss of a single node stops the whole cluster. Without a device the same cluster survives the loss of ${nodes(lossesWithoutDevice)}. The arbiter becomes a single point of failure.`,
    remedy:
      'Stay without a device, or add a node, unless you accept that the loss of one node stops the whole cluster while the arbiter is away.',
  },
  last_node_overload: {
    message: (_subject: string, { nodeCount, lossesWithArbiter }: { nodeCount: number; lossesWithArbiter: number }) =>
      `With the device the cluster stays quorate after the loss of ${nodes(lossesWithArbiter)} of ${nodeCount}. High availability then moves all guests to the one remaining node, which may be overloaded.`,
    remedy: 'Check that one node can run all guests, or limit the nodes to which high availability may move them.',
  },
  ceph_stops_without_majority: {
    message: (_subject: string, { nodeCount, cephStopsAtNodes }: { nodeCount: number; cephStopsAtNodes: number }) =>
      `If this cluster runs Ceph: Ceph stops serving when only ${nodes(cephStopsAtNodes)} or fewer of ${nodeCount} remain, even if the device keeps the cluster quorate. The remaining nodes may then be quorate but have no storage.`,
    remedy: 'If the cluster runs Ceph, keep a majority of its monitors running: the device does not count for Ceph.',
  },
  too_few_nodes: {
    message: (_subject: string, params: { nodeCount: number } | InFile) =>
      'nodeCount' in params
        ? `A quorum device needs at least 2 nodes; this cluster has ${params.nodeCount}. Join a second node first.`
        : describeInFile(params, 'A cluster with one node does not need a quorum device. Add the second node first.'),
    remedy: 'Add a second node to the cluster, then try again.',
  },
} satisfies Declarations;
