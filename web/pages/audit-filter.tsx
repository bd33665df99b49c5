import { go, link, query, type Query } from '../frame/address.ts';
import { Action } from '../parts/action.tsx';
import { ask, customerField } from '../parts/form.tsx';
import { useOnce } from '../service/live.ts';
import { umpire, type AuditListData } from '../service/umpire.ts';
import { dayAndTime, fullNameOf, tokenLabel } from '../words/format.ts';
import { EVENT_WORDS } from '../words/service/events.ts';
import { say } from '../words/service/say.ts';
import { locale, t } from '../words/translate.ts';
import { localTime } from './settings/schedules.tsx';

export type AuditFilter = Pick<NonNullable<AuditListData['query']>, 'kind' | 'customerId' | 'tokenId' | 'from' | 'to'>;

export const auditFilter = (): AuditFilter => {
  const { kind, customerId, tokenId, from, to } = query();
  return { kind, customerId, tokenId, from, to } as AuditFilter;
};

const byName = (names: Iterable<readonly [string, string]>): Record<string, string> =>
  Object.fromEntries([...names].toSorted(([, one], [, other]) => one.localeCompare(other, locale)));

/** From the log, which every reader may see. It has revoked tokens too, and people who signed in, but only once they have acted. */
const readPeople = async ({ customerId, tokenId }: AuditFilter): Promise<Record<string, string>> => {
  const [created, ...acted] = await Promise.all([
    Array.fromAsync(umpire.audit.all({ kind: 'token.created', limit: 500 })),
    umpire.audit.activity({ customerId, limit: 500 }),
    ...(tokenId ? [umpire.audit.activity({ tokenId, limit: 1 })] : []),
  ]);
  const people = new Map(created.map(({ data }) => [String(data['tokenId']), tokenLabel(String(data['name']))]));
  for (const { actor } of acted.flatMap(({ items }) => items))
    if (actor.kind === 'token') people.set(actor.tokenId, fullNameOf(actor));
  return byName(people);
};

/** A deleted customer has only its id. */
const readCustomerName = async ({ customerId: id }: AuditFilter): Promise<string | undefined> =>
  id && (await umpire.customers.get(id).catch(() => ({ name: id }))).name;

export const changeFilter = async (): Promise<void> => {
  const filter = auditFilter();
  const [people, customerName] = await Promise.all([readPeople(filter), readCustomerName(filter)]);
  const kinds = byName(Object.entries(EVENT_WORDS).map(([kind, words]) => [kind, say(words, kind)]));
  const [from, to] = [filter.from, filter.to].map((time) => time && localTime(Date.parse(time)));
  const customer = customerField();
  ask<Query>(t('Filter'), {
    fields: [
      { name: 'kind', label: t('Event'), value: filter.kind, options: kinds, isOptional: true },
      { name: 'tokenId', label: t('Who'), value: filter.tokenId, options: people, isOptional: true },
      customer && {
        ...customer,
        chosen: filter.customerId ? { id: filter.customerId, name: customerName ?? '' } : undefined,
      },
      { name: 'from', label: t('From'), value: from, type: 'datetime-local', isOptional: true },
      { name: 'to', label: t('Until'), value: to, type: 'datetime-local', isOptional: true },
    ],
    button: t('Filter'),
    submit: (values) => go(link('/audit', { ...values, by: query()['by'] })),
  });
};

export const ActiveFilter = ({ filter }: { filter: AuditFilter }) => {
  const { kind, tokenId, customerId, from, to } = filter;
  const { value: people } = useOnce(async () => (tokenId ? readPeople(filter) : null), [tokenId]);
  const { value: customerName } = useOnce(() => readCustomerName(filter), [customerId]);
  const parts = [
    kind && say(EVENT_WORDS[kind], kind),
    tokenId && (people?.[tokenId] ?? '…'),
    customerId && (customerName ?? '…'),
    from && t('from {time}', { time: dayAndTime(from) }),
    to && t('until {time}', { time: dayAndTime(to) }),
  ].filter(Boolean);
  return parts.length === 0 ? null : (
    <p class="acts">
      <strong>{parts.join(' · ')}</strong>
      <Action to={link('/audit', { by: query()['by'] })}>{t('Clear')}</Action>
    </p>
  );
};
