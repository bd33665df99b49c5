import { Action } from '../../parts/action.tsx';
import { Section, When } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { tokenLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

/** Also those for a node that joins a cluster, which belong to no onboarding. */
export const OpenInvitations = ({ customerId }: { customerId: string | undefined }) => {
  const { value } = useLive(() => umpire.invitations.list({ customerId }), [customerId], { isUnlogged: true });
  const items = value?.items.filter(({ state }) => state === 'open') ?? [];
  if (items.length === 0) return null;
  return (
    <Section title={t('Invitation commands that still work')} hint={t('Hosts that have connected keep their tunnels.')}>
      {items.map((one) => (
        <p class="row" key={one.id}>
          <strong class="label">{one.customerName}</strong>
          <span class="soft">{tokenLabel(one.tokenName)}</span>
          <span>
            {t('{unused} of {all} unused, until', { unused: one.unusedLines, all: one.nodes })}{' '}
            <When at={one.expiresAt} />
          </span>
          {one.suspended && <strong>{t('Suspended since a restore')}</strong>}
          <Action run={() => umpire.invitations.delete(one)}>{t('Revoke')}</Action>
        </p>
      ))}
    </Section>
  );
};
