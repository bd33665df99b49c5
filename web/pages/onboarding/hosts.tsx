import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { go, link, linkHere, query, setQuery } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { readAgain } from '../../service/changes.ts';
import { useLive } from '../../service/live.ts';
import { umpire, type Discovery } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { printedKeysIn, verdictOn, type PrintedKey } from './fingerprints.ts';
import { hostIn } from './host-in.ts';
import { ComparedHosts, credentialFor, PasteKeys, type ComparedHost } from './host-keys.tsx';

interface HostsProps {
  readonly customerId: string;
  readonly arbiterId: string;
  readonly address: string;
  readonly sshPort: number;
  /** The id of the jump host that leads to the nodes. */
  readonly via: string | undefined;
  readonly way: ComponentChildren;
}

/** Not in the address: a link from somebody else must not vouch for a key. */
const usePasted = (key: string): [string, (text: string) => void] => {
  const [text, setText] = useState(sessionStorage.getItem(key) ?? '');
  useEffect(() => sessionStorage.setItem(key, text), [text]);
  return [text, setText];
};

interface Place {
  readonly address: string;
  readonly sshPort: number;
}

/** The further nodes that the user has named, as `address port,address port`. */
const placesIn = (text: string): Place[] =>
  [...text.matchAll(/([^\s,]+) (\d+)/g)].map(([, address = '', port]) => ({ address, sshPort: Number(port) }));

/** For a node that the first one cannot vouch for, or that has an address or a port of its own, such as a forwarded one. */
const NameNode = ({ others }: { others: string }) => (
  <Form<Place>
    fields={[
      { name: 'address', label: t('SSH address of that node') },
      { name: 'sshPort', label: t('SSH port'), type: 'number', value: 22 },
    ]}
    button={t('Add this node')}
    submit={({ address, sshPort }) =>
      setQuery({ others: [others, `${hostIn(address)} ${sshPort}`].filter(Boolean).join(',') })
    }
  />
);

/** Leaves out the nodes that nobody vouches for: their addresses may lead to another customer. */
const hostsIn = ({ nodes, findings }: Discovery, pasted: readonly PrintedKey[]): ComparedHost[] =>
  nodes
    .filter(({ nodeId }) => !findings.some((one) => one.code === 'node_not_vouched' && one.params['nodeId'] === nodeId))
    .map(({ name, address, hostKey: { fingerprint, status } }) => ({
      name: name ? `${name} (${address})` : address,
      presented: fingerprint,
      verdict: status === 'confirmed' ? { is: 'matches' } : verdictOn(fingerprint ?? '', name ?? '', pasted),
    }));

/** The first node tells Umpire about the others, but only once its own key matches. */
export const HostsStep = ({ customerId, arbiterId, address: host, sshPort, via, way }: HostsProps) => {
  const [text, setText] = usePasted(`keys ${customerId} ${host}`);
  const pasted = printedKeysIn(text);
  const { others = '' } = query();
  const otherNodes = placesIn(others);
  const { value: first, error } = useLive(async () => {
    const scan = async (place: Place) => ({ ...place, ...(await umpire.hostKeys.scan({ ...place, via })) });
    const [credential, scans] = await Promise.all([
      credentialFor(customerId),
      Promise.all([{ address: host, sshPort }, ...otherNodes].map(scan)),
    ]);
    return { credential, scans };
  }, [host, via, others]);
  const named: ComparedHost[] = (first?.scans ?? []).map(({ address, fingerprint }, at) => ({
    name: address,
    presented: fingerprint,
    verdict: verdictOn(fingerprint ?? '', at === 0 ? null : address, pasted),
  }));
  const mayAsk = named.length > otherNodes.length && named.every(({ verdict }) => verdict.is === 'matches');
  const request = { customerId, address: host, sshPort, via, otherNodes, credentialId: first?.credential.id };
  const discover = async (): Promise<Discovery> => {
    const hostKeys = named.flatMap(({ presented }) => presented ?? []);
    const listed = await umpire.clusters.discover({ ...request, hostKeys });
    const more = listed.nodes.flatMap(({ hostKey: { fingerprint, status } }) =>
      status !== 'confirmed' && fingerprint && pasted.some((key) => key.fingerprint === fingerprint)
        ? [fingerprint]
        : [],
    );
    // With their keys confirmed, the service can also tell the other nodes from their clones.
    return more.length > 0 ? umpire.clusters.discover({ ...request, hostKeys: [...hostKeys, ...more] }) : listed;
  };
  const found = useLive(async () => (mayAsk ? discover() : null), [mayAsk, others, pasted.length]);
  const discovery = mayAsk ? found.value : null;
  const hosts = discovery ? hostsIn(discovery, pasted) : named;
  const aboutHosts = (discovery?.findings ?? []).filter(({ code }) =>
    ['stranger_at_address', 'node_not_vouched', 'node_not_reached'].includes(code),
  );
  const lacksNode = aboutHosts.some(({ severity, code }) => severity === 'error' || code === 'node_not_reached');
  const allMatch = Boolean(discovery) && !lacksNode && hosts.every((one) => one.verdict.is === 'matches');
  const runOn = (discovery ? hosts.filter(({ presented }) => presented !== null) : named).map(({ name }) => name);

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
              label={t('Run this on {hosts}, as {user}', { hosts: runOn.join(', '), user: first.credential.user })}
              text={text}
              onInput={setText}
            />
            {(pasted.length > 0 || named.some(({ presented }) => presented === null)) && (
              <ComparedHosts hosts={hosts} />
            )}
            {mayAsk && !discovery && <Waiting error={found.error} />}
            <Findings
              of={[
                ...first.scans.map(({ finding }) => (finding?.code === 'jump_host_failed' ? finding : null)),
                ...aboutHosts,
              ]}
            />
            {lacksNode && <NameNode others={others} />}
          </>
        )}
        {allMatch ? (
          <Form button={t('Next: see the plan')} submit={register} />
        ) : (
          <div class="acts">
            <Action to={linkHere({ step: 'where', others: null })}>{t('Back')}</Action>
            <Action opens={readAgain}>{t('Check again')}</Action>
          </div>
        )}
      </div>
    </>
  );
};
