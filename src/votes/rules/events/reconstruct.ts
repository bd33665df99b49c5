import { correctedEvents, type NamedNode } from './corrected-events.ts';
import type { EventDraft } from './event.ts';
import { momentsOf, type Moment } from './moments.ts';
import { statesOfNode, type NodeAccount } from './node-states.ts';
import { withSavedByVote } from './saved-by-vote.ts';
import { spanOf, type Span } from './spans.ts';

export interface QuestionedNode extends NamedNode {
  /** Missing if it does not answer. */
  readonly account: NodeAccount | undefined;
}

export interface Reconstruction {
  readonly events: readonly EventDraft[];
  readonly moments: readonly Moment[];
}

/**
 * From journals to the states of each node, to moments of the cluster, to its events. Applied to its own result, it changes nothing.
 * @param period from the cursor until the readings
 * @param recorded the events that had not ended at the cursor
 */
export const reconstruct = (
  nodes: readonly QuestionedNode[],
  period: Span,
  recorded: readonly EventDraft[],
): Reconstruction => {
  const nodeIds = nodes.map(({ nodeId }) => nodeId);
  const surroundings = { since: period.from, nodeIds, troubled: recorded.map(spanOf) };
  const states = new Map(
    nodes.map(({ nodeId, account }) => [nodeId, account ? statesOfNode(account, surroundings) : []]),
  );
  const moments = momentsOf(states, period, recorded);
  return { events: withSavedByVote(correctedEvents(recorded, moments, nodes), period.from, nodes.length), moments };
};
