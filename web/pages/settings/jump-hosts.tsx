import type { ComponentChildren } from 'preact';
import { Action } from '../../parts/action.tsx';
import { Copyable } from '../../parts/command.tsx';
import { Delete } from '../../parts/delete.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask } from '../../parts/form.tsx';
import { hostFields } from '../../parts/host-forms.tsx';
import { Section } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { isMsp, may, me } from '../../service/session.ts';
import { umpire, type Credential, type JumpHost, type JumpHostChange, type NewJumpHost } from '../../service/umpire.ts';
import { hostLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { arbiterCredential, commandToAdd } from '../onboarding/host-keys.tsx';

export const UNUSED = t('No host uses it. Nothing changes on any host.');

const fieldsOf = (jumpHost?: JumpHost): Field[] => [
  { name: 'name', label: t('Name'), value: jumpHost?.name },
  ...hostFields(jumpHost),
];

type Entered = Omit<NewJumpHost, 'credentialId'> & { credentialId?: string };

const credentialOf = ({ credentialId, customerId }: Entered): Promise<Credential> => {
  if (credentialId) return umpire.credentials.get(credentialId);
  const owner = me.value?.customerId ?? customerId;
  return owner ? umpire.credentials.defaultFor({ customerId: owner }) : arbiterCredential();
};

const add = async (entered: Entered): Promise<ComponentChildren> => {
  const credential = await credentialOf(entered);
  const { name } = await umpire.jumpHosts.create({ ...entered, credentialId: credential.id });
  return (
    <div>
      <strong class="label">{t('Run this on {hosts}, as {user}', { hosts: name, user: credential.user })}</strong>
      <Copyable text={commandToAdd(credential)} />
    </div>
  );
};

const addJumpHost = (): void =>
  ask<Entered>(t('New jump host'), {
    fields: [
      ...fieldsOf(),
      isMsp() && {
        name: 'customerId',
        label: t('Customer'),
        type: 'customer',
        hint: t('Without a customer, it leads to arbiters.'),
        isOptional: true,
      },
    ],
    submit: add,
  });

const editJumpHost = (jumpHost: JumpHost): void =>
  ask<Required<JumpHostChange>>(jumpHost.name, {
    fields: fieldsOf(jumpHost),
    submit: (_, change) => umpire.jumpHosts.update(jumpHost, change),
  });

export const JumpHosts = () => (
  <Section
    title={t('Jump hosts')}
    actions={
      <Action needs="admin" opens={addJumpHost}>
        {t('New jump host')}
      </Action>
    }
  >
    <List
      read={umpire.jumpHosts.list}
      empty={t('A jump host is an SSH server through which Umpire reaches hosts in another network.')}
      columns={[
        [t('Name'), ({ name }) => name],
        [t('Address'), hostLabel, 'wide'],
        [t('Customer'), ({ customerName }) => customerName ?? t('Arbiters'), 'wide'],
        may('admin') && [
          t('Actions'),
          (jumpHost) => (
            <>
              <Action opens={() => editJumpHost(jumpHost)}>{t('Edit')}</Action>
              {jumpHost.canDelete && (
                <Delete name={jumpHost.name} means={UNUSED} run={() => umpire.jumpHosts.delete(jumpHost)} />
              )}
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);
