import type { Finding } from '../../kernel/finding.ts';
import type { DeviceWait } from '../../kernel/findings/device-wait.ts';
import {
  findingsOf,
  namesOf,
  nodesIn,
  ofNodes,
  nodesWhere,
  type CauseRule,
  type ClusterFacts,
  type KnownNode,
} from './cluster-facts.ts';

const waitsIn = (facts: ClusterFacts, waitsFor: DeviceWait['waitsFor']): Finding[] =>
  findingsOf(facts, 'qdevice_down').filter(({ params }) => params['waitsFor'] === waitsFor);

export const nodesThatWait = (facts: ClusterFacts): KnownNode[] =>
  nodesWhere(facts, 'qdevice_down', ({ params }) => 'waitsFor' in params);

/** The silent nodes, if another node waits for one that was running alone. Nobody may take them for down. */
export const silentLoneNodes = (facts: ClusterFacts): KnownNode[] => {
  const silent = findingsOf(facts, 'quorum_unproven').flatMap(({ params }) => params['mayRunAlone'] ?? []);
  return facts.nodes.filter(({ subject }) => silent.includes(subject));
};

export const silentLoneNode: CauseRule = (facts) =>
  ofNodes(facts, 'lone_node_silent', silentLoneNodes(facts), {
    detail: namesOf(nodesIn(facts, waitsIn(facts, 'lone-node'))).join(', '),
  });

export const waitingDevices: CauseRule = (facts) => {
  const forNodes = waitsIn(facts, 'nodes');
  const minutesLeft = Math.max(...forNodes.map(({ params }) => Number(params['minutesLeft'])));
  return [
    ...ofNodes(facts, 'waits_for_lone_node', nodesIn(facts, waitsIn(facts, 'lone-node'))),
    ...ofNodes(facts, 'waits_for_nodes', nodesIn(facts, forNodes), { detail: String(minutesLeft) }),
    ...ofNodes(facts, 'waits_for_arbiter', nodesIn(facts, waitsIn(facts, 'arbiter'))),
  ];
};

/** Only adds a sentence to the absence of the other nodes. */
export const outdatedNodes: CauseRule = (facts) => {
  const names = findingsOf(facts, 'node_offline').flatMap(({ params }) => params['mayBeNewerThan'] ?? []);
  const outdated = facts.nodes.filter(({ name }) => names.includes(name));
  return ofNodes(facts, 'may_be_outdated', outdated);
};
