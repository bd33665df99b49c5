import { useEffect, useState } from 'preact/hooks';
import { show } from '../parts/dialog.tsx';
import { Heading } from '../parts/heading.tsx';
import { withCustomer } from '../parts/links.tsx';
import { useOnce } from '../service/live.ts';
import { umpire, type Hit } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { go, link } from './address.ts';

const TYPES = { cluster: t('Cluster'), customer: t('Customer'), arbiter: t('Arbiter') };

const pageOf = ({ type, id }: Hit): string => `/${type}s/${id}`;

const find = async (q: string): Promise<Hit[]> => (q.trim() === '' ? [] : (await umpire.search.find({ q })).items);

const Hits = ({ hits, q }: { hits: Hit[] | undefined; q: string }) => (
  <div class="choices" role="status">
    {hits?.map((hit) => (
      <a href={pageOf(hit)}>
        <strong>{hit.type === 'cluster' ? withCustomer(hit, hit.name) : hit.name}</strong>
        <span class="soft">{TYPES[hit.type]}</span>
      </a>
    ))}
    {q !== '' && hits?.length === 0 && <p class="soft">{t('Nothing matches “{q}”.', { q })}</p>}
  </div>
);

const Search = () => {
  const [q, setQ] = useState('');
  const { value: hits } = useOnce(() => find(q), [q]);
  const openFirst = (event: Event): void => {
    event.preventDefault();
    void find(q).then(([first]) => first && go(pageOf(first)));
  };
  return (
    <form onSubmit={openFirst}>
      <input
        type="search"
        autofocus
        maxLength={200}
        aria-label={t('Find')}
        onInput={(event) => setQ(event.currentTarget.value)}
      />
      <Hits hits={hits} q={q} />
    </form>
  );
};

export const showSearch = (): void => show(t('Find a cluster, customer, node, address or ticket'), <Search />);

/** `/go/NAME` is a link that runbooks and wikis can write without knowing an id. */
export const GoPage = ({ id: q }: { id: string }) => {
  const { value: hits } = useOnce(() => find(q), [q]);
  useEffect(() => {
    const [only, other] = hits?.filter(({ match }) => match === 'exact' || hits.length === 1) ?? [];
    if (only && !other) go(pageOf(only), 'replaceState');
    // The list's filter also knows the states.
    if (hits?.length === 0) go(link('/clusters', { q }), 'replaceState');
  }, [hits]);
  return (
    <>
      <Heading title={q} />
      <Hits hits={hits} q={q} />
    </>
  );
};
