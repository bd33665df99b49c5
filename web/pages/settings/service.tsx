import { Action } from '../../parts/action.tsx';
import { LastBackup } from '../../parts/backup.tsx';
import { Delete } from '../../parts/delete.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { ask, Form, REASON } from '../../parts/form.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type NewFreeze } from '../../service/umpire.ts';
import { duration, HOUR_MS, listed, number } from '../../words/format.ts';
import { SCOPES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { NO_ACCESS } from './access.tsx';

export const Backups = () => {
  const { value: backups, error } = useLive(() => umpire.backups.get(), [], { isUnlogged: true });
  return (
    <Section
      title={t('Backups')}
      hint={
        backups?.everyHours && t('Umpire makes one every {time}.', { time: duration(backups.everyHours * HOUR_MS) })
      }
    >
      {backups ? <LastBackup of={backups} /> : <Waiting error={error} />}
    </Section>
  );
};

/** During a change freeze, the first reason would stay. The bar above the page ends it. */
export const FreezeSwitch = () => {
  const { value: freeze } = useLive(() => umpire.freeze.get(), []);
  if (freeze?.frozen) return null;
  return (
    <Section title={t('Start a change freeze')} hint={t('Jobs and renewals stop at once. Votes and alerts continue.')}>
      <Form<NewFreeze>
        fields={[REASON]}
        button={t('Start a change freeze')}
        submit={(asked) => umpire.freeze.set(asked)}
      />
    </Section>
  );
};

export const SealingKeys = () => {
  const { value: sealing, error } = useLive(() => umpire.sealing.get(), []);
  return (
    <Section
      title={t('Keys that encrypt the secrets')}
      actions={<Action run={() => umpire.sealing.rekey()}>{t('Encrypt everything with the current key')}</Action>}
    >
      {!sealing ? (
        <Waiting error={error} />
      ) : (
        <>
          <Findings of={sealing.findings} />
          <Table
            items={sealing.keys}
            columns={[
              [t('Name'), ({ id, role }) => <code>{`${id} (${role})`}</code>],
              [t('Secrets'), ({ sealed }) => number(sealed)],
            ]}
          />
        </>
      )}
    </Section>
  );
};

const compareHosts = (): void =>
  ask(t('Compare the records with the hosts'), {
    intro: t(
      'Do this after restoring a backup. It stops every job, allows no new one, signs everybody out, and suspends all tokens but the first admin token.',
    ),
    button: t('Compare'),
    submit: () => umpire.restore.compare(),
  });

const dropToken = async (id: string) => umpire.tokens.delete(await umpire.tokens.get(id));

export const Restores = () => {
  const { value: restore } = useLive(() => umpire.restore.get(), []);
  return (
    <Section
      title={t('After a restore')}
      actions={<Action opens={compareHosts}>{t('Compare the records with the hosts')}</Action>}
    >
      {restore && (
        <>
          <p>
            <State is={restore.comparedAt ? 'done' : 'running'} /> <When at={restore.comparedAt ?? restore.noticedAt} />
          </p>
          <Findings of={[...restore.unresolved, ...restore.adopted]} />
          {restore.suspendedTokens.map(({ id, name, scopes, customerName, clusterName }) => (
            <p class="row" key={id}>
              <strong class="label">{customerName ?? t('all customers')}</strong>
              <span>{name}</span>
              <span class="soft">{clusterName ?? listed(scopes.map((scope) => SCOPES[scope]))}</span>
              <span>{t('Suspended since a restore')}</span>
              <Action run={() => umpire.restore.keep({ ids: [id] })}>{t('Keep')}</Action>
              {scopes.length > 0 && <Delete name={name} means={NO_ACCESS} run={() => dropToken(id)} />}
            </p>
          ))}
          {restore.suspended.map(({ id, customerName, hostname, outsideAddress }) => (
            <p class="row" key={id}>
              <strong class="label">{customerName}</strong>
              <span>{hostname ?? t('Invitation command')}</span>
              <span class="soft">{outsideAddress}</span>
              <span>{t('Suspended since a restore')}</span>
              <Action run={() => umpire.restore.keep({ ids: [id] })}>{t('Keep')}</Action>
            </p>
          ))}
        </>
      )}
    </Section>
  );
};
