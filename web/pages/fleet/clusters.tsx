import { useState } from 'preact/hooks';
import { query, setQuery } from '../../frame/address.ts';
import { planCampaign } from '../../frame/load-rare-pages.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { Age, Chips, Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List, type Column } from '../../parts/table.tsx';
import { Losses, Tally } from '../../parts/tally.tsx';
import { isMsp, may } from '../../service/session.ts';
import { staleCluster } from '../../service/stale.ts';
import { firstOf, umpire, type ClustersListData, type ClusterWithVote, type Page } from '../../service/umpire.ts';
import { FILTER_EXAMPLE, CHANGE_KINDS, STATES } from '../../words/terms.ts';
import { language, t } from '../../words/translate.ts';
import { useIncidentOf } from '../incidents/incident-state.ts';
import { Days } from './days.tsx';
import { NoMatch } from './no-match.tsx';

type Filter = NonNullable<ClustersListData['query']>;

const FILTERS = {
  '': t('All'),
  'not-ok': t('Not ok'),
  'in-maintenance': t('In maintenance'),
  registered: t('Not onboarded'),
};
const ORDERS = {
  customer: t('by customer'),
  name: t('by name'),
  trouble: t('by urgency'),
  since: t('by latest change'),
};

const SHOWN = ['ok', 'at-risk', 'lost', 'unknown', 'registered', 'critical', 'error', 'warning', 'info'] as const;

/** The service knows the words of the State column only in English. */
const inEnglish = (q: string): string =>
  SHOWN.reduce(
    (text, state) => text.replace(new RegExp(`(?<=(^|\\s)-?)${STATES[state][1]}(?!\\S|.*[/"“”])`, 'i'), state),
    q,
  );

const filterInAddress = (): Filter => {
  const { q, state, sort = 'customer', customerId, arbiterId } = query();
  return { filter: q && (language === 'en' ? q : inEnglish(q)), state, sort, customerId, arbiterId } as Filter;
};

/** `ok` and `unknown` look calm, so a serious alert comes before them. */
const ClusterState = ({ of: vote }: { of: ClusterWithVote['vote'] }) => {
  const incident = useIncidentOf(vote?.diagnosis);
  if (!vote) return <State is="registered" />;
  if (vote.state !== 'ok' && vote.state !== 'unknown') return <State is={incident?.severity ?? vote.state} />;
  return (
    <>
      <State is={vote.alertSeverity ?? vote.state} />
      {vote.alertSeverity && <small>{t('vote: {state}', { state: STATES[vote.state][1] })}</small>}
    </>
  );
};

const mainColumns = (only: Filter = {}): Column<ClusterWithVote>[] => [
  [
    t('Cluster'),
    (one) => <a href={`/clusters/${one.id}`}>{only.customerId ? one.name : withCustomer(one, one.name)}</a>,
  ],
  [t('State'), ({ vote }) => <ClusterState of={vote} />],
  [t('Votes'), ({ vote, device }) => vote && <Tally {...vote} deviceVotes={device?.votes ?? 0} />],
  [t('Last 30 days'), ({ id, vote }) => vote && <Days id={id} state={vote.state} />, 'wide'],
];

const columns = (only?: Filter): (Column<ClusterWithVote> | false)[] => [
  ...mainColumns(only),
  [t('Nodes it can lose'), ({ vote }) => vote && <Losses of={vote.lossesSurvived} />, 'wide'],
  [t('In this state for'), ({ vote }) => <Age of={vote?.since} />, 'wide'],
  isMsp() && [t('Arbiter'), ({ arbiterName }) => arbiterName, 'wide'],
];

/** For a fleet so small that each cluster can be named. */
export const FewClusters = ({ most }: { most: number }) => (
  <Section title={t('Clusters')} actions={<a href="/clusters">{t('All clusters')}</a>}>
    <List
      read={(page) => umpire.clusters.list({ state: 'onboarded', sort: 'customer', ...page })}
      step={most}
      whenStale={staleCluster}
      columns={mainColumns()}
    />
  </Section>
);

const idsOf = async (filter: Filter): Promise<string[]> =>
  (await firstOf(Infinity, (page) => umpire.clusters.list({ ...filter, ...page }))).items.flatMap(({ id, vote }) =>
    vote ? [id] : [],
  );

/** The service searches, filters and sorts. A selection is kept by id, so it outlives every refresh. */
export const ClusterList = ({ only, step = 100 }: { only?: Filter; step?: number }) => {
  const filter = { ...filterInAddress(), ...only };
  const [selected, select] = useState<readonly string[]>([]);
  const { q = '' } = query();
  const tick: Column<ClusterWithVote> = [
    t('Select the row'),
    ({ id, name, customerName, vote }) =>
      vote && (
        <input
          type="checkbox"
          aria-label={t('Select {name}', { name: withCustomer({ customerName }, name) })}
          checked={selected.includes(id)}
          onChange={() => select(selected.includes(id) ? selected.filter((one) => one !== id) : [...selected, id])}
        />
      ),
    'tick',
  ];
  const withSelection = ({ total = 0 }: Page<ClusterWithVote>) => (
    <>
      <span class="soft">{total > 0 && t('{n} cluster|{n} clusters', { n: total })}</span>
      {selected.length > 0 && (
        <span class="acts selection sheet">
          <strong>{t('{n} selected', { n: selected.length })}</strong>
          <Action run={async () => select(await idsOf(filter))}>{t('Select all that match and have a vote')}</Action>
          <Action run={() => planCampaign('rotation', { selector: { clusterIds: [...selected] } })}>
            {CHANGE_KINDS.rotation}…
          </Action>
          {isMsp() && (
            <Action run={() => planCampaign('move', { selector: { clusterIds: [...selected] } })}>
              {CHANGE_KINDS.move}…
            </Action>
          )}
          <Action opens={() => select([])}>{t('Clear')}</Action>
        </span>
      )}
    </>
  );
  return (
    <section class="sheet section" aria-label={t('Clusters')}>
      <div class="row filters">
        <Chips name="state" options={FILTERS} />
        <input
          class="end"
          type="search"
          value={q}
          maxLength={200}
          aria-label={t('Filter')}
          title={FILTER_EXAMPLE}
          placeholder={t('Name, customer or address')}
          onInput={(event) => setQuery({ q: event.currentTarget.value })}
        />
        <select
          class="wide"
          aria-label={t('Order')}
          value={filter.sort}
          onChange={(event) => setQuery({ sort: event.currentTarget.value })}
        >
          {Object.entries(ORDERS).map(([value, label]) => (
            <option value={value}>{label}</option>
          ))}
        </select>
      </div>
      <List
        read={(page) => umpire.clusters.list({ ...filter, ...page })}
        keys={[filter]}
        step={step}
        whenStale={staleCluster}
        columns={[may('operate') && tick, ...columns(only)]}
        empty={
          q ? <NoMatch q={q} /> : filter.state ? t('No cluster is in this state.') : t('No cluster is registered yet.')
        }
        below={withSelection}
      />
    </section>
  );
};

export const ClustersPage = () => (
  <>
    <Heading title={t('Clusters')}>
      <Action needs="operate" to="/onboard">
        {t('Onboard a cluster')}
      </Action>
      <Action needs="operate" to="/invite">
        {t('Invite a cluster')}
      </Action>
    </Heading>
    <ClusterList />
    <Terminal args={['clusters']} />
  </>
);
