import { useState } from 'preact/hooks';
import { go } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { useOnce } from '../../service/live.ts';
import { isMsp, may } from '../../service/session.ts';
import { umpire, type Arbiter } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { printedKeysIn, verdictOn } from '../onboarding/fingerprints.ts';
import { hostIn } from '../onboarding/host-in.ts';
import { arbiterCredential, ComparedHosts, PasteKeys, type ComparedHost } from '../onboarding/host-keys.tsx';
import { voteAddressField } from './vote-address-field.ts';

type ArbiterValues = Pick<Arbiter, 'address' | 'sshPort' | 'isolation'> & {
  name?: string;
  voteAddress?: string;
  standbyFor?: string;
};

const ISOLATIONS = { 'per-customer': t('one for each customer'), shared: t('one for all customers') };

export const NewArbiterForm = ({ title, onAdded }: { title: string; onAdded: (arbiter: Arbiter) => void }) => {
  const { value: credential, error } = useOnce(arbiterCredential, []);
  const [text, setText] = useState('');
  const [refused, setRefused] = useState<ComparedHost | null>(null);
  if (!may('admin') || !isMsp()) return <Heading title={t('An administrator has to add an arbiter first')} />;

  const add = async ({ sshPort, ...values }: ArbiterValues): Promise<void> => {
    setRefused(null);
    const host = hostIn(values.address);
    const { fingerprint } = await umpire.hostKeys.scan({ address: host, sshPort });
    const verdict = verdictOn(fingerprint ?? '', null, printedKeysIn(text));
    if (fingerprint === null || verdict.is !== 'matches')
      return setRefused({ name: host, presented: fingerprint, verdict });
    const name = values.name ?? (printedKeysIn(text).find((key) => key.fingerprint === fingerprint)?.host || host);
    onAdded(
      await umpire.arbiters.create({
        ...values,
        name,
        address: host,
        voteAddress: values.voteAddress && hostIn(values.voteAddress),
        sshPort,
        hostKeyFingerprint: fingerprint,
        credentialId: credential?.id ?? '',
      }),
    );
  };

  return (
    <>
      <Heading
        title={title}
        lead={t(
          'A small Debian 12 or 13 machine outside your customers’ sites, with 1 core and 512 MB. Not a Proxmox VE node.',
        )}
      />
      <div class="sheet section form">
        {!credential ? (
          <Waiting error={error} />
        ) : (
          <Form<ArbiterValues>
            fields={[
              {
                name: 'address',
                label: t('Address of the machine'),
                hint: t('Your customers’ nodes connect to it, so choose one that will not change.'),
              },
            ]}
            rarely={[
              { name: 'name', label: t('Name'), isOptional: true },
              voteAddressField(),
              { name: 'sshPort', label: t('SSH port'), type: 'number', value: 22 },
              { name: 'isolation', label: t('qnetd'), options: ISOLATIONS },
              { name: 'standbyFor', label: t('Standby for'), type: 'arbiter', isOptional: true },
            ]}
            button={t('Add the arbiter')}
            submit={add}
          >
            <PasteKeys
              credential={credential}
              label={t('Run this on the machine, as {user}', { user: credential.user })}
              text={text}
              onInput={setText}
            />
            {refused && <ComparedHosts hosts={[refused]} />}
          </Form>
        )}
      </div>
    </>
  );
};

export const NewArbiterPage = () => (
  <NewArbiterForm title={t('Add an arbiter')} onAdded={({ id }) => go(`/arbiters/${id}`)} />
);
