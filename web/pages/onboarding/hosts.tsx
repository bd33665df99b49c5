import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { go, link } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { readAgain } from '../../service/changes.ts';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { printedKeysIn, verdictOn } from './fingerprints.ts';
import { ComparedHosts, credentialFor, PasteKeys, type ComparedHost } from './host-keys.tsx';

interface HostsProps {
  readonly customerId: string;
  readonly arbiterId: string;
  readonly address: string;
  readonly sshPort: number;
  readonly way: ComponentChildren;
}

/** Not in the address: a link from somebody else must not vouch for a key. */
const usePasted = (key: string): [string, (text: string) => void] => {
  const [text, setText] = useState(sessionStorage.getItem(key) ?? '');
  useEffect(() => sessionStorage.setItem(key, text), [text]);
  return [text, setText];
};

/** The first node tells Umpire about the others, but only once its own key matches. */
export const HostsStep = ({ customerId, arbiterId, address: host, sshPort, way }: HostsProps) => {
  const [text, setText] = usePasted(`keys ${customerId} ${host}`);
  const pasted = printedKeysIn(text);
  const { value: first, error } = useLive(async () => {
    const [credential, { fingerprint }] = await Promise.all([
      credentialFor(customerId),
      umpire.hostKeys.scan({ address: host, sshPort }),
    ]);
    return { credential, fingerprint };
  }, [host]);
  const verdict = verdictOn(first?.fingerprint ?? '', null, pasted);
  const request = { customerId, address: host, sshPort, credentialId: first?.credential.id };
  const found = useLive(
    async () =>
      verdict.is === 'matches' ? umpire.clusters.discover({ ...request, hostKeys: [first?.fingerprint ?? ''] }) : null,
    [verdict.is],
  );
  const discovery = verdict.is === 'matches' ? found.value : null;
  const hosts: ComparedHost[] = discovery?.nodes.map(({ name, address: at, hostKey: { fingerprint, status } }) => ({
    name: name ? `${name} (${at})` : at,
    presented: fingerprint,
    verdict: status === 'confirmed' ? { is: 'matches' } : verdictOn(fingerprint ?? '', name ?? '', pasted),
  })) ?? [{ name: host, presented: first?.fingerprint ?? null, verdict }];
  const allMatch = Boolean(discovery) && hosts.every((one) => one.verdict.is === 'matches');

  const register = async (): Promise<void> => {
    const known = discovery?.findings.find(({ code }) => code === 'node_in_two_clusters')?.params['clusterId'];
    if (typeof known === 'string') return go(`/clusters/${known}`);
    const { id } = await umpire.clusters.create({
      ...request,
      arbiterId,
      hostKeys: hosts.flatMap(({ presented }) => presented ?? []),
    });
    go(link('/onboard', { clusterId: id }), 'replaceState');
  };

  return (
    <>
      <Heading
        name={discovery?.name}
        title={allMatch ? t('These are the right hosts') : t('Are these the right hosts?')}
        lead={t('Umpire logs in only where the host key matches.')}
      />
      {way}
      <div class="sheet section form">
        {!first ? (
          <Waiting error={error} />
        ) : (
          <>
            <PasteKeys
              credential={first.credential}
              label={t('Run this on every node, as {user}', { user: first.credential.user })}
              text={text}
              onInput={setText}
            />
            {(pasted.length > 0 || first.fingerprint === null) && <ComparedHosts hosts={hosts} />}
            {verdict.is === 'matches' && !discovery && <Waiting error={found.error} />}
          </>
        )}
        {allMatch ? (
          <Form button={t('Next: see the plan')} submit={register} />
        ) : (
          <div class="acts">
            <Action to={link('/onboard', { customerId })}>{t('Back')}</Action>
            <Action opens={readAgain}>{t('Check again')}</Action>
          </div>
        )}
      </div>
    </>
  );
};
