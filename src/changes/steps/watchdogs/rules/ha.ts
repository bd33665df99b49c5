import { error, info, warning, type Finding } from '../../../../kernel/finding.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';

export interface HaQuestion {
  /** A person has asked for it. A guest whose node fails while HA is disarmed is not recovered (invariant 37). */
  readonly mayDisarm: boolean;
  /** Only in a hand-over does the vote depend on this service staying alive. */
  readonly handsOver: boolean;
}

/** Whether HA on Proxmox VE is disarmed around a change, and what the plan says about it. */
export const decideHa = (
  cluster: string,
  nodes: readonly SeenNode[],
  { mayDisarm, handsOver }: HaQuestion,
): { readonly disarms: boolean; readonly findings: readonly Finding[] } => {
  const states = new Set(nodes.flatMap(({ facts }) => facts.ha ?? []));
  if (states.size === 0) return { disarms: false, findings: [] };
  if (states.has('disarmed')) {
    return { disarms: false, findings: [info('ha_already_disarmed', cluster)] };
  }
  // A node with an older version would never release its watchdog.
  if (!mayDisarm || states.has('always-armed')) {
    const finding = mayDisarm || handsOver ? warning : info;
    return { disarms: false, findings: [finding('ha_stays_armed', cluster, { mayDisarm, handsOver })] };
  }
  if (!states.has('armed')) {
    return { disarms: false, findings: [error('ha_state_unknown', cluster)] };
  }
  return { disarms: true, findings: [warning('ha_disarmed_meanwhile', cluster)] };
};
