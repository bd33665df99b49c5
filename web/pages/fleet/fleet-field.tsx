import { go } from '../../frame/address.ts';
import { ArbiterLink, withCustomer } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { staleField } from '../../service/stale.ts';
import { umpire, type FieldBlock, type FieldMark } from '../../service/umpire.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

/** An ok cluster is a pale square. All others are dark, and differ in their shape: a background, and a sign on it. */
const SHAPES = {
  'at-risk': ['M-.8 7h7.6L3-1z', ''],
  critical: ['M-.5-.5h7v7h-7z', 'M1 1l4 4m0-4L1 5'],
  unknown: ['M3-.7a3.7 3.7 0 1 0 .01 0', 'M1.8 2a1.2 1.2 0 1 1 1.8 1L3 3.6M3 4.6v.8'],
};
const CELL = 8;

type Kind = keyof typeof SHAPES;

const kindOf = ({ state, alertSeverity }: FieldMark): Kind => {
  if (state === 'lost' || alertSeverity === 'critical') return 'critical';
  return state === 'unknown' ? state : 'at-risk';
};

const titleOf = (mark: FieldMark): string =>
  `${withCustomer(mark, mark.name)}: ${STATES[mark.alertSeverity ?? mark.state][1]}`;

const Shape = ({ of: kind }: { of: Kind }) => (
  <g class={`shape ${STATES[kind][0]}`}>
    <rect width="7" height="7" />
    <path d={SHAPES[kind][0]} />
    <path class="sign" d={SHAPES[kind][1]} />
  </g>
);

const Block = ({ block, scale }: { block: FieldBlock; scale: number }) => {
  const { total, notOk, okWithAlert } = block;
  const rows = Math.min(total > 1_000 ? 30 : 10, Math.ceil(total / 20));
  const full = Math.floor(total / rows);
  const rest = total % rows;
  const width = Math.ceil(total / rows) * CELL + 2;
  const height = rows * CELL + 2;
  const placeOf = (at: number): string => `translate(${Math.floor(at / rows) * CELL} ${(at % rows) * CELL})`;
  return (
    <figure>
      <figcaption>
        <ArbiterLink of={block} /> <span class="soft">{t('{n} cluster|{n} clusters', { n: total })}</span>
      </figcaption>
      <svg width={width * scale} viewBox={`-1 -1 ${width} ${height}`} aria-hidden="true">
        <path
          class="well"
          fill="url(#mark)"
          d={`M0 0h${full * CELL}v${rows * CELL}H0zM${full * CELL} 0h${CELL}v${rest * CELL}h-${CELL}z`}
        />
        {[...notOk, ...okWithAlert].map((mark) => (
          <g transform={placeOf(mark.at)} onClick={() => go(`/clusters/${mark.id}`)}>
            <title>{titleOf(mark)}</title>
            <Shape of={kindOf(mark)} />
          </g>
        ))}
      </svg>
    </figure>
  );
};

const Legend = () => (
  <p class="row legend soft">
    {(['ok', 'at-risk', 'unknown', 'critical'] as const).map((kind) => (
      <span>
        <svg viewBox="-1 -1 8 8" aria-hidden="true">
          {kind === 'ok' ? <rect class="well" width="6" height="6" fill="url(#mark)" /> : <Shape of={kind} />}
        </svg>
        {STATES[kind][1]}
      </span>
    ))}
  </p>
);

/** A mark for each cluster, in the block of its arbiter. A site that lost its line is a clump, and a dead arbiter a whole block. */
export const FleetField = () => {
  const { value } = useLive((options) => umpire.fleet.field(options), [], {
    whenStale: staleField,
  });
  if (!value?.arbiters.length) return null;
  const total = value.arbiters.reduce((sum, block) => sum + block.total, 0);
  const scale = total > 3_000 ? 0.5 : total > 600 ? 1 : 2;
  return (
    <Section title={t('Clusters by arbiter')} actions={<a href="/clusters">{t('All clusters')}</a>}>
      <div class="field">
        <svg class="patterns" aria-hidden="true">
          <pattern id="mark" width={CELL} height={CELL} patternUnits="userSpaceOnUse">
            <rect width="6" height="6" rx="1" />
          </pattern>
        </svg>
        {value.arbiters.map((block) => (
          <Block key={block.arbiterId} block={block} scale={scale} />
        ))}
        <Legend />
      </div>
    </Section>
  );
};
