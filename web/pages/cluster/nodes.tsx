import { loadRarePages } from '../../frame/load-rare-pages.ts';
import { Action } from '../../parts/action.tsx';
import { Section } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { may } from '../../service/session.ts';
import { umpire, type Cluster, type Node, type Vote } from '../../service/umpire.ts';
import { hostLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

/** The service refuses to delete such a node. */
const isVoting = ({ nodeId }: Node, { nodes }: Vote): boolean =>
  nodes.some((seen) => seen.nodeId === nodeId && seen.qdevice === 'cast');

const Address = ({ node, customerId }: { node: Node; customerId: string }) => {
  const { via } = node;
  const { value } = useLive(async () => (via ? umpire.jumpHosts.list({ customerId }) : null), [via]);
  const jumpHost = value?.items.find(({ id }) => id === via);
  return (
    <>
      {hostLabel(node)}{' '}
      {value && (
        <span class="soft">{jumpHost ? t('through {name}', { name: jumpHost.name }) : t('through a tunnel')}</span>
      )}
    </>
  );
};

export const Nodes = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => (
  <Section
    title={t('Nodes')}
    actions={
      <Action needs="operate" run={async () => (await loadRarePages()).addNode(cluster)}>
        {t('Add a node')}
      </Action>
    }
  >
    <Table
      items={cluster.nodes}
      columns={[
        [t('Name'), ({ name }) => name],
        [t('Address'), (node) => <Address node={node} customerId={cluster.customerId} />],
        [t('SSH key'), ({ credentialName }) => credentialName, 'wide'],
        may('operate') && [
          t('Actions'),
          (node) => (
            <>
              <Action run={async () => (await loadRarePages()).editNode(cluster, node)}>{t('Edit')}</Action>
              <Action run={async () => (await loadRarePages()).changeRoute(cluster, node)}>{t('Route')}</Action>
              {!isVoting(node, vote) && (
                <Action run={async () => (await loadRarePages()).deleteNode(cluster, node)}>{t('Delete')}</Action>
              )}
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);
