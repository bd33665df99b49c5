import { go } from '../../frame/address.ts';
import { ArbiterLink } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { staleField } from '../../service/stale.ts';
import { umpire, type FieldBlock } from '../../service/umpire.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const SHAPES = {
  'at-risk': 'M-1 7h8l-4-8z',
  lost: 'M0 0l6 6m0-6l-6 6',
  unknown: 'M0 3a3 3 0 1 0 6 0a3 3 0 1 0-6 0',
  ok: '',
};
const CELL = 8;

const Block = ({ block, scale }: { block: FieldBlock; scale: number }) => {
  const { total, notOk } = block;
  const rows = Math.min(10, Math.ceil(total / 12));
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
        {notOk.map(({ at, id, name, state }) => (
          <g class={STATES[state][0]} transform={placeOf(at)} onClick={() => go(`/clusters/${id}`)}>
            <title>{`${name}: ${STATES[state][1]}`}</title>
            <rect width="7" height="7" />
            <path d={SHAPES[state]} />
          </g>
        ))}
      </svg>
    </figure>
  );
};

/** A mark for each cluster, in the block of its arbiter. A site that lost its line is a clump, and a dead arbiter a whole block. */
export const FleetField = () => {
  const { value } = useLive((options) => umpire.fleet.field(options), [], {
    on: ['vote', 'cluster'],
    whenStale: staleField,
  });
  if (!value?.arbiters.length) return null;
  const total = value.arbiters.reduce((sum, block) => sum + block.total, 0);
  const scale = total > 3_000 ? 0.5 : total > 200 ? 1 : 2;
  return (
    <Section
      title={t('Clusters by arbiter')}
      hint={t('Each mark is a cluster. A grey one is ok.')}
      actions={<a href="/clusters">{t('All clusters')}</a>}
    >
      <div class="field">
        <svg class="patterns" aria-hidden="true">
          <pattern id="mark" width={CELL} height={CELL} patternUnits="userSpaceOnUse">
            <rect width="6" height="6" rx="1" />
          </pattern>
        </svg>
        {value.arbiters.map((block) => (
          <Block key={block.arbiterId} block={block} scale={scale} />
        ))}
      </div>
    </Section>
  );
};
