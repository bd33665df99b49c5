import { cmapOf } from '../../../corosync/conf/cmap.ts';
import { pveObstacles } from '../../../corosync/conf/pve.ts';
import { error } from '../../../kernel/finding.ts';
import { NO_FINDINGS, withoutNulls, type Gate } from './gate.ts';
import type { ReadConfig } from './node-config.ts';
import { nodeIdFinding, pendingChange } from './running-config.ts';
import { seenNodes, type ClusterSituation } from './situation.ts';

export type { ReadConfig };

/** Conditions for corosync.conf. The cluster's gates make sure that it is the same on every node. */
export type ConfigGate = Gate<[config: ReadConfig, situation: ClusterSituation]>;

export const CONFIG_GATES: readonly ConfigGate[] = [
  {
    because: 'on Proxmox VE, other tools rewrite the file and have to understand it as corosync does',
    check: ({ conf }, { cluster }) => (cluster.kind === 'pve' ? pveObstacles(conf) : NO_FINDINGS),
  },
  {
    because: 'a job sends the file to Umpire and back, and keys must not leave the nodes',
    check: ({ conf }, { cluster }) => {
      if (!cmapOf(conf).has('totem.key')) return NO_FINDINGS;
      return [error('inline_key', cluster.name)];
    },
  },
  {
    because: 'qnetd and the certificates use the name from corosync.conf',
    check: ({ view: { clusterName: actual } }, { cluster: { name } }) => {
      if (actual === name) return NO_FINDINGS;
      return [error('cluster_name_differs', name, { actual })];
    },
  },
  {
    because: 'an unregistered node would get no certificate and no device',
    check: ({ view }, { cluster, nodes, absent = [] }) => {
      const configured = view.nodes.length;
      const registered = nodes.length + absent.length;
      if (configured === registered) return NO_FINDINGS;
      return [error('node_set_differs', cluster.name, { configured, registered })];
    },
  },
  {
    because: 'a reload would also apply any other pending change in the file',
    check: (config, { cluster, nodes }) => {
      const [first] = seenNodes(nodes);
      const pending = first && pendingChange(config, first, cluster.name);
      return pending ? [pending] : NO_FINDINGS;
    },
  },
  {
    because: 'qnetd gives no vote to a node whose id is not in the list that its device reports',
    check: (config, { nodes }) => withoutNulls(seenNodes(nodes).map((node) => nodeIdFinding(config, node))),
  },
];
