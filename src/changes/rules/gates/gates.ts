import { error, type Finding } from '../../../kernel/finding.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import { CLUSTER_GATES } from './cluster-gates.ts';
import { withoutNulls, ofNode } from './gate.ts';
import { hostFindings } from './host-gates.ts';
import { NODE_GATES, type NodeGate } from './node-gates.ts';
import { seenArbiter, seenNodes, whyUnreachable, type ClusterSituation, type SeenNode } from './situation.ts';

/** Conditions for the device on each node of a cluster that has one. */
export const DEVICE_GATES: readonly NodeGate[] = [
  {
    because: 'if the device’s vote is already missing, one more failure may cost the quorum',
    check: ({ address, facts }) => {
      const isActive = facts.units.get('corosync-qdevice.service')?.active === 'active';
      if (isActive && facts.device.kind !== 'down') return null;
      return error('qdevice_down', address);
    },
  },
  {
    because: 'a device that hangs casts no vote and cannot be controlled',
    check: ({ address, facts }) => (signOf(facts.signs, 'hung', 'qdevice') ? error('qdevice_hung', address) : null),
  },
];

/**
 * Why this cluster cannot be changed now, whatever the change is: hosts that could not be checked, and every gate that is closed. Each kind
 * of change adds conditions of its own.
 * @param nodeObstacles conditions of this change for each node, in addition to the gates
 * @param isDeviceRequired whether the device must run on every node; by default it must if the cluster is onboarded
 */
export const gateFindings = (
  situation: ClusterSituation,
  nodeObstacles: (node: SeenNode) => readonly Finding[] = () => [],
  isDeviceRequired: boolean = situation.cluster.onboarded,
): Finding[] => {
  const { nodes, arbiter } = situation;
  const arbiterFacts = seenArbiter(arbiter);
  const nodeGates = isDeviceRequired ? [...NODE_GATES, ...DEVICE_GATES] : NODE_GATES;
  return withoutConsequences([
    ...nodes.flatMap((node) => ofNode(node, nodes, whyUnreachable(node))),
    ...(arbiter.isGone ? [] : whyUnreachable(arbiter)),
    ...seenNodes(nodes).flatMap((node) =>
      ofNode(node, nodes, [
        ...hostFindings(node.facts, node.address),
        ...withoutNulls(nodeGates.map((gate) => gate.check(node, situation))),
        ...nodeObstacles(node),
      ]),
    ),
    ...(arbiterFacts ? hostFindings(arbiterFacts, arbiter.name) : []),
    ...CLUSTER_GATES.flatMap((gate) => gate.check(situation)),
  ]);
};

/** These follow from a node with an outdated corosync.conf, and their advice would lead away from the repair. */
const AFTER_AN_OUTDATED_FILE = ['quorumtool_down', 'config_unreadable', 'configs_differ', 'versions_differ'];

const withoutConsequences = (findings: Finding[]): Finding[] =>
  findings.some(({ code }) => code === 'config_outdated')
    ? findings.filter(({ code }) => !AFTER_AN_OUTDATED_FILE.includes(code))
    : findings;
