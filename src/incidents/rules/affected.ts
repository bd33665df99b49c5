export interface AffectedCluster {
  readonly customerId: string;
  readonly customerName: string;
  readonly clusterId: string;
  readonly clusterName: string;
  /** Whether it keeps its quorum if one more node fails; null if unknown. */
  readonly survivesAnotherFailure: boolean | null;
}

export interface Affected {
  readonly customers: number;
  readonly clusters: number;
  /** Those that would not survive another failure come first. */
  readonly first: readonly AffectedCluster[];
}

const MOST_LISTED = 50;

const urgencyOf = ({ survivesAnotherFailure: survives }: AffectedCluster): number =>
  survives === null ? 1 : survives ? 2 : 0;

const names = new Intl.Collator('en');

export const summarise = (clusters: readonly AffectedCluster[]): Affected => ({
  customers: new Set(clusters.map(({ customerId }) => customerId)).size,
  clusters: clusters.length,
  first: clusters
    .toSorted(
      (a, b) =>
        urgencyOf(a) - urgencyOf(b) ||
        names.compare(a.customerName, b.customerName) ||
        names.compare(a.clusterName, b.clusterName),
    )
    .slice(0, MOST_LISTED),
});
