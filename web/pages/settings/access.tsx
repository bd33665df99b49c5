import { Action } from '../../parts/action.tsx';
import { ask, askToDelete, customerField, REASON } from '../../parts/form.tsx';
import { ShownOnce } from '../../parts/secret.tsx';
import { Section, When } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { isMsp } from '../../service/session.ts';
import { umpire, type NewRefusedSubject, type NewToken, type Token, type TokenRotation } from '../../service/umpire.ts';
import { day, listed } from '../../words/format.ts';
import { SCOPES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const addToken = (customerId: string | undefined): void =>
  ask<NewToken>(t('Token'), {
    fields: [
      { name: 'name', label: t('Name') },
      { name: 'scopes', label: t('May'), type: 'several', options: SCOPES, value: ['read'] },
      !customerId && customerField(),
      { name: 'expiresAt', label: t('Expires'), type: 'datetime-local', isOptional: true },
    ],
    submit: async (token) => <ShownOnce secret={(await umpire.tokens.create({ customerId, ...token })).token} />,
  });

const rotateToken = (token: Token): void =>
  ask<TokenRotation>(t('New secret'), {
    fields: [
      { name: 'overlapMinutes', label: t('Minutes for which the old one stays valid'), type: 'number', value: 60 },
    ],
    submit: async (body) => <ShownOnce secret={(await umpire.tokens.rotate(token, body)).token} />,
  });

export const Tokens = ({ customerId }: { customerId?: string }) => (
  <Section title={t('Tokens')} actions={<Action opens={() => addToken(customerId)}>{t('Add')}</Action>}>
    <List
      read={(page) => umpire.tokens.list({ customerId, ...page })}
      empty={t('Add a token for each person or program that needs access.')}
      columns={[
        [t('Name'), ({ name }) => name],
        [t('May'), ({ scopes }) => listed(scopes.map((scope) => SCOPES[scope]))],
        !customerId && [t('Customer'), ({ customerName }) => customerName ?? t('all customers'), 'wide'],
        [t('Last used'), ({ lastUsedAt }) => <When at={lastUsedAt} />, 'wide'],
        [t('Expires'), ({ expiresAt }) => <When at={expiresAt} as={day} />, 'wide'],
        [
          t('Actions'),
          (token) => (
            <>
              <Action opens={() => rotateToken(token)}>{t('New secret')}</Action>
              <Action opens={() => askToDelete(token.name, () => umpire.tokens.delete(token))}>{t('Delete')}</Action>
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);

const blockUser = (): void =>
  ask<NewRefusedSubject>(t('Blocked users'), {
    fields: [{ name: 'subject', label: t('Subject at the identity provider') }, REASON],
    submit: (user) => umpire.refusedSubjects.create(user),
  });

export const BlockedUsers = () =>
  isMsp() ? (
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
