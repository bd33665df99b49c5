export interface Percentiles {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** In milliseconds, rounded to a tenth. */
export const percentiles = (values: readonly number[]): Percentiles => {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): number =>
    Number((sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? NaN).toFixed(1));
  return { p50: at(0.5), p99: at(0.99), max: at(1) };
};
