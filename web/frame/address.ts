import { signal } from '@preact/signals';

/** Everything that a page shows follows from its address, so that it can be sent to a colleague. */
export const address = signal(new URL(location.href));

export type Query = Readonly<Record<string, string | null | undefined>>;

export const query = (): Readonly<Record<string, string | undefined>> => Object.fromEntries(address.value.searchParams);

/** Leaves out empty values. */
export const link = (path: string, values: Query): string => {
  const search = new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value ? [[name, value]] : [])));
  return search.size === 0 ? path : `${path}?${search}`;
};

/** This page, with some values changed. */
export const linkHere = (values: Query): string => link(address.value.pathname, { ...query(), ...values });

/** Whether the address comes from the browser's Back or Forward, which one key or swipe can trigger. */
export let isFromHistory = false;

export const go = (to: string, how: 'pushState' | 'replaceState' = 'pushState'): void => {
  const before = location.pathname;
  history[how](null, '', to);
  isFromHistory = false;
  address.value = new URL(location.href);
  if (location.pathname !== before) scrollTo(0, 0);
};

export const setQuery = (values: Query): void => go(linkHere(values), 'replaceState');

const OF_THE_SERVICE = /^\/(v1|docs|session|cli|manual)\b/;

export const followLinks = (): void => {
  addEventListener('popstate', () => {
    isFromHistory = true;
    address.value = new URL(location.href);
  });
  addEventListener('click', (event) => {
    const to = (event.target as Element).closest('a')?.getAttribute('href');
    const isPlainClick = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
    if (!to?.startsWith('/') || OF_THE_SERVICE.test(to) || !isPlainClick) return;
    event.preventDefault();
    go(to);
  });
};
