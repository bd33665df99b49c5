import { useRef } from 'preact/hooks';
import { Action } from '../../parts/action.tsx';
import { Copyable } from '../../parts/command.tsx';
import { Failure, Findings } from '../../parts/findings.tsx';
import { ask, typedConfirmation } from '../../parts/form.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { Facts, Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive, type Live } from '../../service/live.ts';
import {
  umpire,
  UmpireError,
  Unreachable,
  type AwaitedInvitation,
  type OutdatedTunnel,
  type TunnelKeys,
} from '../../service/umpire.ts';
import { dayAndTime } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { UnmovedTunnels } from './tunnel-address.tsx';

const PHASES = {
  installing: t('The server still uses the old keys. It switches by itself once nothing below needs them.'),
  removing: t('The server uses the new keys. These nodes still trust the old ones.'),
};

/** Only a refusal says that tunnels are off. The value is then null, and the service is not asked again. */
const useTunnelKeys = (): Live<TunnelKeys | null> => {
  const areOff = useRef(false);
  const read = async (): Promise<TunnelKeys | null> => {
    try {
      return areOff.current ? null : await umpire.tunnelKeys.get();
    } catch (thrown) {
      if (!(thrown instanceof UmpireError && thrown.code === 'tunnels_off')) throw thrown;
      areOff.current = true;
      return null;
    }
  };
  return useLive(read, [], { isUnlogged: true });
};

const nodeName = (tunnel: OutdatedTunnel): string => withCustomer(tunnel, tunnel.hostname);

const invitationName = (invitation: AwaitedInvitation): string =>
  withCustomer(invitation, t('Invitation, open until {time}', { time: dayAndTime(invitation.expiresAt) }));

const replaceKeys = (): void =>
  ask(t('Keys of the tunnel server'), {
    intro: t(
      'Umpire gives every node new keys, switches to them, and removes the old ones. Tunnels and votes stay up. Afterwards, copy a new backup elsewhere: older ones lack the new keys.',
    ),
    button: t('Replace'),
    submit: () => umpire.tunnelKeys.replace(),
  });

const Affected = ({ how, names }: { how: string; names: readonly string[] }) =>
  names.length === 0 ? null : (
    <>
      <p>{how}</p>
      <ul>
        {names.map((name) => (
          <li>{name}</li>
        ))}
      </ul>
    </>
  );

/** Sends only what the dialog has named, so the service refuses if anything else needs the old keys by then. */
const forceSwitch = ({ tunnels, invitations }: TunnelKeys): void =>
  ask(t('Switch now'), {
    intro: (
      <>
        <Affected
          how={t('These nodes keep their votes, but cannot connect again until somebody runs a command on them:')}
          names={tunnels.map(nodeName)}
        />
        <Affected how={t('These invitations will be revoked:')} names={invitations.map(invitationName)} />
      </>
    ),
    fields: [typedConfirmation(t('switch'))],
    button: t('Switch now'),
    submit: () => umpire.tunnelKeys.force({ without: [...tunnels, ...invitations].map(({ id }) => id) }),
  });

/** Not a row of a table, where the command would get a few letters per line on a phone. */
const AwaitedNode = ({ tunnel }: { tunnel: OutdatedTunnel }) => (
  <div class="advice">
    <p class="row">
      <strong class="label">{nodeName(tunnel)}</strong>
      <State is={tunnel.state} />
      {tunnel.state === 'absent' && t('It is updated when it connects.')}
    </p>
    <Findings of={[tunnel.finding]} />
    {tunnel.command && (
      <>
        {t('Run this on the node as root:')} <Copyable text={tunnel.command} />
      </>
    )}
  </div>
);

const Awaited = ({ keys: { tunnels, invitations } }: { keys: TunnelKeys }) => (
  <>
    {tunnels.map((tunnel) => (
      <AwaitedNode key={tunnel.id} tunnel={tunnel} />
    ))}
    {invitations.map((invitation) => (
      <p key={invitation.id}>{invitationName(invitation)}</p>
    ))}
  </>
);

const Actions = ({ keys }: { keys: TunnelKeys }) => (
  <>
    {keys.tunnels.some(({ state }) => state === 'failed') && (
      <Action run={() => umpire.tunnelKeys.retry()}>{t('Try the failed nodes again')}</Action>
    )}
    {keys.phase !== 'installing' && <Action opens={replaceKeys}>{t('Replace')}</Action>}
    {keys.phase === 'installing' && keys.tunnels.length + keys.invitations.length > 0 && (
      <Action opens={() => forceSwitch(keys)}>{t('Switch now')}</Action>
    )}
  </>
);

export const TunnelServerKeys = () => {
  const { value: keys, error } = useTunnelKeys();
  // The frame already says so if the service is silent.
  const failure = error instanceof Unreachable ? undefined : error;
  if (!keys && failure === undefined) return null;
  return (
    <>
      {keys && <UnmovedTunnels />}
      <Section title={t('Keys of the tunnel server')} actions={keys && <Actions keys={keys} />}>
        <Failure error={failure} />
        {keys && (
          <>
            <Facts
              rows={[
                [t('Fingerprint'), <code>{keys.fingerprint}</code>],
                [t('Last replaced'), keys.replacedAt ? <When at={keys.replacedAt} /> : t('never')],
              ]}
            />
            {keys.phase && <p>{PHASES[keys.phase]}</p>}
            <Awaited keys={keys} />
          </>
        )}
      </Section>
    </>
  );
};
