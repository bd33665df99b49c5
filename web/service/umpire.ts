import { signal } from '@preact/signals';
import { Umpire } from '../../client/umpire.ts';
import { noteServiceTime, serviceNow } from './time.ts';

export * from '../../client/umpire.ts';

/** When the service last answered, if it does not now. */
export const silentSince = signal<number | null>(null);
/** Counts the answers which said that we are not signed in. */
export const timesTurnedAway = signal(0);

let heardAt = serviceNow();
let refillSeconds = 0;

/** All pages with this token share its limit of requests. An empty one takes a minute to refill, so half of it is used. */
export const areRequestsScarce = (): boolean => refillSeconds > 30;

export const noteSilence = (): void => {
  silentSince.value ??= heardAt;
};

const watchedFetch: typeof fetch = async (url, request) => {
  const response = await fetch(url, { ...request, cache: 'no-store' });
  // A proxy can answer in place of a service that is down.
  if (response.status >= 502) return response;
  noteServiceTime(response.headers.get('Date'));
  refillSeconds = Number(response.headers.get('RateLimit')?.split(';t=')[1] ?? refillSeconds);
  heardAt = serviceNow();
  silentSince.value = null;
  if (response.status === 401) timesTurnedAway.value += 1;
  return response;
};

/** Pages ask again by themselves, so the client does not. */
export const clientWith = (token?: string): Umpire =>
  new Umpire({ url: location.origin, token, retries: 0, fetch: watchedFetch });

export const umpire = clientWith();

export interface Page<Item> {
  readonly items: Item[];
  readonly nextCursor: string | null;
  readonly total?: number;
}
export type ReadPage<Item> = (page: { limit: number; cursor?: string }) => Promise<Page<Item>>;

const LARGEST_PAGE = 500;

/** The beginning of a list, in as few requests as possible. */
export const firstOf = async <Item>(count: number, read: ReadPage<Item>): Promise<Page<Item>> => {
  let page = await read({ limit: Math.min(count, LARGEST_PAGE) });
  while (page.nextCursor !== null && page.items.length < count) {
    const next = await read({ limit: Math.min(count - page.items.length, LARGEST_PAGE), cursor: page.nextCursor });
    page = { ...next, items: [...page.items, ...next.items] };
  }
  return page;
};
