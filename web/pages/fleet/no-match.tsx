import { linkHere } from '../../frame/address.ts';
import { useOnce } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const SHORTEST = 3;

/** A typo is rarely in the first letters, so this looks for a name that begins the same way. */
const similarTo = async (q: string): Promise<string | undefined> => {
  if (!/^[\p{L}\d][^\s:]*$/u.test(q)) return undefined;
  for (const length of new Set([q.length, q.length - 2, Math.ceil(q.length / 2)])) {
    if (length < SHORTEST) break;
    const { items } = await umpire.search.find({ q: q.slice(0, length), type: 'cluster' });
    // The name itself is right, and another filter hides it.
    if (length === q.length && items.length > 0) break;
    const hit = items.find(({ match, by }) => by === 'name' && match !== 'part');
    if (hit) return hit.name;
  }
  return undefined;
};

export const NoMatch = ({ q }: { q: string }) => {
  const { value: name } = useOnce(() => similarTo(q.trim()), [q]);
  return (
    <>
      {t('Nothing matches “{q}”.', { q })}{' '}
      {name && <a href={linkHere({ q: name })}>{t('Did you mean {name}?', { name })}</a>}{' '}
      <a href={linkHere({ q: null })}>{t('Clear the filter')}</a>
    </>
  );
};
