import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask, customerField, REASON } from '../../parts/form.tsx';
import { ShownOnce } from '../../parts/secret.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useOnce } from '../../service/live.ts';
import { isMsp, me } from '../../service/session.ts';
import { umpire, type NewRefusedSubject, type NewToken, type Token, type TokenRotation } from '../../service/umpire.ts';
import { day, dayAndTime, listed } from '../../words/format.ts';
import { SCOPES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const addToken = (customerId: string | undefined): void =>
  ask<NewToken>(t('Token'), {
    intro: t(
      'For approvals, a token counts as the person who created it. Only the first admin token can add separate people.',
    ),
    fields: [
      { name: 'name', label: t('Name') },
      { name: 'scopes', label: t('May'), type: 'several', options: SCOPES, value: ['read'] },
      !customerId && customerField(),
      { name: 'expiresAt', label: t('Expires'), type: 'datetime-local', isOptional: true },
    ],
    submit: async (token) => <ShownOnce secret={(await umpire.tokens.create({ customerId, ...token })).token} />,
  });

const rotateToken = (token: Token): void =>
  ask<TokenRotation>(`${token.name}: ${t('New secret')}`, {
    fields: [
      { name: 'overlapMinutes', label: t('Minutes for which the old one stays valid'), type: 'number', value: 60 },
    ],
    submit: async (body) => <ShownOnce secret={(await umpire.tokens.rotate(token, body)).token} />,
  });

interface Offer {
  readonly revokesSeen?: boolean;
}

const offerToRevoke = (isPerson: boolean): Field => ({
  name: 'revokesSeen',
  label: t('Also revoke the tokens that they created or rotated'),
  type: 'check',
  value: isPerson,
});

/** The caller's own token stays valid, or nobody might be left to replace the others. */
const revokeSeenBy = async (seenBy: string): Promise<void> => {
  for await (const token of umpire.tokens.all({ seenBy }))
    if (token.id !== me.value?.id) await umpire.tokens.delete(token);
};

export const NO_ACCESS = t('People and programs that use it will need a new token.');

const rightsOf = ({ scopes }: Token): string => listed(scopes.map((scope) => SCOPES[scope]));

/** Names can repeat. */
const fullNameOf = (token: Token): string => `${token.name} (${rightsOf(token)}; ${dayAndTime(token.createdAt)})`;

const deleteToken = (token: Token): void =>
  ask<Offer>(t('Delete {name}?', { name: fullNameOf(token) }), {
    intro: token.id === me.value?.id ? t('This is your own token. You are signed out at once.') : NO_ACCESS,
    fields: [token.origin !== 'boot' && offerToRevoke(token.origin === 'colleague')],
    button: t('Delete'),
    submit: async ({ revokesSeen }) => {
      if (revokesSeen) await revokeSeenBy(token.id);
      await umpire.tokens.delete(token);
    },
  });

const TokenName = ({ of: token }: { of: Token }) => (
  <>
    {token.name} {token.suspended && `(${t('Suspended since a restore')})`} {token.expired && <State is="expired" />}
    {token.keptBy && <small>{token.keptBy === 'last_admin' ? t('the last admin token') : 'UMPIRE_ADMIN_TOKEN'}</small>}
  </>
);

export const Tokens = ({ customerId }: { customerId?: string }) => (
  <Section title={t('Tokens')} class="stacked" actions={<Action opens={() => addToken(customerId)}>{t('Add')}</Action>}>
    <List
      read={(page) => umpire.tokens.list({ customerId, ...page })}
      empty={t('Add a token for each person or program that needs access.')}
      columns={[
        [t('Name'), (token) => <TokenName of={token} />],
        [t('May'), rightsOf],
        !customerId && [t('Customer'), ({ customerName }) => customerName ?? t('all customers')],
        [t('Last used'), ({ lastUsedAt }) => <When at={lastUsedAt} />, 'wide'],
        [t('Expires'), ({ expiresAt }) => <When at={expiresAt} as={day} />, 'wide'],
        [
          t('Actions'),
          (token) => (
            <>
              {token.keptBy !== 'token_of_environment' && !token.expired && (
                <Action opens={() => rotateToken(token)}>{t('New secret')}</Action>
              )}
              {!token.keptBy && <Action opens={() => deleteToken(token)}>{t('Delete')}</Action>}
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);

const blockUser = (): void =>
  ask<NewRefusedSubject & Offer>(t('Blocked users'), {
    fields: [{ name: 'subject', label: t('Subject at the identity provider') }, REASON, offerToRevoke(true)],
    submit: async ({ revokesSeen, ...user }) => {
      const { tokenId } = await umpire.refusedSubjects.create(user);
      if (revokesSeen) await revokeSeenBy(tokenId);
    },
  });

export const BlockedUsers = () =>
  useOnce(() => umpire.me.signIn(), []).value?.provider && isMsp() ? (
    <Section title={t('Blocked users')} actions={<Action opens={blockUser}>{t('Add')}</Action>}>
      <List
        read={umpire.refusedSubjects.list}
        empty={t('No user of the identity provider is blocked.')}
        columns={[
          [t('Who'), ({ subject }) => subject],
          [t('Reason'), ({ reason }) => reason],
          [
            t('Actions'),
            (user) => <Action run={() => umpire.refusedSubjects.delete(user)}>{t('Unblock')}</Action>,
            'actions',
          ],
        ]}
      />
    </Section>
  ) : null;
