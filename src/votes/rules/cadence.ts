import type { Cadence } from '../../kernel/cadence.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import { isFresh, type FreshnessLimits, type ClusterViews } from './views.ts';

/** The readings of a cluster's hosts arrive at most this far apart. */
export const SKEW_MS = 10 * SECOND_MS;

/** Reading a host that drops packets takes ten seconds, and for a node happens only every other time (`UnreachableHosts`). */
const SLOWEST_READING_MS = 20 * SECOND_MS;

/** A view stays fresh until two more should have followed, and in any case as long as an unreachable host needs. */
const freshFor = (everyMs: number): number => Math.max(2.5 * everyMs, 2 * everyMs + SLOWEST_READING_MS);

/** How old views may be, depending on how often sources are read. */
export const limitsOf = ({ arbiterEveryMs, nodesEveryMs }: Cadence): FreshnessLimits => ({
  arbiterFreshMs: freshFor(arbiterEveryMs),
  nodeFreshMs: freshFor(nodesEveryMs),
});

/** A time in which a source was read without a gap. */
export interface Heard {
  readonly from: Instant;
  readonly to: Instant;
}

/**
 * Whether a source had a fresh view at every moment from `from` to `to`.
 * @param heard when the source was read, earliest first
 * @param from a moment at which it had a fresh view
 */
export const countedThroughout = (heard: readonly Heard[], from: Instant, to: Instant, limitMs: number): boolean => {
  let until: number = from;
  for (const span of heard) if (span.from <= until) until = Math.max(until, span.to + limitMs);
  return until >= to;
};

/**
 * When the first of the fresh views expires, which may change the state.
 * @returns null if no view is fresh
 */
export const freshUntil = ({ arbiter, nodes, at, limits }: ClusterViews): Instant | null => {
  const endOf = (view: { readonly at: Instant } | null, limitMs: number): number[] =>
    view && isFresh(view, at, limitMs) ? [view.at + limitMs + 1] : [];
  const ends = [...endOf(arbiter, limits.arbiterFreshMs), ...nodes.flatMap((view) => endOf(view, limits.nodeFreshMs))];
  return ends.length > 0 ? (Math.min(...ends) as Instant) : null;
};
