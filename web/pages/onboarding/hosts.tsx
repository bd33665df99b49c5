import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { go, link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Blocked, Findings, Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { readAgain } from '../../service/changes.ts';
import { useOnce } from '../../service/live.ts';
import { umpire, type Onboarding } from '../../service/umpire.ts';
import { hostLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { printedKeysIn, verdictOn, type PrintedKey } from './fingerprints.ts';
import { hostIn } from './host-in.ts';
import { ComparedHosts, PasteKeys, type ComparedHost } from './host-keys.tsx';

type NodeAddress = Pick<Onboarding['namedNodes'][number], 'address' | 'sshPort'>;

const UNFOUND = ['node_not_vouched', 'node_not_reached'];

/** Not in the address: a link from somebody else must not vouch for a key. */
const usePasted = (key: string): [string, (text: string) => void] => {
  const [text, setText] = useState(sessionStorage.getItem(key) ?? '');
  useEffect(() => sessionStorage.setItem(key, text), [text]);
  return [text, setText];
};

/** Confirms each key that the service asks about and the user has pasted. The first node's key makes it ask about the others. */
const discover = async (id: string, pasted: readonly PrintedKey[], hostKeys: string[] = []): Promise<Onboarding> => {
  const onboarding = await umpire.onboardings.continue(id, { hostKeys, stopAfter: 'discovery' });
  const matching = onboarding.unconfirmedKeys
    .map(({ fingerprint }) => fingerprint)
    .filter((asked) => !hostKeys.includes(asked) && pasted.some(({ fingerprint }) => fingerprint === asked));
  return matching.length > 0 ? discover(id, pasted, [...new Set([...hostKeys, ...matching])]) : onboarding;
};

const leaveIfRegistered = (onboarding: Onboarding): Onboarding => {
  const { id, clusterId, stage } = onboarding;
  if (clusterId !== null && query()['id'] === id)
    go(stage === 'done' ? `/clusters/${clusterId}` : link('/onboard', { clusterId }), 'replaceState');
  return onboarding;
};

const register = async (id: string): Promise<void> => {
  const { clusterId, findings } = leaveIfRegistered(
    await umpire.onboardings.continue(id, { stopAfter: 'registration' }),
  );
  if (clusterId === null) throw new Blocked(findings);
};

/** For a node that the first one cannot vouch for, or that has an address or a port of its own, such as a forwarded one. */
const NameNode = ({ onboarding: { id, namedNodes } }: { onboarding: Onboarding }) => (
  <Form<NodeAddress>
    fields={[
      { name: 'address', label: t('SSH address of that node') },
      { name: 'sshPort', label: t('SSH port'), type: 'number', value: 22 },
    ]}
    button={t('Add this node')}
    submit={({ address, sshPort }) =>
      umpire.onboardings.continue(id, {
        nodes: [...namedNodes, { address: hostIn(address), sshPort }],
        stopAfter: 'discovery',
      })
    }
  />
);

/** Leaves out the nodes that nobody vouches for: their addresses may lead to another customer. */
const hostsIn = ({ name, nodes, unconfirmedKeys }: Onboarding, pasted: readonly PrintedKey[]): ComparedHost[] => {
  if (name === null)
    return unconfirmedKeys.map(({ fingerprint, ...place }) => ({
      name: hostLabel(place),
      presented: fingerprint,
      verdict: verdictOn(fingerprint, nodes.length === 1 ? null : place.address, pasted),
    }));
  return nodes.flatMap(({ fingerprint, confirmed, ...node }): ComparedHost[] => {
    if (fingerprint === null) return [];
    const verdict = confirmed ? { is: 'matches' as const } : verdictOn(fingerprint, node.name ?? '', pasted);
    return [
      { name: node.name ? `${node.name} (${hostLabel(node)})` : hostLabel(node), presented: fingerprint, verdict },
    ];
  });
};

const linkBack = ({ customerId, customerName, arbiterId, namedNodes: [first] }: Onboarding): string =>
  link('/onboard', {
    customerId,
    customer: customerName,
    arbiterId,
    address: first?.address,
    sshPort: String(first?.sshPort ?? 22),
    via: first?.via,
  });

/** Shows an onboarding until its cluster is registered. */
export const HostsStep = ({ id, way }: { id: string; way: ComponentChildren }) => {
  const [text, setText] = usePasted(`keys ${id}`);
  const pasted = printedKeysIn(text);
  const fingerprints = pasted.map(({ fingerprint }) => fingerprint);
  const { value: onboarding, error } = useOnce(() => discover(id, pasted).then(leaveIfRegistered), [id, fingerprints]);
  if (!onboarding?.login || onboarding.clusterId !== null) return <Waiting error={error} />;
  const { name, stage, login, namedNodes, findings } = onboarding;
  const hosts = hostsIn(onboarding, pasted);
  const runOn = name === null ? namedNodes.map(hostLabel) : hosts.map((host) => host.name);
  const allMatch = stage === 'ready' && name !== null;
  return (
    <>
      <Heading
        customer={onboarding}
        name={name ?? undefined}
        title={allMatch ? t('These are the right hosts') : t('Are these the right hosts?')}
        lead={t('Umpire logs in only where the host key matches.')}
      />
      {way}
      <div class="sheet section form">
        <PasteKeys
          credential={login}
          label={t('Run this on {hosts}, as {user}', { hosts: runOn.join(', '), user: login.user })}
          text={text}
          onInput={setText}
        />
        {hosts.length > 0 && (pasted.length > 0 || name !== null) && <ComparedHosts hosts={hosts} />}
        {error !== undefined && <Waiting error={error} />}
        <Findings of={findings} />
        {findings.some(({ code }) => UNFOUND.includes(code)) && <NameNode onboarding={onboarding} />}
        {allMatch && <Form button={t('Next: see the plan')} submit={() => register(id)} />}
        <div class="acts">
          <Action to={linkBack(onboarding)}>{t('Back')}</Action>
          {!allMatch && <Action opens={readAgain}>{t('Check again')}</Action>}
        </div>
      </div>
    </>
  );
};
