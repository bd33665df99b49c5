import { DISABLE_CLONE } from '../../kernel/guarded-commands.ts';
import { KEYS, type Cause } from './cause.ts';
import { ofCluster, ofNodes, unreachableBecause, type ClusterFacts, type KnownNode } from './cluster-facts.ts';
import { unauthorisedClientsIn } from './strangers.ts';

export const clonedNodes = (facts: ClusterFacts): KnownNode[] =>
  unreachableBecause(facts, (code) => code === 'tunnel_contested');

/** Whether there are unknown clients, and each has the id of a node whose tunnel is contested. */
export const areClientsClones = (facts: ClusterFacts): boolean => {
  const clients = unauthorisedClientsIn(facts.vote.findings);
  const subjects = clonedNodes(facts).map(({ subject }) => subject);
  return clients.length > 0 && clients.every(({ subject }) => subjects.includes(subject));
};

/** The action names no host, because the clone has the name of the real node. */
export const clones = (facts: ClusterFacts): Cause[] => {
  const key = KEYS.access(facts.id);
  const action = { command: DISABLE_CLONE, hosts: [], request: null };
  return [
    ...ofNodes(facts, 'tunnel_contested', clonedNodes(facts), { key, action }),
    ...(areClientsClones(facts) ? [ofCluster(facts, 'unknown_client', { key })] : []),
  ];
};
