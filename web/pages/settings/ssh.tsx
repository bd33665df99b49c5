import { query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Copyable } from '../../parts/command.tsx';
import { Delete } from '../../parts/delete.tsx';
import { show } from '../../parts/dialog.tsx';
import type { Field } from '../../parts/field.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask, customerField } from '../../parts/form.tsx';
import { Chips, Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useFleet } from '../../service/fleet.tsx';
import { isMsp, may } from '../../service/session.ts';
import {
  umpire,
  type Credential,
  type CredentialChange,
  type HostKey,
  type NewCredential,
} from '../../service/umpire.ts';
import { hostLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { printedKeysIn, verdictOn } from '../onboarding/fingerprints.ts';
import { ComparedHosts, PRINT_FINGERPRINTS } from '../onboarding/host-keys.tsx';
import { UNUSED } from './jump-hosts.tsx';

const credentialFields = (credential?: Credential): (Field | false)[] => [
  { name: 'name', label: t('Name'), value: credential?.name },
  { name: 'user', label: t('User'), value: credential?.user ?? 'root' },
  {
    name: 'privateKey',
    label: t('Private key'),
    type: 'lines',
    isOptional: true,
    hint: credential ? undefined : t('Leave it empty, and Umpire creates one.'),
  },
  isMsp() &&
    !credential?.customerId && {
      name: 'isShared',
      label: t('Share it between all customers that have no key of their own'),
      type: 'check',
      value: credential?.isShared,
    },
];

const addCredential = (): void =>
  ask<NewCredential>(t('SSH key'), {
    fields: [...credentialFields(), customerField()],
    submit: async (values) => (
      <Copyable
        text={(await umpire.credentials.create(values.privateKey ? values : { ...values, generate: true })).publicKey}
      />
    ),
  });

const editCredential = (credential: Credential): void =>
  ask<Required<CredentialChange>>(credential.name, {
    fields: credentialFields(credential),
    submit: (_, change) => umpire.credentials.update(credential, change),
  });

const replaceKey = (credential: Credential): void =>
  ask(credential.name, {
    intro: t('Umpire installs a new key on every host, tests it, and then removes the old one.'),
    button: t('Replace'),
    submit: () => umpire.credentials.rotate(credential),
  });

const separateKeys = (): void =>
  ask(t('Give each customer its own key'), {
    intro: t('Umpire installs a new key on every host, tests it, and then removes the old one.'),
    button: t('Replace'),
    submit: async () => {
      const { findings } = await umpire.credentials.separate();
      return findings.length > 0 ? <Findings of={findings} /> : null;
    },
  });

const SharedKeys = () => {
  const finding = useFleet().value?.sharedKeys;
  if (!finding || !isMsp()) return null;
  return (
    <>
      <Findings of={[finding]} />
      <Action needs="admin" opens={separateKeys}>
        {t('Give each customer its own key')}
      </Action>
    </>
  );
};

export const Credentials = () => (
  <Section
    title={t('Umpire’s SSH keys')}
    actions={
      <Action needs="admin" opens={addCredential}>
        {t('Add')}
      </Action>
    }
  >
    <SharedKeys />
    <List
      read={umpire.credentials.list}
      empty={t('Umpire makes a key when you add the first arbiter.')}
      isUnlogged
      columns={[
        [
          t('Name'),
          ({ name, rotation }) => (
            <>
              {name} {rotation && <State is="running" />} <Findings of={rotation?.findings ?? []} />
            </>
          ),
        ],
        [t('User'), ({ user }) => user, 'wide'],
        [t('Customer'), ({ customerName, isShared }) => customerName ?? (isShared ? t('all customers') : '–'), 'wide'],
        [
          t('Actions'),
          (credential) => (
            <>
              <Action opens={() => show(credential.name, <Copyable text={credential.publicKey} />)}>
                {t('Public key')}
              </Action>
              {may('admin') && (isMsp() || credential.customerId !== null) && (
                <>
                  <Action opens={() => editCredential(credential)}>{t('Edit')}</Action>
                  {credential.rotation ? (
                    <Action run={() => umpire.credentials.cancelRotation(credential)}>{t('Stop and undo')}</Action>
                  ) : (
                    <Action opens={() => replaceKey(credential)}>{t('Replace')}</Action>
                  )}
                  {credential.canDelete && (
                    <Delete name={credential.name} means={UNUSED} run={() => umpire.credentials.delete(credential)} />
                  )}
                </>
              )}
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);

const confirmKey = (key: HostKey): void =>
  ask<{ printed: string }>(key.address, {
    intro: <Copyable text={PRINT_FINGERPRINTS} />,
    fields: [{ name: 'printed', label: t('Paste what it printed'), type: 'lines' }],
    button: t('Compare'),
    submit: async ({ printed }) => {
      const { fingerprint } = await umpire.hostKeys.scan({ address: key.address, sshPort: key.port, via: key.via });
      const verdict = verdictOn(fingerprint ?? '', null, printedKeysIn(printed));
      if (fingerprint && verdict.is === 'matches') return umpire.hostKeys.confirm(key, { fingerprint });
      return <ComparedHosts hosts={[{ name: key.address, presented: fingerprint, verdict }]} />;
    },
  });

export const HostKeys = () => (
  <Section
    title={t('Host keys')}
    actions={<Chips name="status" options={{ '': t('All'), unconfirmed: t('not confirmed') }} />}
  >
    <List
      read={(page) => umpire.hostKeys.list({ status: query()['status'] as HostKey['status'], ...page })}
      empty={t('No host key matches.')}
      keys={[query()]}
      step={20}
      columns={[
        [t('State'), ({ status, changedTo }) => <State is={changedTo ? 'differs' : status} />],
        [t('Address'), ({ address, port }) => hostLabel({ address, sshPort: port })],
        [t('Fingerprint of the host key'), ({ fingerprint }) => <code>{fingerprint}</code>, 'wide'],
        may('operate') && [
          t('Actions'),
          (key) => <Action opens={() => confirmKey(key)}>{t('Compare')}</Action>,
          'actions',
        ],
      ]}
    />
  </Section>
);
