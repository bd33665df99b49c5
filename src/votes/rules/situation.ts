import type { NodeId } from '../../kernel/names.ts';
import { quorumNeeded } from './arithmetic.ts';
import type { NodeNames, Partition } from './device-vote.ts';
import { effectiveVote } from './opinion.ts';
import { clustersIn, type ClusterViews } from './views.ts';
import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import type { WhatIfQuestion } from './what-if.ts';

/** The condition of a cluster from which a prediction starts. */
export interface Situation extends Required<Omit<WhatIfQuestion, 'names'>> {
  readonly names: NodeNames | undefined;
  /** Running nodes of which it is not known whether they can get the arbiter's vote. */
  readonly unconfirmed: readonly NodeId[];
  /** Nodes whose corosync cannot store its state, and so exits when the members of its partition change. */
  readonly unwritable: readonly NodeId[];
}

/** Why nothing can be predicted, as the end of a sentence. */
export interface Unknown {
  readonly unknown: string;
}

export const isUnknown = (value: object): value is Unknown => 'unknown' in value;

/** Explanations use the node ids unless every node has a name. */
export const namesOf = (
  nodes: readonly { readonly nodeId: NodeId | null; readonly name?: string; readonly address: string }[],
): NodeNames | undefined =>
  nodes.every(({ name, address }) => name !== undefined && name !== address)
    ? new Map(nodes.flatMap(({ nodeId, name = '' }) => (nodeId === null ? [] : [[nodeId, name]])))
    : undefined;

/** The nodes that qnetd would let keep the vote in a tie (keepActivePartitionTieBreaker). */
export const activePartitionOf = (listed: QnetdCluster | null): Partition | null =>
  listed?.keepActivePartitionTieBreaker
    ? listed.clients.filter((client) => effectiveVote(client) === 'ack').map((client) => client.nodeId)
    : null;

/** The cluster as qnetd last listed it, however long ago. */
export const lastListed = ({ arbiter, inventory }: ClusterViews): QnetdCluster | null =>
  clustersIn(arbiter?.reading).find(({ name }) => name === inventory.clusterName) ?? null;

const lastHadTwoNode = ({ nodes }: ClusterViews): boolean =>
  nodes.some(
    (view) =>
      view.source !== 'push' &&
      'quorum' in view &&
      view.quorum.kind === 'known' &&
      view.quorum.value.flags.includes('2Node'),
  );

/** The cluster if nothing were broken. Only its settings come from the views, so their age does not matter. */
export const healthySituation = (views: ClusterViews): Situation => {
  const { device, nodes: registered } = views.inventory;
  const nodes = registered.flatMap(({ nodeId }) => nodeId ?? []).toSorted((a, b) => a - b);
  const listed = lastListed(views);
  const twoNode = device === null && lastHadTwoNode(views);
  return {
    nodes,
    names: namesOf(registered),
    device,
    twoNode,
    quorum: quorumNeeded({ nodeCount: nodes.length, device, twoNode }),
    tieBreaker: listed?.tieBreaker ?? 'lowest',
    activePartition: listed?.keepActivePartitionTieBreaker ? nodes : null,
    down: [],
    partitions: [nodes],
    arbiter: 'up',
    disconnected: [],
    refused: [],
    unconfirmed: [],
    unwritable: [],
  };
};
