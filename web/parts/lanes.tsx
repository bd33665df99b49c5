import type { Tone } from '../words/terms.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
  readonly kind: Tone | 'hatched' | 'plain';
  readonly title: string;
}

interface LanesProps {
  readonly from: number;
  readonly to: number;
  readonly lanes: readonly (readonly [name: string, spans: readonly Span[]])[];
  readonly tick: (time: number) => string;
}

const TICKS = [0, 0.25, 0.5, 0.75, 1];

/** What was when: a lane for each subject, on one axis of time. */
export const Lanes = ({ from, to, lanes, tick }: LanesProps) => {
  const place = (time: number): string => `${Math.min(100, Math.max(0, (100 * (time - from)) / (to - from)))}%`;
  return (
    <div class="lanes">
      {lanes.map(([name, all]) => {
        const spans = all.filter((span) => span.to > from && span.from < to);
        return (
          <>
            <span>{name}</span>
            <div class="lane" role="img" aria-label={spans.map(({ title }) => title).join('; ') || '–'}>
              {spans.map((span) => (
                <b
                  class={span.kind}
                  title={span.title}
                  style={{ '--from': place(span.from), '--to': place(span.to) }}
                />
              ))}
            </div>
          </>
        );
      })}
      <div class="axis">
        {TICKS.map((share) => (
          <span>{tick(from + share * (to - from))}</span>
        ))}
      </div>
    </div>
  );
};
