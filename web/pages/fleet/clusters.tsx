import { useState } from 'preact/hooks';
import { query, setQuery } from '../../frame/address.ts';
import { FILTER_EXAMPLE } from '../../frame/help.tsx';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Age, Chips } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List, type Column } from '../../parts/table.tsx';
import { Losses, Tally } from '../../parts/tally.tsx';
import { isMsp, may } from '../../service/session.ts';
import { staleCluster } from '../../service/stale.ts';
import { firstOf, umpire, type ClustersListData, type ClusterWithVote, type Page } from '../../service/umpire.ts';
import { CHANGE_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { planCampaign } from '../jobs/campaign.tsx';
import { Days } from './days.tsx';
import { NoMatch } from './no-match.tsx';

type Filter = NonNullable<ClustersListData['query']>;

const FILTERS = {
  '': t('All'),
  'not-ok': t('Need attention'),
  'in-maintenance': t('In maintenance'),
  registered: t('Not onboarded'),
};
const ORDERS = {
  name: t('by name'),
  trouble: t('by urgency'),
  customer: t('by customer'),
  since: t('by latest change'),
};

const filterInAddress = (): Filter => {
  const { q, state, sort = 'name', customerId, arbiterId } = query();
  return { filter: q, state, sort, customerId, arbiterId } as Filter;
};

const columns = (only: Filter = {}): (Column<ClusterWithVote> | false)[] => [
  [t('State'), ({ vote }) => <State is={vote?.state ?? 'registered'} />],
  [t('Cluster'), ({ id, name }) => <a href={`/clusters/${id}`}>{name}</a>],
  isMsp() && !only.customerId && [t('Customer'), ({ customerName }) => customerName, 'wide'],
  [t('Votes'), ({ vote, device }) => vote && <Tally votes={vote.votes} deviceVotes={device?.votes ?? 0} />],
  [t('Nodes it can lose'), ({ vote }) => vote && <Losses of={vote.lossesSurvived} />, 'wide'],
  [t('In this state for'), ({ vote }) => <Age of={vote?.since} />, 'wide'],
  [t('Last 30 days'), ({ id, vote }) => vote && <Days id={id} state={vote.state} />, 'wide'],
  isMsp() && [t('Arbiter'), ({ arbiterName }) => arbiterName, 'wide'],
];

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
    ({ id, name, vote }) =>
      vote && (
        <input
          type="checkbox"
          aria-label={t('Select {name}', { name })}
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
          <Action run={async () => select(await idsOf(filter))}>
            {t('Select all {n} that match this filter', { n: total })}
          </Action>
          <Action opens={() => planCampaign('rotation', { selector: { clusterIds: [...selected] } })}>
            {CHANGE_KINDS.rotation}…
          </Action>
          {isMsp() && (
            <Action opens={() => planCampaign('move', { selector: { clusterIds: [...selected] } })}>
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
        on={['vote', 'cluster']}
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
