import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask, askToDelete } from '../../parts/form.tsx';
import { hostFields } from '../../parts/host-forms.tsx';
import { Section } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { isMsp, may } from '../../service/session.ts';
import { umpire, type JumpHost, type JumpHostChange, type NewJumpHost } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const fieldsOf = (jumpHost?: JumpHost): Field[] => [
  { name: 'name', label: t('Name'), value: jumpHost?.name },
  ...hostFields(jumpHost).map((field) =>
    field.type === 'credential' && !jumpHost ? { ...field, isOptional: false } : field,
  ),
];

const addJumpHost = (): void =>
  ask<NewJumpHost>(t('New jump host'), {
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
    submit: (jumpHost) => umpire.jumpHosts.create(jumpHost),
  });

const editJumpHost = (jumpHost: JumpHost): void =>
  ask<JumpHostChange>(jumpHost.name, {
    fields: fieldsOf(jumpHost),
    submit: (change) => umpire.jumpHosts.update(jumpHost, change),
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
        [t('Address'), ({ address }) => address, 'wide'],
        [t('Customer'), ({ customerName }) => customerName ?? t('Arbiters'), 'wide'],
        may('admin') && [
          t('Actions'),
          (jumpHost) => (
            <>
              <Action opens={() => editJumpHost(jumpHost)}>{t('Edit')}</Action>
              <Action opens={() => askToDelete(jumpHost.name, () => umpire.jumpHosts.delete(jumpHost))}>
                {t('Delete')}
              </Action>
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);
