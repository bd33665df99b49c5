import { Action } from '../../parts/action.tsx';
import { ask } from '../../parts/form.tsx';
import { Section, When } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Invitation } from '../../service/umpire.ts';
import { tokenLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

export const COMMANDS_END = t('Its unused commands stop working. Hosts that have connected keep their tunnels.');

const askToRevoke = (invitation: Invitation): void =>
  ask(t('Revoke the invitation of {name}?', { name: invitation.customerName }), {
    intro: COMMANDS_END,
    button: t('Revoke'),
    submit: () => umpire.invitations.delete(invitation),
  });

/** Also those for a node that joins a cluster, which belong to no onboarding. @param only the ids of those to show */
export const OpenInvitations = ({ customerId, only }: { customerId: string | undefined; only?: string[] }) => {
  const { value } = useLive(() => umpire.invitations.list({ customerId }), [customerId], { isUnlogged: true });
  const items = value?.items.filter(({ id, state }) => state === 'open' && (only?.includes(id) ?? true)) ?? [];
  if (items.length === 0) return null;
  return (
    <Section title={t('Invitation commands that still work')}>
      {items.map((one) => (
        <p class="row" key={one.id}>
          <strong class="label">{one.customerName}</strong>
          <span class="soft">{tokenLabel(one.tokenName)}</span>
          <span>
            {t('{unused} of {all} unused, until', { unused: one.unusedLines, all: one.nodes })}{' '}
            <When at={one.expiresAt} />
          </span>
          {one.suspended && <strong>{t('Suspended since a restore')}</strong>}
          <Action opens={() => askToRevoke(one)}>{t('Revoke')}</Action>
        </p>
      ))}
    </Section>
  );
};
