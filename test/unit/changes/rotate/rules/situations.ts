import type { NodeFacts } from '../../../../../src/corosync/facts/node-facts.ts';
import type { RotationSituation } from '../../../../../src/changes/kinds/rotate/rules/decide.ts';
import { onboarded, onEach, type OffboardingWish } from '../../offboard/rules/situations.ts';

/** A freshly onboarded cluster, including its database, that can get new certificates. */
export const whole = (wish: OffboardingWish = {}, database = 'link nssdb.umpire-1'): RotationSituation => {
  const { cluster, nodes, arbiter, device } = onEach(() => ({ database }))(onboarded(wish));
  return { cluster, nodes, arbiter, device, proof: 'auto' };
};

/** Adds one fault to one node, or to all. */
export const onNodes =
  (change: Partial<NodeFacts>, only?: string) =>
  (situation: RotationSituation): RotationSituation => ({
    ...situation,
    nodes: situation.nodes.map((node) =>
      'facts' in node.found && (only === undefined || node.id === only)
        ? { ...node, found: { facts: { ...node.found.facts, ...change } } }
        : node,
    ),
  });
