import { link } from '../../frame/address.ts';
import { Prose } from '../../parts/findings.tsx';
import { Age } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { Tally } from '../../parts/tally.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Alert, type ClusterWithVote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { causesOf, meaningOf } from '../../words/vote-words.ts';
import { whoHas } from '../alerts/alert-actions.tsx';

const MOST_CLUSTERS = 20;
const MOST_LINES = 6;
const MOST_NAMES = 3;

/** One cause, one line: a customer's clusters with the same findings since the same minute. */
const causeOf = ({ customerId, vote }: ClusterWithVote): string =>
  JSON.stringify([
    customerId,
    vote?.state,
    vote?.votes,
    vote?.since?.slice(0, 16),
    vote?.findings.map(({ code }) => code),
  ]);

const Line = ({ clusters, alerts }: { clusters: readonly ClusterWithVote[]; alerts: readonly Alert[] }) => {
  const [first] = clusters;
  if (!first?.vote) return null;
  const { vote } = first;
  const [cause] = causesOf(vote, first);
  const handled = alerts.find(({ clusterId, takenBy, ticket }) => clusterId === first.id && (takenBy ?? ticket));
  const more = clusters.length - MOST_NAMES;
  return (
    <li data-row>
      <State is={vote.state} />
      <span>
        {clusters.slice(0, MOST_NAMES).map(({ id, name }, at) => (
          <>
            {at > 0 && ', '}
            <a href={`/clusters/${id}`}>{name}</a>
          </>
        ))}
        {more > 0 && <a href={link('/clusters', { customerId: first.customerId, state: 'not-ok' })}> +{more}</a>}
        <small>{first.customerName}</small>
      </span>
      <Tally votes={vote.votes} deviceVotes={first.device?.votes ?? 0} />
      <p>
        <strong class="sentence">{meaningOf(vote)}.</strong> {cause?.what}
        <small>
          <Prose text={cause?.advice ?? ''} />
        </small>
      </p>
      <span class="soft">
        <Age of={vote.since} />
        <small>{handled && whoHas(handled)}</small>
      </span>
    </li>
  );
};

const readTrouble = async (options: { signal: AbortSignal }) => {
  const { items, total } = await umpire.clusters.list(
    { state: 'not-ok', sort: 'trouble', limit: MOST_CLUSTERS },
    options,
  );
  const lines = [...Map.groupBy(items, causeOf).values()].slice(0, MOST_LINES);
  const clusterIds = lines.map(([first]) => first?.id).join();
  const alerts = clusterIds ? (await umpire.alerts.list({ state: 'open', clusterIds }, options)).items : [];
  return { lines, total, alerts };
};

/** What is broken, how urgent it is, and what to do. */
export const Trouble = () => {
  const { value, isStale } = useLive(readTrouble, [], { on: ['vote', 'cluster', 'alert'] });
  if (isStale || !value?.lines.length) return null;
  const { lines, total, alerts } = value;
  return (
    <ul class="needs sheet" aria-label={t('Need attention')}>
      {lines.map((clusters) => (
        <Line key={clusters[0]?.id} clusters={clusters} alerts={alerts} />
      ))}
      {lines.flat().length < total && (
        <li class="all">
          <a href="/clusters?state=not-ok&sort=trouble">{t('Show all {n}', { n: total })}</a>
        </li>
      )}
    </ul>
  );
};
