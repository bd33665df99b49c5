import type { NodeId } from '../../kernel/names.ts';
import type { ClusterViews } from '../../votes/rules/views.ts';
import { answerWhatIf, type StartingPoint, type WhatIfAnswer } from '../../votes/rules/what-if-answer.ts';
import type { DecidedFailure } from './prediction/loss.ts';

type Nodes = readonly { readonly nodeId: number | null; readonly name: string | null }[];

/**
 * Proxmox VE knows a node by the name that it has in corosync.conf.
 * @param asked the nodes that were to fail. The answer also knows those that are down already
 */
export const failureIn = (answer: WhatIfAnswer, asked: readonly number[], nodes: Nodes): DecidedFailure => {
  const namesWhere = (holds: (nodeId: number) => boolean): string[] =>
    nodes.flatMap(({ nodeId, name }) => (nodeId !== null && name !== null && holds(nodeId) ? [name] : []));
  if (answer.verdict === 'unknown') return { down: namesWhere((id) => asked.includes(id)), quorate: null };
  return {
    down: namesWhere((id) => !answer.outcomes.some(({ nodeId }) => nodeId === id)),
    quorate: namesWhere((id) => answer.quorate.includes(id as NodeId)),
  };
};

/** The loss of each node, one at a time. */
export const singleFailures = (views: ClusterViews, from: StartingPoint, nodes: Nodes): DecidedFailure[] =>
  nodes.map(({ nodeId, name }) => {
    const answer = nodeId === null ? null : answerWhatIf(views, from, { down: [nodeId as NodeId] });
    return nodeId !== null && answer?.ok
      ? failureIn(answer.value, [nodeId], nodes)
      : { down: [name ?? ''], quorate: null };
  });
