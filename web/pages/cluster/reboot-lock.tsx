import { Action } from '../../parts/action.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { Facts, Section } from '../../parts/section.tsx';
import { isMsp } from '../../service/session.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type RebootLock } from '../../service/umpire.ts';
import { dayAndTime, tokenLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

const stateOf = ({ state, nodeName: node, grantedAt, reboots }: RebootLock): string => {
  if (state === 'draining') return t('Umpire is draining {node}. It must not be updated yet.', { node });
  if (state === 'granted') return t('{node} may be updated. Umpire waits for the owner of the lock.', { node });
  if (grantedAt === null) return t('The lock was not granted. Umpire is undoing the drain of {node}.', { node });
  return reboots
    ? t('Umpire waits until {node} has rebooted, and its guests are back.', { node })
    : t('Umpire waits until {node} is ready, and its guests are back.', { node });
};

const Broken = ({ of: { findings, moved, stopped } }: { of: RebootLock }) => (
  <>
    <Findings of={findings} />
    <Facts
      rows={[
        [t('Guests to move back'), moved.map(({ id }) => id).join(', ')],
        [t('Guests to start'), stopped.map(({ id }) => id).join(', ')],
      ]}
    />
  </>
);

const askToBreak = (lock: RebootLock): void =>
  ask(t('Break the reboot lock'), {
    intro: t(
      'This stops no command of its owner. If {node} still reboots while another node is updated, the cluster stops. Umpire will not bring its guests back, or end its maintenance mode.',
      { node: lock.nodeName },
    ),
    button: t('Break the reboot lock'),
    submit: async () => <Broken of={await umpire.rebootLocks.break(lock)} />,
  });

export const LockSection = ({ lock, isStale }: { lock: RebootLock; isStale: boolean }) => {
  const isOverdue = Date.parse(lock.dueAt) < serviceNow();
  const due = dayAndTime(lock.dueAt);
  const token = tokenLabel(lock.tokenName);
  const owner = lock.owner && lock.tokenName ? `${lock.owner} (${token})` : (lock.owner ?? token);
  // A customer does not see the name of the provider's token, and cannot break its lock.
  const mayBreak = isMsp() || lock.tokenName !== null;
  return (
    <Section
      title={t('{node} has the reboot lock', { node: lock.nodeName })}
      hint={t('Do not update or reboot another node.')}
      tone={isOverdue ? 'risk' : 'busy'}
      actions={
        mayBreak && (
          <Action needs="operate" opens={() => askToBreak(lock)}>
            {t('Break…')}
          </Action>
        )
      }
    >
      <p role="status">{isStale ? t('Its state is not known at the moment.') : stateOf(lock)}</p>
      <p class="soft">
        {t('Held by {owner} since {time}.', { owner, time: dayAndTime(lock.createdAt) })}{' '}
        {isOverdue ? t('Overdue since {time}.', { time: due }) : t('Expected to end by {time}.', { time: due })}
      </p>
      <Findings of={lock.findings} />
    </Section>
  );
};
