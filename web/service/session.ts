import { effect, signal } from '@preact/signals';
import { clientWith, timesTurnedAway, umpire, UmpireError, type Me } from './umpire.ts';

export type Scope = Me['can'][number];

export const me = signal<Me | null>(null);
/** Why the sign-in page is shown, if not simply because nobody is signed in. */
export const whySignedOut = signal<string | null>(null);

export const may = (scope: Scope): boolean => me.value?.can.includes(scope) ?? false;

/** Whether the token covers all customers. A customer's token sees nothing of what belongs to the MSP. */
export const isMsp = (): boolean => me.value?.customerId === null;

export const signInWith = async (token: string): Promise<void> => {
  await clientWith(token).me.openSession();
  me.value = await umpire.me.get();
};

export const providerLink = (): string =>
  `/session/login?${new URLSearchParams({ to: location.pathname + location.search })}`;

export const signOut = async (): Promise<void> => {
  await umpire.me.closeSession();
  sessionStorage.clear();
  location.assign('/');
};

const signInByLink = async (code: string): Promise<void> => {
  await umpire.me.useLink({ code });
  me.value = await umpire.me.get();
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
    me.value = await umpire.me.get();
  } catch (thrown) {
    if (code) await signInByLink(code).catch(() => (whySignedOut.value = 'link_expired'));
    else if (token) await signInWith(token).catch(() => (whySignedOut.value = 'token_invalid'));
    else if (thrown instanceof UmpireError && thrown.code !== 'unauthorized') whySignedOut.value ??= thrown.code;
  }
};

// A link that is pasted into an open tab differs only in its fragment, so the page is not loaded again.
addEventListener('hashchange', () => void (location.hash.startsWith('#link=') && resumeSession()));

effect(() => {
  if (timesTurnedAway.value === 0 || me.peek() === null) return;
  whySignedOut.value = 'session_ended';
  me.value = null;
});
