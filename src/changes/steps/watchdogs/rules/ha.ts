import { error, info, warning, type Finding } from '../../../../kernel/finding.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';

/** Whether HA on Proxmox VE is disarmed around a change of corosync.conf, and what the plan says about it. */
export const decideHa = (
  cluster: string,
  nodes: readonly SeenNode[],
  mayDisarm: boolean,
): { readonly disarms: boolean; readonly findings: readonly Finding[] } => {
  const states = new Set(nodes.flatMap(({ facts }) => facts.ha ?? []));
  if (states.size === 0) return { disarms: false, findings: [] };
  if (states.has('disarmed')) {
    return { disarms: false, findings: [info('ha_already_disarmed', cluster)] };
  }
  // A node with an older version would never release its watchdog.
  if (!mayDisarm || states.has('always-armed')) {
    return { disarms: false, findings: [warning('ha_stays_armed', cluster, { mayDisarm })] };
  }
  if (!states.has('armed')) {
    return { disarms: false, findings: [error('ha_state_unknown', cluster)] };
  }
  return { disarms: true, findings: [info('ha_disarmed_meanwhile', cluster)] };
};
