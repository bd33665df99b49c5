import { askToDelete } from '../../parts/delete.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { hostFields } from '../../parts/host-forms.tsx';
import { umpire, type Cluster, type HostChange, type NewNode, type Node } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

export const addNode = (cluster: Cluster): void =>
  ask<NewNode>(t('Add a node'), {
    intro: t('This changes only the record. If the cluster has its vote, plan “Reconcile” instead.'),
    fields: hostFields(),
    submit: (node) => umpire.clusters.addNode(cluster, node),
  });

export const editNode = (cluster: Cluster, node: Node): void =>
  ask<HostChange>(node.name ?? node.address, {
    fields: hostFields(node),
    submit: (_, changed) => umpire.clusters.updateNode(cluster, node.id, changed as HostChange),
  });

export const changeRoute = async (cluster: Cluster, node: Node): Promise<void> => {
  const { items } = await umpire.jumpHosts.list({ customerId: cluster.customerId });
  const jumpHosts = Object.fromEntries(items.map(({ id, name }) => [id, name]));
  const options = { direct: t('Directly'), ...(node.via && { [node.via]: t('Through its tunnel') }), ...jumpHosts };
  ask<{ via: string }>(node.name ?? node.address, {
    fields: [{ name: 'via', label: t('Route'), options, value: node.via ?? 'direct' }],
    submit: (_, { via }) => via && umpire.clusters.updateNode(cluster, node.id, { via: via === 'direct' ? null : via }),
  });
};

export const deleteNode = (cluster: Cluster, node: Node): void =>
  askToDelete(
    node.name ?? node.address,
    t('Umpire stops watching this node, and revokes its certificates for good. It stays a member of the cluster.'),
    async () => <Findings of={(await umpire.clusters.deleteNode(cluster, node.id)).findings} />,
  );
