import { NO_FINDINGS, withoutNulls, type Gate } from '../../../rules/gates/gate.ts';
import { notGone } from '../../../rules/gates/gone-arbiter.ts';
import { configOf } from '../../../rules/gates/node-config.ts';
import { deviceStateOf } from '../../../rules/gates/own-device.ts';
import { seenNodes, type SeenNode, type AbsentNode, type DeviceSituation } from '../../../rules/gates/situation.ts';
import { error } from '../../../../kernel/finding.ts';
import { quorumOf } from '../../../../votes/rules/arithmetic.ts';
import type { SetAside } from '../../../../corosync/conf/edit.ts';

export interface OffboardingSituation extends DeviceSituation {
  readonly absent: readonly AbsentNode[];

  readonly setAside: SetAside | null;
}

/** Node votes needed for quorum with and without the device. The change always needs the greater of the two. */
export const votesNeeded = ({ nodes, absent, device }: OffboardingSituation) => {
  const nodeCount = nodes.length + absent.length;
  return { withDevice: quorumOf(nodeCount + (device?.votes ?? 0)), without: quorumOf(nodeCount) };
};

/** Conditions for removing a cluster's device, in addition to the gates of every change. */
export const OFFBOARDING_RULES: readonly Gate<[situation: OffboardingSituation]>[] = [
  {
    because: 'only a device that Umpire set up can be removed',
    check: ({ cluster: { name, onboarded } }) =>
      onboarded ? NO_FINDINGS : [error('not_onboarded', name, { reason: 'nothing-to-remove' })],
  },
  {
    because: 'the online nodes must have quorum on their own before, during and after the change (invariants 1, 2, 4)',
    check: (situation) => {
      const { cluster, nodes, absent } = situation;
      const { withDevice, without } = votesNeeded(situation);
      const needed = Math.max(withDevice, without);
      if (nodes.length >= needed) return NO_FINDINGS;
      return [error('votes_missing', cluster.name, { votes: nodes.length, needed, absent: absent.length })];
    },
  },
  {
    because: 'a node that is alive would be left with a device that gets no answer',
    check: ({ nodes, absent }) => {
      const members = new Set<number>(
        seenNodes(nodes).flatMap(({ facts: { quorum } }) =>
          quorum.kind === 'known' ? quorum.value.members.map(({ nodeId }) => nodeId) : [],
        ),
      );
      const online = absent.filter(({ nodeId }) => nodeId !== null && members.has(nodeId));
      return online.map(({ address }) => error('absent_node_online', address));
    },
  },
  {
    because: 'an arbiter that is alive would keep accepting the certificates',
    check: ({ arbiter, nodes }) => withoutNulls([arbiter.isGone ? notGone(arbiter, nodes) : null]),
  },
];

/** Whether corosync runs under another name than the certificates have, so that the device of this node cannot vote. */
export const isRenamed = ({ facts: { runningName } }: SeenNode, name: string): boolean =>
  (runningName ?? name) !== name;

export const isBeingRenamed = ({ nodes, cluster }: OffboardingSituation): boolean =>
  seenNodes(nodes).some((node) => isRenamed(node, cluster.name));

/** Whether another tool has removed the device: every node runs a corosync.conf without one. An absent node may still need its vote. */
export const isAlreadyRemoved = ({ nodes, absent, cluster }: OffboardingSituation): boolean => {
  const without = seenNodes(nodes).filter((node) => {
    const config = configOf(node);
    const view = config?.ok ? config.value.view : null;
    // pcs and crmsh do not raise the version, so a device that still votes may be the only sign of a missing reload.
    const isRunning = node.facts.runningVersion === String(view?.configVersion) && deviceStateOf(node) !== 'voting';
    return view?.quorum.device === null && isRunning;
  });
  return cluster.onboarded && nodes.length > 0 && without.length === nodes.length + absent.length;
};
