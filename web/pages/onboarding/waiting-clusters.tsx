import { go, link } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Blocked, Findings } from '../../parts/findings.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type WaitingCluster } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const StateOf = ({ cluster: { state, nodes } }: { cluster: WaitingCluster }) => {
  const missing = nodes.filter(({ tunnelId }) => tunnelId === null).map(({ name }) => name);
  const [is, text] = (
    {
      reading: ['unknown', t('is being read')],
      incomplete: ['missing', t('waits for {nodes}', { nodes: missing.join(', ') })],
      held: ['error', t('needs a closer look')],
      blocked: ['error', t('is blocked')],
      ready: ['ok', t('is ready')],
      running: ['running', t('is getting its vote')],
    } as const
  )[state];
  return <State is={is}>{text}</State>;
};

const openPlan = async ({ id }: WaitingCluster): Promise<void> => {
  const begun = await umpire.onboardings.create({ waitingClusterId: id });
  const { clusterId, findings } = await umpire.onboardings.continue(begun, { stopAfter: 'registration' });
  if (clusterId === null) throw new Blocked(findings);
  go(link('/onboard', { clusterId }));
};

const Row = ({ cluster }: { cluster: WaitingCluster }) => {
  const present = cluster.nodes.filter(({ tunnelId }) => tunnelId !== null);
  const from = [...new Set(present.map(({ outsideAddress }) => outsideAddress))].join(', ');
  return (
    <div>
      <p class="row">
        <strong class="label">{[cluster.customerName, cluster.name].filter(Boolean).join('/')}</strong>
        <StateOf cluster={cluster} />
        <span class="soft">
          {t('{nodes} from {from}, until', { nodes: present.map(({ name }) => name).join(', '), from })}{' '}
          <When at={cluster.expiresAt} />
        </span>
        {cluster.canOnboard && (
          <Action needs="operate" run={() => openPlan(cluster)}>
            {t('Show the plan')}
          </Action>
        )}
      </p>
      <Findings of={cluster.findings} />
    </div>
  );
};

/** Those that cannot be onboarded come first, because somebody has to do something about them. */
export const WaitingClusters = () => {
  const { value } = useLive(() => umpire.waitingClusters.list(), [], { isUnlogged: true });
  const items = value?.items.toSorted((a, b) => Number(a.state === 'ready') - Number(b.state === 'ready')) ?? [];
  if (items.length === 0) return null;
  return (
    <Section
      title={t('Waiting for approval')}
      hint={t('Anyone with a reusable command can add a cluster to this list. Approve only those that you know.')}
    >
      {items.map((cluster) => (
        <Row key={cluster.id} cluster={cluster} />
      ))}
      {items.some(({ state }) => state !== 'ready') && (
        <div class="acts">
          <Action needs="operate" run={() => umpire.waitingClusters.check()}>
            {t('Check again')}
          </Action>
        </div>
      )}
      <Terminal args={['onboard', '--waiting']} />
    </Section>
  );
};
