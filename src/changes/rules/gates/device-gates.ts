import { error } from '../../../kernel/finding.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import type { NodeGate } from './node-gates.ts';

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
    check: ({ address, facts }) => {
      if (!signOf(facts.signs, 'hung', 'qdevice')) return null;
      return error('qdevice_hung', address);
    },
  },
];
