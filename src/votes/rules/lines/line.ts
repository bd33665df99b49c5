import { warning, type CalledSubject, type Finding } from '../../../kernel/finding.ts';

/** The quality of the line between a node and its arbiter over the last hour. A figure is null until enough was measured. */
export interface LineFigures {
  readonly roundTripMs: number | null;
  readonly retransmittedPercent: number | null;
  readonly reconnections: number | null;
}

export interface NodeLine extends LineFigures {
  readonly nodeId: number;
}

/** Whose line is at fault, if one is bad. */
export type Extent = 'node' | 'site' | 'arbiter';

export interface ClusterLines {
  readonly extent: Extent;
  readonly nodes: readonly NodeLine[];
}

export const NOT_MEASURED: LineFigures = { roundTripMs: null, retransmittedPercent: null, reconnections: null };

/**
 * What the vote endures (`npm run bench -- lines`). A packet is sent again if it or its acknowledgement is lost, so 10 % stand for a loss of
 * 5 % in each direction.
 */
const LIMITS = { roundTripMs: 500, retransmittedPercent: 10, reconnections: 5 } as const;

const FIGURES = ['roundTripMs', 'retransmittedPercent', 'reconnections'] as const;
type Figure = (typeof FIGURES)[number];

/** @returns null unless the figure exceeds its limit */
const excess = (line: LineFigures, figure: Figure): number | null => {
  const value = line[figure];
  return value !== null && value > LIMITS[figure] ? value : null;
};

export const isBad = (line: LineFigures): boolean => FIGURES.some((figure) => excess(line, figure) !== null);

const findingsOf = (line: LineFigures, node: CalledSubject): Finding[] => {
  const roundTripMs = excess(line, 'roundTripMs');
  const retransmittedPercent = excess(line, 'retransmittedPercent');
  const reconnections = excess(line, 'reconnections');
  return [
    roundTripMs === null ? [] : warning('line_slow', node, { roundTripMs, limitMs: LIMITS.roundTripMs }),
    retransmittedPercent === null ? [] : warning('line_loses_packets', node, { retransmittedPercent }),
    reconnections === null ? [] : warning('line_reconnects', node, { reconnections }),
  ].flat();
};

interface RegisteredNode {
  readonly nodeId: number | null;
  readonly name: string | null;
  readonly address: string;
}

export interface EvaluatedLine extends LineFigures {
  readonly nodeId: number | null;
  readonly name: string;
  readonly findings: readonly Finding[];
}

/** One line for each registered node, with what is wrong with it. */
export const evaluateLines = (nodes: readonly RegisteredNode[], lines?: ClusterLines | null): EvaluatedLine[] =>
  nodes.map(({ nodeId, name, address }) => {
    const line = lines?.nodes.find((one) => one.nodeId === nodeId) ?? NOT_MEASURED;
    const called = name ?? address;
    return { ...line, nodeId, name: called, findings: findingsOf(line, { subject: address, called }) };
  });

/** Smaller changes are noise: a figure must move by this much, and by a fifth. */
const LEAST_CHANGE: Readonly<Record<Figure, number>> = { roundTripMs: 20, retransmittedPercent: 2, reconnections: 1 };

const hasMoved = (before: LineFigures, after: LineFigures, figure: Figure): boolean => {
  const was = before[figure];
  const is = after[figure];
  if (was === null || is === null) return was !== is;
  const hasCrossedLimit = was > LIMITS[figure] !== is > LIMITS[figure];
  return hasCrossedLimit || Math.abs(is - was) >= Math.max(LEAST_CHANGE[figure], was / 5);
};

/** Whether the new figures are worth a write. Those of a steady line never are. */
export const isWorthStoring = (stored: ClusterLines | null, measured: ClusterLines): boolean =>
  (stored?.extent ?? 'node') !== measured.extent ||
  (stored !== null && stored.nodes.length !== measured.nodes.length) ||
  measured.nodes.some((line) => {
    const before = stored?.nodes.find(({ nodeId }) => nodeId === line.nodeId) ?? NOT_MEASURED;
    return FIGURES.some((figure) => hasMoved(before, line, figure));
  });

export interface MeasuredCluster {
  readonly customerId: string;
  /** Whether all its nodes connect from one address. */
  readonly isBehindOneRouter: boolean;
  readonly nodes: readonly NodeLine[];
  readonly stored: ClusterLines | null;
}

/** Fewer customers may have bad connections by chance. */
const LEAST_CUSTOMERS = 3;

const customersOf = (clusters: readonly MeasuredCluster[]): number =>
  new Set(clusters.map(({ customerId }) => customerId)).size;

/**
 * Whether the arbiter's own line is bad, as it is if most of its customers' seem to be. Their figures recover one after another, so it
 * stays so while more than one is left.
 */
export const isArbiterAtFault = (clusters: readonly MeasuredCluster[]): boolean => {
  const affected = customersOf(clusters.filter(({ nodes }) => nodes.some(isBad)));
  if (clusters.some(({ stored }) => stored?.extent === 'arbiter')) return affected > 1;
  return affected >= LEAST_CUSTOMERS && affected > customersOf(clusters) / 2;
};

/** A site stays at fault until its last node has recovered. */
export const extentOf = ({ isBehindOneRouter, nodes, stored }: MeasuredCluster, isOfArbiter: boolean): Extent => {
  if (!nodes.some(isBad)) return 'node';
  if (isOfArbiter) return 'arbiter';
  return isBehindOneRouter || nodes.every(isBad) || stored?.extent === 'site' ? 'site' : 'node';
};
