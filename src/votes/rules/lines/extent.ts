import { isBad, type ClusterLines, type Extent, type NodeLine } from './line.ts';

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
