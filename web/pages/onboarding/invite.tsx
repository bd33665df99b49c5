import { signal } from '@preact/signals';
import { go, link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Copyable, Terminal } from '../../parts/command.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { askToDelete, Delete } from '../../parts/delete.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Age, Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { readAgain } from '../../service/changes.ts';
import { useLive, useOnce } from '../../service/live.ts';
import { may, me } from '../../service/session.ts';
import { umpire, type Onboarding } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { NewArbiterForm } from '../arbiters/new-arbiter.tsx';
import { COMMANDS_END, OpenInvitations } from './open-invitations.tsx';
import { ReusableCommand } from './reusable-command.tsx';
import { WaitingClusters } from './waiting-clusters.tsx';
import { customerNameField, readArbiters } from './where.tsx';

/** The service shows them only once, and they are secrets, so they are in neither the address nor the browser's storage. */
const issued = signal<(Pick<Onboarding, 'id' | 'lines'> & { proxy?: string }) | null>(null);

const PROXY = { name: 'proxy', label: t('HTTP proxy that the nodes have to use'), isOptional: true };

interface Invitation {
  readonly customer?: string;
  readonly arbiterId: string;
  readonly nodes: number;
  readonly restricted: boolean;
  readonly proxy?: string;
}

const nameOf = ({ customerName, name }: Onboarding): string => [customerName, name].filter(Boolean).join('/');

/** Why no further node can connect, if one is missing. */
const deadEndOf = ({ invitationState: state, missingNodes }: Onboarding): 'revoked' | 'expired' | undefined =>
  missingNodes > 0 && (state === 'revoked' || state === 'expired') ? state : undefined;

const askToGiveUp = (one: Onboarding, name: string): void =>
  askToDelete(t('the invitation of {name}', { name }), COMMANDS_END, () => umpire.onboardings.delete(one));

const Unfinished = ({ customerId }: { customerId: string | undefined }) => {
  const { value } = useLive(() => umpire.onboardings.list({ customerId }), [customerId]);
  const items = value?.items.filter(({ invited, clusterId }) => invited && clusterId === null) ?? [];
  if (items.length === 0) return null;
  return (
    <Section title={t('Unfinished invitations')}>
      {items.map((one) => (
        <p class="row">
          <a href={link('/invite', { id: one.id })}>{nameOf(one)}</a>
          <State is={deadEndOf(one) ?? 'waiting'} />
          <Age of={one.createdAt} />
          <Action opens={() => askToGiveUp(one, nameOf(one))}>{t('Delete')}</Action>
        </p>
      ))}
    </Section>
  );
};

const InviteStep = () => {
  const { value: arbiters, error } = useOnce(readArbiters, []);
  const customerId = me.value?.customerId ?? query()['customerId'];
  if (!arbiters) return <Waiting error={error} />;
  if (Object.keys(arbiters).length === 0)
    return <NewArbiterForm onAdded={readAgain} title={t('Start with an arbiter')} />;
  if (query()['reusable']) return <ReusableCommand customerId={customerId} />;
  const invite = async ({ customer, arbiterId, nodes, restricted, proxy }: Invitation): Promise<void> => {
    const { id, lines } = await umpire.onboardings.create({
      customer,
      customerId,
      arbiterId,
      restricted,
      invitation: { nodes, proxy },
    });
    issued.value = { id, lines, proxy };
    go(link('/invite', { id }));
  };
  return (
    <>
      <Heading
        title={t('Invite a cluster')}
        lead={t(
          'Each node runs one command, and connects to Umpire through a tunnel. The customer’s router needs no open port.',
        )}
      >
        <Action to={link('/invite', { reusable: 'yes', customerId: query()['customerId'] })}>
          {t('One command for all nodes of a customer')}
        </Action>
      </Heading>
      <div class="sheet section form">
        <Form<Invitation>
          fields={[
            !customerId && customerNameField(),
            { name: 'arbiterId', label: t('Arbiter'), options: arbiters },
            { name: 'nodes', label: t('Number of nodes'), type: 'number', value: 2 },
            { name: 'restricted', label: t('Restrict the nodes once they have their vote'), type: 'check' },
          ]}
          rarely={[PROXY]}
          button={t('Show the commands')}
          submit={invite}
        />
      </div>
      <Unfinished customerId={customerId} />
      <WaitingClusters />
      <OpenInvitations customerId={customerId} />
    </>
  );
};

/** Has the service ask each node that has connected. Once the cluster is registered, its plan follows. */
const follow = async (id: string, options: { signal: AbortSignal }): Promise<Onboarding> => {
  const stored = await umpire.onboardings.get(id, options);
  const isDue = stored.stage === 'ready' && stored.clusterId === null;
  const now = isDue ? await umpire.onboardings.continue(id, { startQnetd: false }, options) : stored;
  if (now.clusterId !== null && query()['id'] === id)
    go(link('/onboard', { clusterId: now.clusterId }), 'replaceState');
  return now;
};

const Lines = ({ onboarding: { id, missingNodes, unusedLines } }: { onboarding: Onboarding }) => {
  const own = issued.value?.id === id ? issued.value : null;
  const renew = async ({ proxy }: Pick<Invitation, 'proxy'>): Promise<void> => {
    issued.value = { id, lines: (await umpire.onboardings.invite(id, { proxy, revokeEarlier: true })).lines, proxy };
    readAgain();
  };
  if (missingNodes === 0) return null;
  return (
    <div class="sheet section form">
      {own && unusedLines > 0 && (
        <div class="stack">
          <p>
            {t(
              'Run one command as root on each node. Each works once, within an hour, and gives Umpire root access to that node.',
            )}
          </p>
          {own.lines.map((line) => (
            <Copyable key={line} text={line} />
          ))}
        </div>
      )}
      {(!own || unusedLines < missingNodes) && (
        <Form
          intro={unusedLines > 0 && t('The earlier commands then stop working.')}
          rarely={[{ ...PROXY, value: own?.proxy }]}
          button={t('Show new commands for the missing nodes')}
          submit={renew}
        />
      )}
    </div>
  );
};

const TUNNEL_IS_GONE = t('Umpire can then no longer reach this host. It needs a new invitation command.');

/** For a line that was pasted on the wrong host. */
const Tunnels = ({ customerId }: { customerId: string }) => {
  const { value } = useLive(() => umpire.tunnels.list({ customerId }), [customerId], { isUnlogged: true });
  return (
    <Section title={t('The hosts of this customer that have a tunnel')}>
      {value?.items.map((tunnel) => (
        <p class="row">
          {tunnel.hostname} ({tunnel.address})
          {tunnel.canDelete && (
            <Delete name={tunnel.hostname} means={TUNNEL_IS_GONE} run={() => umpire.tunnels.delete(tunnel)} />
          )}
        </p>
      ))}
    </Section>
  );
};

const CallsStep = ({ id }: { id: string }) => {
  const { value: onboarding, error } = useLive((options) => follow(id, options), [id], { isUnlogged: true });
  if (!onboarding) return <Waiting error={error} />;
  const { name, nodes, findings, customerName, restricted } = onboarding;
  const deadEnd = deadEndOf(onboarding);
  const title = findings.length > 0 ? t('Umpire cannot continue yet') : t('Waiting for the nodes to connect');
  return (
    <>
      <Heading
        customer={onboarding}
        name={name ?? undefined}
        state={deadEnd}
        title={deadEnd ? t('its commands no longer work') : title}
        lead={t('Umpire changes nothing until you have read the plan.')}
      />
      {error !== undefined && <Waiting error={error} />}
      <Lines onboarding={onboarding} />
      {(nodes.length > 0 || findings.length > 0) && (
        <Section title={t('Nodes')}>
          <ul class="findings hosts" aria-live="polite">
            {nodes.map((node) => (
              <li>
                <State is={node.via === null ? 'missing' : 'ok'}>
                  {node.via === null ? t('has not connected') : t('has connected')}
                </State>
                <strong class="label">{node.name ?? node.address}</strong>
              </li>
            ))}
          </ul>
          <Findings of={findings} />
          {findings.length > 0 && (
            <Action run={() => umpire.onboardings.continue(id, { startQnetd: false })}>{t('Check again')}</Action>
          )}
        </Section>
      )}
      {findings.length > 0 && <Tunnels customerId={onboarding.customerId} />}
      <OpenInvitations customerId={onboarding.customerId} only={onboarding.invitationIds} />
      <Terminal args={['invite', '--customer', customerName ?? '', ...(restricted ? ['--restricted'] : [])]} />
    </>
  );
};

export const InvitePage = () => {
  const { id } = query();
  if (!may('operate')) return <Heading title={t('There is no such page')} />;
  if (me.value?.tunnelsOff && !id)
    return (
      <>
        <Heading title={t('Invite a cluster')} />
        <Findings of={[me.value.tunnelsOff]} />
      </>
    );
  return id ? <CallsStep id={id} /> : <InviteStep />;
};
