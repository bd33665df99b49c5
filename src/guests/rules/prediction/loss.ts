import type { Instant } from '../../../kernel/time.ts';
import type { GuestEvidence, Figures, Guest, NodeFacts } from '../evidence/evidence.ts';
import type { NodeId } from '../../../kernel/names.ts';
import type { ClusterViews } from '../../../votes/rules/views.ts';
import { answerWhatIf, type StartingPoint, type WhatIfAnswer } from '../../../votes/rules/what-if-answer.ts';

/** What is known about the guests of a cluster. */
export interface Knowledge extends GuestEvidence, Figures {
  /** When all nodes last confirmed it. */
  readonly readAt: Instant;
  /** The guests of which a person has confirmed what Umpire cannot tell. */
  readonly confirmed?: readonly number[];
}

/** A failure, as the votes decide it. */
export interface DecidedFailure {
  /** The names of the nodes that are off. */
  readonly down: readonly string[];
  /** Those that keep their quorum; null if that is unknown. */
  readonly quorate: readonly string[] | null;
}

/** A failure, as the guests meet it. */
export interface Loss extends Knowledge {
  readonly confirmed: readonly number[];
  /** The nodes whose guests stop. */
  readonly lost: ReadonlySet<string>;
  /** The nodes that can take them over. */
  readonly survivors: readonly NodeFacts[];
  readonly guestsById: ReadonlyMap<number, Guest>;
}

/** A node without quorum keeps its guests running, unless HA runs one of them: its watchdog then resets it. */
export const lossIn = (knowledge: Knowledge, { down, quorate }: DecidedFailure): Loss => {
  const { setup, nodes } = knowledge;
  const hasQuorum = (node: string): boolean => !down.includes(node) && (quorate?.includes(node) ?? true);
  const reset = setup.guests.filter(({ ha, node }) => ha !== null && !setup.isHaDisarmed && !hasQuorum(node));
  return {
    confirmed: [],
    ...knowledge,
    lost: new Set([...down, ...reset.map(({ node }) => node)]),
    survivors: nodes.filter(({ name }) => hasQuorum(name)),
    guestsById: new Map(setup.guests.map((guest) => [guest.id, guest])),
  };
};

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
