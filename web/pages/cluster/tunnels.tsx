import { Facts, Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive } from '../../service/live.ts';
import { firstOf, umpire, type Cluster } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

/** Whether the nodes with a tunnel are connected. A route may also be a jump host, which has no state. */
export const Tunnels = ({ cluster: { id, customerId, nodes } }: { cluster: Cluster }) => {
  const { value, isStale } = useLive(
    (options) => firstOf(Infinity, (page) => umpire.tunnels.list({ customerId, ...page }, options)),
    [customerId],
    { isUnlogged: true, clusterId: id },
  );
  const tunnels = nodes.flatMap(({ name, address, via }) => {
    const tunnel = value?.items.find((one) => one.id === via);
    return tunnel ? [{ name: name ?? address, state: isStale ? ('unknown' as const) : tunnel.state }] : [];
  });
  if (tunnels.length === 0) return null;
  const isWell = tunnels.every(({ state }) => state === 'connected');
  return (
    <Section title={t('Tunnels')} class={isWell ? '' : 'first'}>
      <Facts rows={tunnels.map(({ name, state }) => [name, <State is={state} />])} />
      <small>
        {t('Umpire reaches the nodes through them. The vote does not use them.')}{' '}
        {!isWell && <a href="/manual/how-to/routers#connect-through-a-tunnel">{t('Open the manual')}</a>}
      </small>
    </Section>
  );
};
