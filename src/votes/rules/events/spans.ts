/** A time in milliseconds since 1970. `to` is exclusive, and infinite while it lasts. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export const spanOf = ({ from, to }: { readonly from: number; readonly to: number | null }): Span => ({
  from,
  to: to ?? Infinity,
});

export const overlap = (one: Span, other: Span): boolean => one.from < other.to && other.from < one.to;

export const covers = (spans: readonly Span[], at: number): boolean =>
  spans.some(({ from, to }) => from <= at && at < to);

/** Joins the spans that overlap, or are at most `apartMs` apart. @returns oldest first */
export const joined = (spans: readonly Span[], apartMs = 0): Span[] => {
  const result: Span[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = result.at(-1);
    if (last && from <= last.to + apartMs) result[result.length - 1] = { from: last.from, to: Math.max(last.to, to) };
    else result.push({ from, to });
  }
  return result;
};

/** What is left of a span outside the others. */
export const without = (span: Span, others: readonly Span[]): Span[] => {
  const cuts = joined(others.filter((other) => overlap(span, other)));
  if (cuts.length === 0) return [span];
  const starts = [span.from, ...cuts.map(({ to }) => to)];
  return starts.map((from, index) => ({ from, to: cuts[index]?.from ?? span.to })).filter(({ from, to }) => from < to);
};

/** Of steps in the order of their time, the one that holds at this moment. */
export const stepAt = <Step extends { readonly from: number }>(steps: readonly Step[], at: number): Step | undefined =>
  steps.findLast(({ from }) => from <= at);

/** Each moment once, oldest first. */
export const inOrder = (moments: readonly number[]): number[] => [...new Set(moments)].toSorted((a, b) => a - b);
