import { Action } from '../../parts/action.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask, askToDelete } from '../../parts/form.tsx';
import { hostFields } from '../../parts/host-forms.tsx';
import { Section } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { may } from '../../service/session.ts';
import { umpire, type Cluster, type HostChange, type NewNode, type Node, type Vote } from '../../service/umpire.ts';
import { hostLabel } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

const addNode = (cluster: Cluster): void =>
  ask<NewNode>(t('Add a node'), {
    intro: t('This changes only the record. If the cluster has its vote, plan “Reconcile” instead.'),
    fields: hostFields(),
    submit: (node) => umpire.clusters.addNode(cluster, node),
  });

const editNode = (cluster: Cluster, node: Node): void =>
  ask<HostChange>(node.name ?? node.address, {
    fields: hostFields(node),
    submit: (_, changed) => umpire.clusters.updateNode(cluster, node.id, changed as HostChange),
  });

const changeRoute = async (cluster: Cluster, node: Node): Promise<void> => {
  const { items } = await umpire.jumpHosts.list({ customerId: cluster.customerId });
  const jumpHosts = Object.fromEntries(items.map(({ id, name }) => [id, name]));
  const options = { direct: t('Directly'), ...(node.via && { [node.via]: t('Through its tunnel') }), ...jumpHosts };
  ask<{ via: string }>(node.name ?? node.address, {
    fields: [{ name: 'via', label: t('Route'), options, value: node.via ?? 'direct' }],
    submit: (_, { via }) => via && umpire.clusters.updateNode(cluster, node.id, { via: via === 'direct' ? null : via }),
  });
};

const deleteNode = (cluster: Cluster, node: Node): void =>
  askToDelete(
    node.name ?? node.address,
    t('Umpire stops watching this node, and revokes its certificates for good. It stays a member of the cluster.'),
    async () => <Findings of={(await umpire.clusters.deleteNode(cluster, node.id)).findings} />,
  );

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
      <Action needs="operate" opens={() => addNode(cluster)}>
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
              <Action opens={() => editNode(cluster, node)}>{t('Edit')}</Action>
              <Action run={() => changeRoute(cluster, node)}>{t('Route')}</Action>
              {!isVoting(node, vote) && <Action opens={() => deleteNode(cluster, node)}>{t('Delete')}</Action>}
            </>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);
