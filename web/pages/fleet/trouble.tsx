import { link } from '../../frame/address.ts';
import { Advice, sentencesOf } from '../../parts/diagnosis.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { Age, Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type ClusterWithVote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const MOST_CLUSTERS = 50;
const MOST_LINES = 6;
const NOT_OK = { state: 'not-ok', sort: 'trouble' } as const;

/** @param clusters those whose diagnoses have the same key */
const Line = ({ clusters: [first, ...others] }: { clusters: readonly ClusterWithVote[] }) => {
  if (!first?.vote?.diagnosis) return null;
  const { state, since, diagnosis, isAnnounced } = first.vote;
  const { what, meaning } = sentencesOf(diagnosis);
  return (
    <li data-row>
      <span>
        <a href={`/clusters/${first.id}`}>{withCustomer(first, first.name)}</a>{' '}
        {others.length > 0 && <a href={link('/clusters', NOT_OK)}>{t('and others')}</a>}
      </span>
      <State is={state} />
      <div>
        <p>
          <strong>{what}</strong> {meaning}
        </p>
        {!isAnnounced && <Advice of={diagnosis} />}
      </div>
      <span class="soft">
        <Age of={since} />
      </span>
    </li>
  );
};

/** Clusters that are not ok but have no incident: it has not opened yet, they are in maintenance, or the rule is off. */
export const Trouble = ({ except: incidentKeys }: { except: readonly string[] }) => {
  const { value, isStale } = useLive(
    (options) => umpire.clusters.list({ ...NOT_OK, limit: MOST_CLUSTERS }, options),
    [],
  );
  if (isStale || !value) return null;
  const linesOf = (isAnnounced: boolean) => {
    const clusters = value.items.filter(({ vote }) => vote?.isAnnounced === isAnnounced);
    return [...Map.groupBy(clusters, ({ vote }) => vote?.diagnosis?.key)].filter(
      ([key]) => key !== undefined && !incidentKeys.includes(key),
    );
  };
  const sections = [
    { title: t('Not ok, but without an incident'), lines: linesOf(false) },
    { title: t('In maintenance'), lines: linesOf(true) },
  ].filter(({ lines }) => lines.length > 0);
  const all = <a href={link('/clusters', NOT_OK)}>{t('All {n} clusters that are not ok', { n: value.total })}</a>;
  const hasNextPage = value.nextCursor !== null;
  if (sections.length === 0) return hasNextPage ? <p>{all}</p> : null;
  return (
    <>
      {sections.map(({ title, lines }) => (
        <Section key={title} title={title} actions={(hasNextPage || lines.length > MOST_LINES) && all}>
          <ul class="needs">
            {lines.slice(0, MOST_LINES).map(([key, clusters]) => (
              <Line key={key} clusters={clusters} />
            ))}
          </ul>
        </Section>
      ))}
    </>
  );
};
