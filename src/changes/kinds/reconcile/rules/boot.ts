import { deviceStateOf } from '../../../rules/gates/own-device.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';
import type { DeviceWork } from '../../../steps/device/rules/device-work.ts';

/** The nodes whose device would not start after a reboot. One that is stopped is enabled by the step that starts it, unless it is masked. */
export const nodesToEnable = (nodes: readonly SeenNode[], { stop }: Pick<DeviceWork, 'stop'>): SeenNode[] =>
  nodes.filter((node) => {
    const state = node.facts.units.get('corosync-qdevice.service')?.enabled ?? '';
    const keepsRunning = deviceStateOf(node) !== 'stopped' && !stop.some(({ id }) => id === node.id);
    return state.startsWith('masked') || (keepsRunning && ['disabled', 'enabled-runtime'].includes(state));
  });
