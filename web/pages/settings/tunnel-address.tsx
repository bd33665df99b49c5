import { Action } from '../../parts/action.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const moveTunnels = (address: string): void =>
  ask(t('Nodes that do not use {address} yet', { address }), {
    intro: t(
      'Each node keeps its old address unless a test connection to the new one works. Tunnels and votes stay up.',
    ),
    button: t('Move the tunnels'),
    submit: () => umpire.tunnelAddress.move({}),
  });

/** Shows nothing while all nodes call the address of the tunnel server. */
export const UnmovedTunnels = () => {
  const { value } = useLive((options) => umpire.tunnelAddress.get(options), [], { isUnlogged: true });
  if (!value || value.tunnels.length === 0) return null;
  const { address, tunnels } = value;
  return (
    <Section
      title={t('Nodes that do not use {address} yet', { address })}
      actions={<Action opens={() => moveTunnels(address)}>{t('Move the tunnels')}</Action>}
    >
      {tunnels.map((tunnel) => (
        <div class="advice" key={tunnel.id}>
          <p class="row">
            <strong class="label">{withCustomer(tunnel, tunnel.hostname)}</strong>
            {tunnel.calls && <code>{tunnel.calls}</code>}
            {tunnel.state !== 'not-requested' && <State is={tunnel.state} />}
          </p>
          <Findings of={[tunnel.finding]} />
        </div>
      ))}
    </Section>
  );
};
