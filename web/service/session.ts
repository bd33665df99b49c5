import { effect, signal } from '@preact/signals';
import { EVERY_MS } from './pace.ts';
import { clientWith, timesTurnedAway, umpire, UmpireError, type Me } from './umpire.ts';

export type Scope = Me['can'][number];

/*
 * A page belongs to the first person who is signed in on it. When that ends, the page is loaded again, so that nothing that it holds
 * reaches the next person.
 */
export const me = signal<Me | null>(null);
/** The page shows nothing any more, and is being replaced. */
export const isDiscarded = signal(false);
/** Why the sign-in page is shown, if not simply because nobody is signed in. */
export const whySignedOut = signal<string | null>(null);

export const may = (scope: Scope): boolean => me.value?.can.includes(scope) ?? false;

/** Whether the token covers all customers. A customer's token sees nothing of what belongs to the MSP. */
export const isMsp = (): boolean => me.value?.customerId === null;

/** All tabs share the cookie, so they tell each other whose it has become: an owner, or null. */
const tabs = new BroadcastChannel('umpire-session');

/** Several people can hold the first admin token. */
const ownerOf = ({ id, name }: Me): string => `${id} ${name}`;

/** @param address by default the present one */
const discardPage = (address?: string): void => {
  if (isDiscarded.peek()) return;
  isDiscarded.value = true;
  if (address) history.replaceState(null, '', address);
  location.reload();
};

const endSession = (address = `${location.pathname}${location.search}#failed=session_ended`): void => {
  if (me.peek() === null) return;
  sessionStorage.clear();
  discardPage(address);
};

const endUnlessOwnedBy = (owner: string | null): void => {
  const present = me.peek();
  if (present && ownerOf(present) !== owner) endSession();
};

const enter = async (): Promise<void> => {
  const person = await umpire.me.get();
  const owner = ownerOf(person);
  if (me.peek()) return endUnlessOwnedBy(owner);
  tabs.postMessage(owner);
  // The drafts outlive the page, and the session may have changed hands while the tab was on another site.
  if (sessionStorage.getItem('owner') !== owner) sessionStorage.clear();
  sessionStorage.setItem('owner', owner);
  me.value = person;
};

export const signInWith = async (token: string): Promise<void> => {
  await clientWith(token).me.openSession();
  await enter();
};

export const providerLink = (): string =>
  `/session/login?${new URLSearchParams({ to: location.pathname + location.search })}`;

export const signOut = async (): Promise<void> => {
  await umpire.me.closeSession();
  tabs.postMessage(null);
  endSession('/');
};

const signInByLink = async (code: string): Promise<void> => {
  await umpire.me.useLink({ code });
  await enter();
};

/** Continues with the cookie. A code or a token in the fragment of a link never replaces a session that exists. */
export const resumeSession = async (): Promise<void> => {
  const fragment = new URLSearchParams(location.hash.slice(1));
  const code = fragment.get('link');
  const token = fragment.get('token');
  const failure = fragment.get('failed');
  if (code ?? token ?? failure) history.replaceState(null, '', location.pathname + location.search);
  whySignedOut.value = failure;
  try {
    await enter();
  } catch (thrown) {
    if (code) await signInByLink(code).catch(() => (whySignedOut.value = 'link_expired'));
    else if (token) await signInWith(token).catch(() => (whySignedOut.value = 'token_invalid'));
    else if (thrown instanceof UmpireError && thrown.code !== 'unauthorized') whySignedOut.value ??= thrown.code;
  }
};

/** Notices what no other tab and no other request tells: a blocked user, or a cookie that was replaced outside the dashboard. */
const checkSession = async (): Promise<void> => {
  if (me.peek() === null) return;
  await enter().catch((thrown: unknown) => thrown instanceof UmpireError && thrown.status === 403 && endSession());
};

effect(() => void (timesTurnedAway.value > 0 && endSession()));
tabs.onmessage = ({ data }: MessageEvent<string | null>) => endUnlessOwnedBy(data);
setInterval(() => void checkSession(), EVERY_MS);

// A link that is pasted into an open tab differs only in its fragment, so the browser does not load the page again.
addEventListener('hashchange', () => void (location.hash.startsWith('#link=') && discardPage()));

// The browser may keep a page for its Back button, where it would miss the end of its session.
addEventListener('pagehide', ({ persisted }) => void (persisted && (isDiscarded.value = true)));
addEventListener('pageshow', ({ persisted }) => void (persisted && location.reload()));
