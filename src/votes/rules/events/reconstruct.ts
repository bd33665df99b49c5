import type { NodePhase } from './boot-states.ts';
import { correctedEvents, type NamedNode } from './corrected-events.ts';
import type { EventDraft } from './event.ts';
import { LAG_MS, momentsOf, type Moment } from './moments.ts';
import { statesOfNode, type NodeAccount } from './node-states.ts';
import { withCorrectedReasons } from './reasons.ts';
import { withSavedByVote } from './saved-by-vote.ts';
import { spanOf, type Span } from './spans.ts';
import { withLateResets } from './split-brains.ts';

export interface QuestionedNode extends NamedNode {
  /** Missing if it does not answer. */
  readonly account: NodeAccount | undefined;
  /** What it told when it last answered. */
  readonly earlierAccount?: NodeAccount | undefined;
}

export interface Reconstruction {
  readonly events: readonly EventDraft[];
  readonly moments: readonly Moment[];
}

/** Umpire notices only at its next reading that it sees nothing, so it has been blind since the one before. */
const blindSpans = (recorded: readonly EventDraft[], nodes: readonly QuestionedNode[], since: number): Span[] =>
  recorded
    .filter(({ kind, to }) => kind === 'unchecked' && (to ?? Infinity) > since)
    .map((event) => {
      const lastReadings = nodes.flatMap(({ account }) =>
        account?.readAt.length ? Math.max(event.from - LAG_MS, ...account.readAt.filter((at) => at <= event.from)) : [],
      );
      return { ...spanOf(event), from: Math.max(since, Math.min(event.from, ...lastReadings)) };
    });

/**
 * From journals to the states of each node, to moments of the cluster, to its events. Applied to its own result, it changes nothing.
 * @param period from the cursor until the readings
 * @param recorded the events since a little before the cursor, because the checks may still show those late
 */
export const reconstruct = (
  nodes: readonly QuestionedNode[],
  period: Span,
  recorded: readonly EventDraft[],
  qnetdStartedAt?: number,
): Reconstruction => {
  const nodeIds = nodes.map(({ nodeId }) => nodeId);
  const surroundings = { since: period.from, nodeIds, recorded };
  const statesOf = ({ account, earlierAccount: earlier }: QuestionedNode): NodePhase[] => {
    if (account) return statesOfNode(account, surroundings);
    return earlier ? [...statesOfNode(earlier, surroundings), { from: earlier.status.to, kind: 'unknown' }] : [];
  };
  const states = new Map(nodes.map((node) => [node.nodeId, statesOf(node)]));
  const unheard = nodes.filter((node) => !node.account || states.get(node.nodeId)?.length === 0);
  const moments = momentsOf(
    states,
    period,
    recorded,
    unheard.map(({ nodeId }) => nodeId),
  );
  const corrected = correctedEvents(recorded, moments, nodes, blindSpans(recorded, nodes, period.from));
  const nodeIdOf = (event: EventDraft): number => nodes.find(({ address }) => address === event.address)?.nodeId ?? 0;
  const events = withCorrectedReasons(withLateResets(corrected, recorded, moments, nodeIdOf), recorded, qnetdStartedAt);
  return { events: withSavedByVote(events, period.from, nodes.length, moments), moments };
};
