import { useEffect } from 'preact/hooks';
import { Heading } from '../parts/heading.tsx';
import { Tally } from '../parts/tally.tsx';
import { useOnce } from '../service/live.ts';
import { providerLink, resumeSession, signInWith, whySignedOut } from '../service/session.ts';
import { silentSince, umpire, UmpireError, Unreachable } from '../service/umpire.ts';
import { t } from '../words/translate.ts';

const REASONS: Readonly<Record<string, string>> = {
  session_ended: t('Your session has ended. Sign in again to continue here.'),
  token_invalid: t('Umpire does not accept this token. It may be incomplete, expired or revoked.'),
  token_suspended: t('This token is suspended. Run “sudo umpire tokens keep” on Umpire’s server.'),
  link_expired: t('This link was already used, or has expired. Run “umpire open” for a new one.'),
  locked_out: t('Too many wrong tokens came from your network. Try again in a few minutes.'),
  sign_in_expired: t('The sign-in took too long. Try again.'),
  sign_in_refused: t('The identity provider refused the sign-in.'),
  oidc_unavailable: t('The identity provider does not answer. Signing in with a token still works.'),
  oidc_no_group: t('None of your groups has access to Umpire. Ask an administrator.'),
  oidc_too_many_groups: t('Entra ID left your groups out, because you have too many. Ask an administrator.'),
  subject_refused: t('An administrator has blocked your access.'),
  unreachable: t('Umpire does not answer. The votes continue without it.'),
};

/** By the kind of the provider's error. */
const REMEDIES: Readonly<Record<string, string>> = {
  account: t('Unless the sign-in was cancelled, an administrator must let this account use Umpire at the provider.'),
  scope: t('An administrator must give Umpire’s client these scopes at the provider.'),
  client: t(
    'An administrator must check the client id and its secret, and that the client may use this kind of sign-in.',
  ),
  passing: t('Try again.'),
  other: t('If it happens again, an administrator must check the client’s settings at the provider.'),
};

interface Details {
  readonly arrived?: string[];
  readonly mapped?: string[];
  readonly said?: string;
  readonly kind?: string;
}

/** The service leaves them in a cookie when it refuses a sign-in. */
const details = (): Details => {
  const [, kept = '{}'] = /(?:^|; )umpire_refusal=([^;]+)/.exec(document.cookie) ?? [];
  return JSON.parse(decodeURIComponent(kept)) as Details;
};

const Groups = () => {
  const { arrived, mapped } = details();
  if (!arrived || !mapped) return null;
  const names = { arrived: arrived.join(', ') || '–', mapped: mapped.join(', ') || '–' };
  return <small>{t('Your groups: {arrived}. Groups with access: {mapped}.', names)}</small>;
};

const ProviderError = () => {
  const { said, kind } = details();
  if (!kind) return null;
  return (
    <small>
      {said && t('It says: “{said}”.', { said })} {REMEDIES[kind]}
    </small>
  );
};

const reasonFor = (thrown: unknown): string => {
  if (thrown instanceof Unreachable) return 'unreachable';
  if (!(thrown instanceof UmpireError)) return 'token_invalid';
  return thrown.status !== 401 || thrown.code === 'token_suspended' ? thrown.code : 'token_invalid';
};

const signIn = (event: SubmitEvent): void => {
  event.preventDefault();
  const token = new FormData(event.currentTarget as HTMLFormElement).get('token') as string;
  signInWith(token.trim().replace(/^bearer\s+/i, '')).catch(
    (thrown: unknown) => (whySignedOut.value = reasonFor(thrown)),
  );
};

export const SignIn = () => {
  const provider = useOnce(() => umpire.me.signIn(), []).value?.provider;
  const why = silentSince.value === null ? whySignedOut.value : 'unreachable';
  // The page may have been opened with a valid session while the service was down.
  useEffect(() => void (why === null && resumeSession()), [why]);
  return (
    <main class="sign-in">
      <p class="brand">
        <Tally votes={{ expected: 3, total: 3, quorum: 2, qdevice: 1 }} deviceVotes={1} /> Umpire
      </p>
      <form class="sheet section" onSubmit={signIn}>
        <Heading title={t('Sign in')} />
        {why && (
          <p class="sheet call risk failure" role="alert">
            {Object.hasOwn(REASONS, why) ? REASONS[why] : t('The sign-in failed. Umpire’s log says why.')}
            {why === 'oidc_no_group' && <Groups />}
            {why === 'sign_in_refused' && <ProviderError />}
          </p>
        )}
        {provider && (
          <>
            <a class="button primary" href={providerLink()}>
              {t('Continue with {name}', { name: new URL(provider.issuer).hostname })}
            </a>
            <p class="or">{t('or')}</p>
          </>
        )}
        <label>
          <strong>{t('Token')}</strong>
          <input
            name="token"
            class="mono"
            type="password"
            required
            autofocus
            placeholder="ump_…"
            autocomplete="current-password"
          />
        </label>
        <button class={provider ? '' : 'primary'}>{t('Sign in with the token')}</button>
      </form>
      <p>
        {t('No token? Run “umpire open” on Umpire’s server, with sudo if it asks. It prints a link that signs you in.')}
      </p>
      <p>{t('An administrator can also give you a token, with “umpire colleagues add”.')}</p>
    </main>
  );
};
