import { repeat } from '../model/time.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The times in which something was so, oldest first. */
export type Spans = readonly Span[];

export const SAMPLE_EVERY_MS = 500;

/** Asks questions about the world again and again. */
export class Sampler {
  readonly #questions: { readonly holds: () => boolean; readonly spans: { from: number; to: number }[] }[] = [];

  constructor(everyMs = SAMPLE_EVERY_MS) {
    repeat(everyMs, () => this.#sample());
  }

  /** @returns a list that grows while the world goes on. What still holds has no end */
  watch(holds: () => boolean): Spans {
    const spans: Span[] = [];
    this.#questions.push({ holds, spans });
    return spans;
  }

  #sample(): void {
    for (const { holds, spans } of this.#questions) {
      const last = spans.at(-1);
      if (last?.to !== Infinity) {
        if (holds()) spans.push({ from: Date.now(), to: Infinity });
      } else if (!holds()) last.to = Date.now();
    }
  }
}

export const overlap = (one: Span, other: Span): boolean => one.from < other.to && other.from < one.to;

export const msWithin = (spans: Spans, { from, to }: Span): number =>
  spans.reduce((sum, one) => sum + Math.max(0, Math.min(one.to, to) - Math.max(one.from, from)), 0);

export const joined = (spans: Spans, joins: (gap: Span) => boolean): Spans => {
  const all: Span[] = [];
  for (const span of spans) {
    const last = all.at(-1);
    if (last && joins({ from: last.to, to: span.from })) all[all.length - 1] = { from: last.from, to: span.to };
    else all.push(span);
  }
  return all;
};
