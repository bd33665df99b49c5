import { error, info, warning, type Finding } from '../../../kernel/finding.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';

/** Whether HA on Proxmox VE is disarmed around a change of corosync.conf, and what the plan says about it. */
export const decideHa = (
  cluster: string,
  nodes: readonly SeenNode[],
  mayDisarm: boolean,
): { readonly disarms: boolean; readonly findings: readonly Finding[] } => {
  const states = new Set(nodes.flatMap(({ facts }) => facts.ha ?? []));
  if (states.size === 0) return { disarms: false, findings: [] };
  if (states.has('disarmed')) {
    const message = 'HA is already disarmed. The job will not arm it.';
    return { disarms: false, findings: [info('ha_already_disarmed', cluster, message)] };
  }
  const reasons = [
    !mayDisarm && '"disarmHa" is false',
    // A node with an older version would never release its watchdog.
    states.has('always-armed') && 'disarming needs Proxmox VE 9.2 on all nodes',
  ];
  const reason = reasons.find(Boolean);
  if (reason) {
    const message = `HA is not disarmed during the change, because ${reason}. The job keeps quorum, but HA resets a node that loses it for a minute through another failure.`;
    return { disarms: false, findings: [warning('ha_stays_armed', cluster, message)] };
  }
  if (!states.has('armed')) {
    return { disarms: false, findings: [error('ha_state_unknown', cluster)] };
  }
  const message =
    'HA is armed. The job disarms it while corosync.conf changes, and arms it again. Guests keep running, but are not recovered meanwhile.';
  return { disarms: true, findings: [info('ha_disarmed_meanwhile', cluster, message)] };
};
